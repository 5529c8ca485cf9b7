package import Contract
import Law
import Records
import Storage
import Wire

/// Node of the centre that lets code in the same process destroy personal data without a second officer. Everything
/// after the consent is the work of an ordinary request.
package protocol DestructionAccess: Sendable {
    /// Blocks the data of a person, or the data of all persons in these records.
    /// - Returns: Number of the matter.
    func block(iin: String?, records: [String]) async throws(NodeError) -> UInt64

    /// Destroys the data of a matter. Returns when the act is in force.
    func destroy(_ matter: UInt64) async throws(NodeError)

    /// Returns the state of a matter, as officers see it.
    func status(of matter: UInt64) throws(NodeError) -> PersonalMatterAnswer
}

extension CentreService: DestructionAccess {
    package func block(iin: String?, records: [String]) async throws(NodeError) -> UInt64 {
        try await personalData.begin(.block, request("block", iin: iin, records), Self.benchmark).matter
    }

    package func destroy(_ matter: UInt64) async throws(NodeError) {
        var request = request("destroy")
        request.matter = matter
        _ = try await personalData.go(on: .destroy, request, Self.benchmark)
    }

    package func status(of matter: UInt64) throws(NodeError) -> PersonalMatterAnswer {
        try personalData.status(of: matter)
    }

    private static let benchmark = Caller(officer: "bench")

    private func request(_ verb: String, iin: String? = nil, _ records: [String] = []) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: verb, iin: iin, records: records, ground: "94-V/25/2/8",
            act: ActFields(number: "bench", date: SystemClock.today.text, basis: "benchmark"))
    }
}
