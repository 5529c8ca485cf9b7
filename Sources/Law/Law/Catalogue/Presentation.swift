/// Data by which pages offer and list cards. No stored or derived value rests on them.
///
/// Fields are named by their paths, because the program's own data also serve editions without any. A path that
/// such an edition lacks is left out.
package struct Presentation: Hashable, Sendable {
    package struct Kind: Hashable, Sendable {
        /// Fields by which lists show a card.
        var shows: [String]
        /// Members of `shows` whose value a later step of the proceeding replaces.
        package var follows: [String] = []
        /// Shared fields that the short form of a proceeding has, too.
        package var asks: [String] = []
        /// Title of the empty form; nil if the name of the kind fits it.
        package var name: Labels?
    }

    var kinds: [String: Kind] = [:]
    /// Card kinds that a role fills in most often.
    package var daily: [String: [String]] = [:]
    /// Region in which the centre has its office; nil if its officers must choose one for each card.
    package var centreRegion: String?
    /// Card kind of the policies, which an authority gets as evidence.
    package var policies = ""

    /// Greatest number of fields by which a list shows one card.
    static let shownMost = 6

    package init() {}

    /// Returns the data of a kind. A kind without data is shown by its first two own fields that every card has.
    package func of(_ kind: CardKind) -> Kind {
        if let known = kinds[kind.code] { return known }
        let own = kind.fields.filter { field in
            if case .reference = field.type { false } else { field.isOwn && field.requirement == .required }
        }
        return Kind(shows: own.prefix(2).map(\.path))
    }

    /// Returns the fields by which lists show a card of this kind.
    package func shown(of kind: CardKind) -> [Field] { of(kind).shows.compactMap(kind.field(path:)) }
}

extension Field {
    /// True for a field that the card kind adds to the envelope.
    package var isOwn: Bool { number >= 100 }
}

extension Edition {
    /// Returns true if officers write the cards of this kind to open a proceeding. Other opening cards are acts of a
    /// body, which only a territory registers.
    package func isOpenedByOfficers(_ kind: String) -> Bool {
        let openings = proceeding(openedBy: kind)?.steps.filter { $0.reference == nil } ?? []
        return openings.contains { $0.roles.contains { $0 != Proceeding.sender } }
    }

    /// Returns true if a role can open a proceeding with a card of this kind: the role takes a step in it.
    package func isOpened(_ kind: String, by role: String) -> Bool {
        isOpenedByOfficers(kind) && proceeding(openedBy: kind)?.steps.contains { $0.roles.contains(role) } == true
    }
}
