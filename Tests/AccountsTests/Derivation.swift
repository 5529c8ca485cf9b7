import Accounts
import Law
import Records
import Testing

/// Derives accounts from cards made by hand.
struct Derivation {
    let catalogue: Catalogue
    let rules: AccountRules

    init(_ catalogue: Catalogue) {
        self.catalogue = catalogue
        rules = AccountRules(catalogue: catalogue)
    }

    private struct Record {
        var card: Card
        var serial: UInt32
        var values: Values
    }

    /// Returns the entries of one type. A later card with the same name and kind replaces the earlier one.
    func entries(_ cards: [Card], type: String) -> [AccountEntry] {
        let accounted = day("2026-03-10")
        var records: [Record] = []
        for card in cards {
            let values = values(of: card, on: accounted)
            if let known = records.firstIndex(where: { $0.card.name == card.name && $0.card.kind == card.kind }) {
                records[known].card = card
                records[known].values = values
            } else {
                records.append(Record(card: card, serial: UInt32(records.count + 1), values: values))
            }
        }
        let context = ConditionContext(edition: catalogue.edition(on: accounted), received: accounted)
        var events: [AccountEvent] = []
        // Cards are cancelled after all have arrived.
        let last = Stamp(milliseconds: UInt64(records.count + 1))
        for (stamp, record) in records.enumerated() {
            let card = record.card
            let claims = rules.claims(
                of: AccountRecord(
                    kind: card.kind, reference: "S/" + card.name, accounted: accounted, values: record.values,
                    slots: card.parties.keys.sorted()))
            events += accountEvents(
                of: claims, basis: Serial(year: 2026, serial: record.serial),
                stamp: Stamp(milliseconds: UInt64(stamp + 1)), isCancelled: card.isCancelled,
                slot: { card.parties[$0].map { SlotHistory(subject: SubjectNumber($0)) } },
                partiesOf: { name in
                    records.filter { "S/" + $0.card.name == name }
                        .flatMap { $0.card.parties.sorted { $0.key < $1.key } }
                        .map { SlotHistory(subject: SubjectNumber($0.value)) }
                },
                standing: { named in
                    let others = records.filter { "S/" + $0.card.name == named.name }
                    guard !others.isEmpty else { return named.isOptional ? .holds : .fails }
                    let fitting = others.filter {
                        named.condition.holds(
                            over: $0.card.kind == named.kind ? $0.values : Values([]), in: context)
                    }
                    guard let first = fitting.first(where: { !$0.card.isCancelled }) ?? fitting.first else {
                        return .fails
                    }
                    return first.card.isCancelled
                        ? .held(until: Stamp(milliseconds: 1)) : named.holding(first.values, in: context)
                },
                followUps: { followUp in
                    records.enumerated().filter { $1.card.mayCause(followUp, of: card) }.map {
                        FollowUpCard(
                            name: "S/" + $1.card.name, kind: $1.card.kind, values: $1.values, context: context,
                            number: Serial(year: 2026, serial: $1.serial),
                            stamp: Stamp(milliseconds: UInt64($0 + 1)),
                            until: $1.card.isCancelled ? last : nil)
                    }
                })
        }
        return Set(events.map(\.scope)).filter { $0.type == type }.sorted().flatMap { scope in
            let own = events.filter { $0.scope == scope }
            return own.map(\.day).min().flatMap { rules.type(type, on: $0) }
                .map { accountEntries(of: own, type: $0) } ?? []
        }
    }

    func values(of card: Card, on day: Day) -> Values {
        guard let kind = catalogue.edition(on: day).kind(card.kind) else {
            Issue.record("the catalogue has no card \(card.kind)")
            return Values([])
        }
        return Values(
            card.fields.compactMap { path, value in
                guard let field = kind.field(path: path) else {
                    Issue.record("\(card.kind) has no field \(path)")
                    return nil
                }
                return FieldValue(field: field.number, value: value)
            })
    }
}

extension Card {
    fileprivate func mayCause(_ followUp: AccountClaim.FollowUp, of earlier: Card) -> Bool {
        var kinds = [followUp.rule.kind]
        if case .moved(let moved) = followUp.rule.link { kinds.append(moved.kind) }
        guard kinds.contains(kind) else { return false }
        switch followUp.rule.link {
        case .person(let slot, _): return parties[slot] == earlier.parties[slot]
        case .alike(let alike): return parties[alike.slot] == earlier.parties[alike.slot]
        case .moved(let moved): return parties[moved.slot] == earlier.parties[moved.slot]
        case .reference, .common: return true
        }
    }
}
