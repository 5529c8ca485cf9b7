import Contract
import Law
import Records
import Transport

/// Known codes of territories. Every request that names a territory has its code checked and spelled here.
package struct TerritoryCodes {
    /// Territories that a node has joined.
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

    /// Returns the known spelling of a code, ignoring case, spaces, punctuation and look-alike letters. A body keeps
    /// the spelling under which its first node joined. Returns nil for an unknown or ambiguous code.
    package func known(_ code: String) -> String? {
        if closed[code] != nil || seated.contains(code) || added.contains(code) { return code }
        func isSame(_ other: String) -> Bool { other.lowercased() == code.lowercased() }
        if let spelled = seated.subtracting(closed.keys).sorted().first(where: isSame) { return spelled }
        if regions.contains(code) { return code }
        let key = SenderRegister.key(of: code)
        let alike = open.union(closed.keys).filter { SenderRegister.key(of: $0) == key }
        guard alike.count > 1 else { return alike.first }
        // Spellings that differ only by case name one body.
        guard Set(alike.map { $0.lowercased() }).count == 1 else { return alike.sorted().first(where: isSame) }
        let usable = alike.intersection(open)
        return usable.intersection(seated).min() ?? usable.min() ?? alike.min()
    }

    private var open: Set<String> { seated.union(added).union(regions).subtracting(closed.keys) }

    /// Returns the known spelling of a code. Throws for a closed or unknown body.
    package func spelling(of code: String, field: String = "territory") throws(NodeError) -> String {
        let spelled = try spelling(ofOpenOrClosed: code, field: field)
        guard let act = closed[spelled] else { return spelled }
        throw NodeError(
            .refused, "\(spelled) was closed by \(act). Nothing was changed.",
            remedy: "Give the code of a region or of another open body.", field: field)
    }

    /// Returns the code under which a body is added. A look-alike of a known code never becomes a second body.
    package func spelling(ofNew code: String) throws(NodeError) -> String {
        if known(code) != nil { return try spelling(of: code) }
        let key = SenderRegister.key(of: code)
        let isTaken = (open.union(closed.keys) + Self.reserved).contains { SenderRegister.key(of: $0) == key }
        let isWellFormed = PeerName(cluster: [], role: .territory, place: code, name: "node").isWellFormed
        guard isTaken || key.isEmpty || !isWellFormed || Self.resemblesRegion(code) else { return code }
        throw NodeError(
            .invalid, "\(code) is not a territory's code.",
            remedy: "Give ISO 3166-2 (KZ-75), or the code of an equated body in ASCII letters.", field: "territory")
    }

    /// True for `KZ`, a digit and at most two more characters, unless the code has the exact form of a new region.
    private static func resemblesRegion(_ code: String) -> Bool {
        if code.count == 5, code.hasPrefix("KZ-"), code.suffix(2).allSatisfy(\.isNumber) { return false }
        let plain = code.uppercased().filter { $0.isLetter || $0.isNumber }
        return plain.hasPrefix("KZ") && plain.count <= 5 && plain.dropFirst(2).first?.isNumber == true
    }

    /// Codes of the whole country and of the centre. Filters accept them, and no body can have them.
    package static let reserved = ["KZ", AuthorName.centre.place]

    /// Returns the known spelling of a code. Throws for an unknown body.
    package func spelling(ofOpenOrClosed code: String, field: String = "territory") throws(NodeError) -> String {
        if let spelled = known(code) { return spelled }
        let nearest: Sentence =
            NearestName.find(for: code, among: open).map { " The nearest code is \($0)." } ?? ""
        throw NodeError(
            .invalid, "No territory \(code) is known. Nothing was changed." + nearest,
            remedy: "Correct the code. For a new body, run `esep territory add` first.", field: field)
    }
}
