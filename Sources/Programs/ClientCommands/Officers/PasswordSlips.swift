import Contract

/// Passwords of a list of officers, or halves of them, as slips to cut apart and hand over.
struct PasswordSlips {
    private static let cut = "\n\n" + String(repeating: "- ", count: 36) + "\n\n"

    private let officers: [OfficerSecretsAnswer]
    private let areFirstHalves: Bool

    init(_ list: OfficerListAnswer, areFirstHalves: Bool = false) {
        officers = list.officers
        self.areFirstHalves = areFirstHalves
    }

    var text: String { text(of: officers) }

    /// Each territory gets its own file, so that a courier carries only the passwords of that territory.
    var files: [SecretFolder.File] {
        let isHalved = officers.contains { $0.firstHalfWith != nil }
        let content = areFirstHalves ? "first-halves" : isHalved ? "second-halves" : "passwords"
        return Dictionary(grouping: officers, by: \.officer.territory).sorted { $0.key < $1.key }.map {
            code, officers in
            let place = code.isEmpty ? "centre" : code.replacing("/", with: "_")
            return ("\(place)-\(content).txt", text(of: officers) + "\n")
        }
    }

    private func text(of officers: [OfficerSecretsAnswer]) -> String {
        officers.map { one in
            guard areFirstHalves else { return OfficerText.text(one) }
            return """
                \(one.officer.login) (\(one.officer.name))

                first half of the password: \(one.password ?? "")
                  Another operator sends the second half. Type both, one after the other.
                """
        }.joined(separator: Self.cut)
    }
}
