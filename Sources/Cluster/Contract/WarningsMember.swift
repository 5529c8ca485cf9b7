extension JSONValue {
    /// Returns the object with the warnings of an accepted document if there are any.
    package func with(warnings: [DocumentProblemAnswer]) -> JSONValue {
        guard !warnings.isEmpty, case .object(let members) = self else { return self }
        return .object(members + [Member("warnings", .values(warnings))])
    }
}
