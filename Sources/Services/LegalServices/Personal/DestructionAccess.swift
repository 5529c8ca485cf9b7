package import Contract
package import NodeBase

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
