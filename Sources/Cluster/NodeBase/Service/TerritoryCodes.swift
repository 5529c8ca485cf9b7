import Contract
import Law

/// Codes of territories for which a join token can be issued, or an officer added.
package struct TerritoryCodes {
    /// Territories with a node that is not closed.
    package var seated: Set<String>
    /// Open bodies that were added by an act.
    package var added: Set<String>
    /// Closed bodies, each with the act that closed it.
    package var closed: [String: String]
    /// Regions of the catalogue.
    package var regions: [String]

    package init(seated: Set<String>, added: Set<String>, closed: [String: String], regions: [String]) {
        self.seated = seated
        self.added = added
        self.closed = closed
        self.regions = regions
    }

    /// Returns the known spelling of a code, ignoring case. A body keeps the spelling under which its first node
    /// joined. Throws for a closed or unknown body.
    package func spelling(of code: String) throws(NodeError) -> String {
        if let act = closed[code] {
            throw NodeError(
                .refused, "\(code) was closed by \(act). Nothing was changed.",
                remedy: "Give the code of a body that is open: `esep territory list`.", field: "territory")
        }
        if seated.contains(code) || added.contains(code) { return code }
        let known = seated.union(added).union(regions).subtracting(closed.keys)
        func isSame(_ other: String) -> Bool { other.lowercased() == code.lowercased() }
        if let spelled = seated.sorted().first(where: isSame) ?? known.sorted().first(where: isSame) { return spelled }
        let nearest: Sentence =
            NearestName.find(for: code, among: known).map { " The nearest code is \($0)." } ?? ""
        throw NodeError(
            .invalid, "No territory \(code) is known. Nothing was changed." + nearest,
            remedy: "Correct the code. For a new body, run `esep territory add` first.", field: "territory")
    }
}
