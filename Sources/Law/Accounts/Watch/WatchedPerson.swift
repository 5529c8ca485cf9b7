package import Law

/// A person or organisation with open searches, and everything by which a check finds them. It holds decrypted data,
/// and exists only in memory.
package struct WatchedPerson: Sendable {
    package enum Key: Hashable, Sendable {
        case person(SubjectNumber)
        /// An entry without a subject.
        case entry(AccountNumber)
    }

    /// An open entry of a search register.
    package struct Notice: Hashable, Sendable {
        package var scope: AccountScope
        package var number: AccountNumber
        /// Changes together with anything that a description of the notice shows.
        package var version: UInt64

        package init(scope: AccountScope, number: AccountNumber, version: UInt64) {
            self.scope = scope
            self.number = number
            self.version = version
        }
    }

    package enum Source: Hashable, Sendable {
        /// A card of the notice at this place in `notices`. The opening card comes first.
        case notice(Int)
        /// Another card of the person.
        case linked
        /// A card before its correction, without the numbers that the correction replaced.
        case former
        /// A notice before the correction that removed its last identifier.
        case removed
        /// A card of another person, who is perhaps the same.
        case possible(SubjectNumber)
        /// A card of a namesake, who is somebody else by an official's ruling.
        case parted(SubjectNumber)

        /// True if a card states this about the watched person now.
        package var isPresent: Bool {
            switch self {
            case .notice, .linked: true
            case .former, .removed, .possible, .parted: false
            }
        }
    }

    /// Facts that one card states about a person's identity.
    package struct Statement: Sendable {
        package let source: Source
        package let identity: PartyIdentity
        package let plain: PlainPerson

        package init(_ identity: PartyIdentity, from source: Source) {
            self.source = source
            self.identity = identity
            plain = PlainPerson(identity)
        }
    }

    package var key: Key
    /// Subjects of the person, ascending.
    package var members: [SubjectNumber]
    package var notices: [Notice]
    package var statements: [Statement]

    package init(key: Key, members: [SubjectNumber], notices: [Notice], statements: [Statement]) {
        self.key = key
        self.members = members
        self.notices = notices
        self.statements = statements
    }

    /// Nil for an entry without a subject.
    package var number: SubjectNumber? { if case .person(let number) = key { number } else { nil } }

    /// IINs and BINs that the person's cards state now.
    package var numbers: [String] { statements.compactMap { $0.source.isPresent ? $0.plain.number : nil } }

    /// True if the cards of some notice state no number. Only a name then joins it to the person's number.
    var hasNoticeWithoutNumber: Bool {
        notices.indices.contains { place in
            !statements.contains { $0.source == .notice(place) && $0.plain.number != nil }
        }
    }
}
