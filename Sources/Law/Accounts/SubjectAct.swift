package import Records

/// A decision of an official of the centre about two subjects, or about two records that may describe one person or one
/// matter.
///
/// It is stored in the centre's own log as an access entry, which also records in the journal who decided, about whom
/// and on what basis. An entry with the same action in a territory's log is no decision.
package enum SubjectAct: Hashable, Sendable {
    /// The subjects are one person.
    case link(SubjectBonds.Bond)
    /// The subjects are two persons. This removes a bond, or settles a conflict.
    case unlink(SubjectBonds.Bond)
    /// An official reviewed a proposed pair of similar records.
    case judge(Serial, Serial, Verdict)
    /// Two records with one sender and document id are one.
    case join(Serial, Serial)
    /// These cards are about somebody else than they say: not about the person with this subject, but about an unknown
    /// one or about `to`.
    case part([Serial], of: SubjectNumber, to: SubjectNumber?)
    /// These cards are about the persons whom they name. This takes `part` back.
    case restore([Serial])

    package enum Verdict: String, Hashable, Sendable, CaseIterable {
        /// The records may describe one person. The pair stays in the list.
        case reviewed
        /// The records describe different persons. The pair leaves the list.
        case rejected
    }

    package init?(_ entry: AccessEntry) {
        let words = entry.action.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        switch words[0] {
        case "person.link", "person.unlink":
            guard words.count == 1, entry.subjects.count == 2, entry.subjects[0] != entry.subjects[1] else {
                return nil
            }
            let bond = SubjectBonds.Bond(SubjectNumber(entry.subjects[0]), SubjectNumber(entry.subjects[1]))
            self = words[0] == "person.link" ? .link(bond) : .unlink(bond)
        case "candidate.judge":
            guard words.count == 4, let verdict = Verdict(rawValue: words[1]), let first = Self.serial(words[2]),
                let second = Self.serial(words[3])
            else { return nil }
            self = .judge(first, second, verdict)
        case "record.join":
            guard words.count == 3, let first = Self.serial(words[1]), let second = Self.serial(words[2]) else {
                return nil
            }
            self = .join(first, second)
        case "person.part", "person.restore":
            let cards = words.dropFirst().compactMap(Self.serial)
            guard !cards.isEmpty, cards.count == words.count - 1 else { return nil }
            if words[0] == "person.restore" {
                self = .restore(cards)
                return
            }
            guard (1...2).contains(entry.subjects.count) else { return nil }
            let other = entry.subjects.count == 2 ? SubjectNumber(entry.subjects[1]) : nil
            self = .part(cards, of: SubjectNumber(entry.subjects[0]), to: other)
        default: return nil
        }
    }

    /// The name of the act in the journal. The numbers of records reveal nothing about the persons.
    package var action: String {
        switch self {
        case .link: "person.link"
        case .unlink: "person.unlink"
        case .judge(let first, let second, let verdict):
            "candidate.judge \(verdict.rawValue) \(first.year)/\(first.serial) \(second.year)/\(second.serial)"
        case .join(let first, let second):
            "record.join \(first.year)/\(first.serial) \(second.year)/\(second.serial)"
        case .part(let cards, _, _): Self.action("person.part", cards)
        case .restore(let cards): Self.action("person.restore", cards)
        }
    }

    private static func action(_ name: String, _ cards: [Serial]) -> String {
        ([name] + cards.map { "\($0.year)/\($0.serial)" }).joined(separator: " ")
    }

    package var subjects: [SubjectNumber] {
        switch self {
        case .link(let bond), .unlink(let bond): [bond.first, bond.second]
        case .part(_, let subject, let other): [subject] + (other.map { [$0] } ?? [])
        case .judge, .join, .restore: []
        }
    }

    private static func serial(_ text: String) -> Serial? {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let year = UInt16(parts[0]), let serial = UInt32(parts[1]) else { return nil }
        return Serial(year: year, serial: serial)
    }
}
