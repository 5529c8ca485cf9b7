import CentreState
import Law
import NodeBase
import Records

/// Lists of the questions about persons, by which each body checks what its employees have asked.
///
/// A list has all questions that reached the centre since the last one, also those of a territory that had no line. The
/// next one can leave after a week. The ids in the journal say which lists have left.
struct QuestionLists {
    struct List {
        /// Day on which the list was made.
        var day: Day
        /// Numbers of its questions, as `year << 32 | serial`.
        var numbers: ClosedRange<UInt64>
        /// First day of the questions.
        var since: Day

        var id: String { "\(QuestionLists.mark)\(day.text)-\(numbers.upperBound)" }
    }

    /// Questions for which one official answers.
    struct Part {
        var addressee: String
        /// A line for each asker, with the numbers of the questions.
        var lines: [String]
    }

    let cards: any ProceedingStore
    let store: CentreStore
    let proceedings: [Proceeding]
    let today: Day

    /// Beginning of the ids.
    static let mark = "asked-"
    private static let days = 7

    /// Returns the lists that have left, and the next one if it is due and somebody has asked, the oldest first.
    ///
    /// - Parameters:
    ///   - taken: ids of the messages that have left.
    ///   - day: first day of the outbox.
    func lists(after taken: Set<String>, since day: Day) throws(NodeError) -> [List] {
        var lists: [List] = []
        var first: UInt64 = 0
        for (made, last) in taken.compactMap(Self.place).sorted(by: { $0.last < $1.last }) where last >= first {
            lists.append(List(day: made, numbers: first...last, since: day))
            first = last + 1
        }
        if let made = lists.last?.day, made.adding(days: Self.days) > today { return lists }
        let kinds = proceedings.filter { $0.overseers != nil }.map(\.opening)
        let asked = try NodeError.translated(store.outbox.senders(of: kinds, since: day, in: first...UInt64.max))
        guard let last = asked.map(\.number.place).max() else { return lists }
        return lists + [List(day: today, numbers: first...last, since: day)]
    }

    /// Reads the day and the last number of an id; nil for the id of another message.
    private static func place(_ id: String) -> (day: Day, last: UInt64)? {
        guard id.hasPrefix(mark) else { return nil }
        let text = id.dropFirst(mark.count)
        guard let day = Day(text: String(text.prefix(10))), let last = UInt64(text.dropFirst(11)) else { return nil }
        return (day, last)
    }

    /// Returns the questions of a list, by addressee.
    func parts(of list: List) throws(NodeError) -> [Part] {
        var lines: [String: [String]] = [:]
        for proceeding in proceedings {
            guard let overseers = proceeding.overseers else { continue }
            let asked = try NodeError.translated(
                store.outbox.senders(of: [proceeding.opening], since: list.since, in: list.numbers))
            let bySender = Dictionary(grouping: asked) { $0.sender }
            for (sender, questions) in bySender.sorted(by: { $0.key < $1.key }) {
                let numbers = questions.map { ConfirmedNumber($0.number).text }.joined(separator: ", ")
                let addressee = try addressee(of: sender, overseers)
                let name = cards.senderRegister.sender(sender)?.name ?? ""
                let asker = name.isEmpty || name == sender ? sender : "\(name), \(sender)"
                lines[addressee, default: []].append("\(OfficialPaper.leading(asker)): \(numbers)")
            }
        }
        return lines.sorted { $0.key < $1.key }.map { Part(addressee: $0.key, lines: $0.value) }
    }

    /// Returns the official who answers for a sender. A sender that no officer has registered gets the list itself.
    func addressee(of sender: String, _ overseers: Proceeding.Overseers) throws(NodeError) -> String {
        guard let card = try cards.decided(overseers.kind, by: overseers.path, sender).last?.card else { return sender }
        let names = [Language.kk, .ru].map { language in
            LetterText.filled(
                overseers.addressee[language], from: (card.kind, card.values), in: card.edition, language)
        }
        return names[0] == names[1] ? names[0] : names.joined(separator: " / ")
    }
}

extension Serial {
    /// `year << 32 | serial`: sorts as numbers do.
    var place: UInt64 { UInt64(year) << 32 | UInt64(serial) }
}
