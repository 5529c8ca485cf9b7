import Basics

/// Finds the persons in a list that corrections have rewritten.
///
/// A correction of a person removes the element of a list and adds another one. The new element names the dots of the
/// earlier one, so an order on the earlier one reaches it, too. An order on former data does not
/// (`PersonalAct.Part.former`).
package struct RewrittenPersons {
    /// A block that holds a person of a list.
    package struct Block: Hashable, Sendable {
        package var at: LogAddress
        package var slot: UInt16
        /// Write of the list's element.
        package var person: Write

        package init(at: LogAddress, slot: UInt16, person: Write) {
            self.at = at
            self.slot = slot
            self.person = person
        }
    }

    /// The blocks with a person that replaces a restricted one, directly or through other corrections.
    package private(set) var blocks: [Block] = []

    /// - Parameters:
    ///   - candidates: blocks with persons of lists.
    ///   - isClosed: returns true if an order restricts the element with this dot.
    package init(in candidates: [Block], isClosed: (Dot) -> Bool) {
        var left = candidates.filter { !$0.person.replaces.isEmpty }
        var dots: Set<Dot> = []
        while true {
            let found = left.filter { $0.person.replaces.contains { dots.contains($0) || isClosed($0) } }
            guard !found.isEmpty else { return }
            blocks += found
            for block in found { dots.insert(Dot(at: block.at, place: block.person.place)) }
            left.removeAll(where: found.contains)
        }
    }
}
