/// Role of an officer. The raw value is part of decisions, requests and answers.
package enum OfficerRole: String, Hashable, Sendable, CaseIterable {
    /// Registers and corrects the documents of a territory. Programs of agencies have this role, too.
    case registrar
    /// Checks the records of the nation and decides for the centre.
    case supervisor
    /// Counts and runs reports. Sees no person.
    case analyst
    /// Searches for persons on request.
    case requester
    /// Protects personal data: follows who looked at whom.
    case dpo
    /// Reads the journal and the state of the cluster. Changes nothing.
    case auditor
    /// Runs the nodes. Sees no person.
    case `operator`
}
