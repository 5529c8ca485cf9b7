import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

extension ReadRecord {
    /// The values for a statement about a person, with each article in the Code that applied.
    var datedValues: Values { kind.datingArticles(values, in: edition, isAboutPerson: true) }

    /// Fields that a hold doubts, and computed fields that change without the held values.
    var heldFields: Set<FieldNumber> {
        let holds = holds
        guard !holds.isEmpty else { return [] }
        let stated = kind.datingArticles(computedValues, in: edition, isAboutPerson: false)
        let changed = Set(stated.all).symmetricDifference(withoutHeld(stated).all)
        return Set(holds.flatMap(\.heldFields) + changed.map(\.field))
    }
}

/// Reads what account entries are about from the cards on which they rest. No table has copies of these values.
struct EntrySubstances {
    let queries: RecordQueries

    /// Returns nil if the account shows nothing of its cards. The card behind a cancelled entry can be about somebody
    /// else now.
    func substance(of entry: AccountEntry) throws(NodeError) -> EntrySubstance? {
        guard entry.state != AccountEntry.cancelledState, let type = queries.store.accounts.type(of: entry),
            !type.shown.isEmpty || !type.sums.isEmpty
        else { return nil }
        let (cards, own) = try cards(behind: entry)
        return EntrySubstance(of: type, cards: cards, record: own, isEnded: entry.isEnded)
    }

    /// Returns the readable cards in the order of the history, and the record to which the entry belongs.
    private func cards(behind entry: AccountEntry) throws(NodeError) -> (cards: [EntrySubstance.Card], own: Serial?) {
        var cards: [EntrySubstance.Card] = []
        func add(_ stored: StoredRecord?) {
            guard let stored, !cards.contains(where: { $0.number == stored.confirmed }),
                let record = queries.read(stored), record.restrictionsOfPersons.isEmpty, !record.merged.isCancelled
            else { return }
            var card = EntrySubstance.Card(
                kind: record.kind.code, number: stored.confirmed, values: record.datedValues,
                context: ConditionContext(edition: record.edition, received: stored.accounted))
            // A held search notice is shown, with its remark.
            let isHeld = record.holds.holdsCard && !StoredAccount(entry).isOpenSearch
            card.held = isHeld ? Set(card.values.all.map(\.field)) : record.heldFields
            cards.append(card)
        }
        let records = queries.store.records
        // The entry can rest on a card that another one only names, such as the decision behind an unpaid fine.
        var own: Serial?
        if let name = entry.scope.record {
            let stored = try NodeError.translating { () throws(StorageError) in
                try records.find(RecordID(name: name))
            }
            own = stored?.confirmed
            add(stored)
        }
        var numbers: [Serial] = []
        for step in entry.history where step.moved && !numbers.contains(step.basis) { numbers.append(step.basis) }
        for number in numbers where number != own {
            add(
                try NodeError.translating { () throws(StorageError) in
                    try records.find(ConfirmedNumber(number).text)
                })
        }
        return (cards, own)
    }

    /// Returns what an entry is about; nil if nothing of it can be shown.
    func answer(about entry: AccountEntry) throws(NodeError) -> SubstanceAnswer? {
        guard let substance = try substance(of: entry), !substance.facts.isEmpty || !substance.sums.isEmpty else {
            return nil
        }
        let rendering = Rendering(catalogue: queries.law.catalogue)
        return SubstanceAnswer(
            cards: substance.facts.map { fact in
                SubstanceAnswer.Card(
                    kind: fact.kind, number: ConfirmedNumber(fact.number).text,
                    fields: rendering.fields(
                        fact.fields.map { ShownField(field: $0.number, values: $0.values) }, kind: fact.kind))
            },
            sums: substance.sums.map { sum in
                SubstanceAnswer.Sum(
                    currency: sum.currency, due: Self.text(sum.due), paid: Self.text(sum.paid),
                    left: Self.text(sum.left))
            })
    }

    /// Returns what an entry is about in the words of a paper; empty if nothing of it can be shown.
    ///
    /// - Parameter omitted: values that the reader may not see, such as the article of an expired offence.
    func words(
        about entry: AccountEntry, without omitted: Set<Value> = [], in language: Language
    ) throws(NodeError) -> String {
        guard let substance = try substance(of: entry) else { return "" }
        let catalogue = queries.law.catalogue
        var texts: [String] = []
        let noticeKind = catalogue.convictionTerms(on: SystemClock.today).noticeKind
        for fact in substance.facts {
            var currency: String?
            for shown in fact.fields {
                let found = catalogue.find(on: SystemClock.today) { edition in
                    edition.kind(fact.kind)?.field(shown.number).map { (edition, $0) }
                }
                guard let (edition, field) = found else { continue }
                let values = shown.values.filter { !omitted.contains($0) }.map {
                    edition.paperWords(for: $0, of: field, on: Values([]), in: language)
                }
                if values.isEmpty { continue }
                let (label, text) = (field.labels[language], values.joined(separator: ", "))
                if field.path == currency, let amount = texts.popLast() {
                    texts.append("\(amount) \(text)")
                } else if field.path.hasSuffix(".amount") {
                    currency = field.path.replacing(".amount", with: ".currency")
                    texts.append("\(label.prefix { $0 != ":" }): \(text)")
                } else if fact.kind == noticeKind, field.path == "event" {
                    let card = try cards(behind: entry).cards.first { $0.number == fact.number }
                    texts.append(text + (card?.words(at: "date", in: language).map { ": " + $0.value } ?? ""))
                } else {
                    texts.append("\(label): \(text)")
                }
            }
        }
        for sum in substance.sums {
            for (name, amount) in [(Self.due, sum.due), (Self.paid, sum.paid), (Self.left, sum.left)] {
                texts.append("\(name[language]): \(Self.text(amount)) \(sum.currency)")
            }
        }
        return texts.joined(separator: "; ")
    }

    /// Returns the items that identify a decided criminal case on a paper, and its additional penalties. Any other
    /// entry has none, so a paper reveals nothing more about an open case.
    func particulars(
        of entry: AccountEntry, class entryClass: EntryClass, in language: Language
    ) throws(NodeError) -> (items: [String], hasVerdict: Bool) {
        guard [.convictionInForce, .endedConviction, .notCleared, .insane, .foreignConviction].contains(entryClass)
        else { return ([], false) }
        let (cards, terms) = (
            try cards(behind: entry).cards, queries.law.catalogue.convictionTerms(on: SystemClock.today)
        )
        /// Takes each item from the last card that states it. An outdated value does not replace a held one.
        func items(_ paths: [String], _ cards: [EntrySubstance.Card]) -> [String] {
            paths.compactMap { path in cards.last { $0.states(path) }?.item(at: path, in: language) }
        }
        if entryClass == .foreignConviction {
            return (items(["foreign_case_no", "event_date", "served"], cards), false)
        }
        let shown = queries.store.accounts.type(of: entry)?.shown.flatMap(\.fields) ?? []
        let number = shown.contains { $0.path == "case_no" } ? [] : items(["case_no"], cards)
        let acts = cards.filter { $0.kind == terms.verdictKind }
        guard let last = acts.last else {
            let reported = ["court", "date", "articles", "months", "penalties"].map { "conviction." + $0 }
            return (number + items(reported, cards), false)
        }
        let court = last.item(at: "court_name", in: language) ?? last.item(at: "court.code", in: language)
        let verdict = [court].compactMap(\.self) + items(["court.act_date", "court.in_force"], [last])
        // An act with another outcome has set the earlier penalties aside.
        let valid = Array(acts.reversed().prefix { $0.value(at: "outcome") == last.value(at: "outcome") }.reversed())
        let banning = valid.last { $0.states("deprivation.kind") || $0.value(at: "deprivation.lifted") == .flag(true) }
        let ban = items(
            ["kind", "post", "months", "for_life"].map { "deprivation." + $0 }, [banning].compactMap(\.self))
        let penalties =
            (ban.count > 1 ? ["\(ban[0]) (\(ban.dropFirst().joined(separator: ", ")))"] : ban)
            + items(["confiscation"], valid) + items(["additional_penalties"], [last])
        return (penalties + number + verdict, true)
    }

    private static let due = Labels(en: "due", kk: "берешек", ru: "причитается")
    private static let paid = Labels(en: "paid", kk: "төленді", ru: "уплачено")
    private static let left = Labels(en: "left", kk: "қалды", ru: "осталось")

    private static func text(_ amount: Int64) -> String { Decimals.text(unscaled: amount, scale: 2) }
}

extension EntrySubstance.Card {
    private func field(_ path: String) -> Field? { context.edition.kind(kind)?.field(path: path) }

    fileprivate func value(at path: String) -> Value? { field(path).flatMap { values.first($0.number) } }

    fileprivate func states(_ path: String) -> Bool {
        value(at: path) != nil || field(path).map { held.contains($0.number) } == true
    }

    /// Returns nil for a missing or held value.
    fileprivate func words(at path: String, in language: Language) -> (label: String, value: String)? {
        guard let field = field(path), !held.contains(field.number), let value = value(at: path) else { return nil }
        return (field.labels[language], context.edition.paperWords(for: value, of: field, on: values, in: language))
    }

    /// Returns the label and the value. A flag is only named, and only if it is set.
    fileprivate func item(at path: String, in language: Language) -> String? {
        guard let (label, text) = words(at: path, in: language) else { return nil }
        guard case .flag(let isSet)? = value(at: path) else { return "\(label): \(text)" }
        return isSet ? label : nil
    }
}
