/// Offence with its state at the end of a period, by paragraph 6 of the instruction for form 1-M. All cards are of one
/// year.
struct PlainOffence {
    let card: PlainCard
    /// Decision that stands at the end of the period; nil while the case is open.
    let decision: PlainCard?
    /// Territory that holds the case.
    let office: String
    /// False for a duplicate, a case split off for a person, and a private prosecution.
    let isNew: Bool
    let isRemoved: Bool
    /// State that the offence reached in the period, named by its decision.
    let outcome: String?

    /// Returns the offences that were registered by the end of a period.
    static func all(_ cards: [String: [PlainCard]], first: Int, last: Int) -> [PlainOffence] {
        let cases = PlainCases(cards)
        return (cards["CR-1"] ?? []).filter { $0.day <= last }.map { card in
            let history = cases.history(of: card, on: last)
            let decision = standing(in: history)
            let before = card.day < first ? standing(in: cases.history(of: card, on: first - 1)) : nil
            let isSplit = (card.has("split_from_case_no") || card.has("split_for")) && !card.is("split_for", "OFFENCE")
            let now = decision.map(state(after:))
            let isNew = !isSplit && !card.is("counting", "DUPLICATE", "PRIVATE") && now != "JOIN"
            return PlainOffence(
                card: card, decision: decision, office: history.last { $0.kind == "CR-3" }?.territory ?? card.territory,
                isNew: isNew,
                isRemoved: !isNew || now == "TERM-R" || card.is("counting", "COURT")
                    || cases.isAcquitted(card, on: last),
                outcome: isNew && now != before.map(state(after:)) ? now : nil)
        }
    }

    private static func state(after card: PlainCard) -> String {
        card.is("decision", "SUSP-UNK", "SUSP-WANT") ? "SUSP" : card.text("decision") ?? ""
    }

    private static func standing(in history: [PlainCard]) -> PlainCard? {
        var standing: PlainCard?
        for card in history {
            if card.is("decision_code", "0070", "2031")
                || card.is("decision", "COURT", "TERM-N", "TERM-R", "SUSP-UNK", "SUSP-WANT", "SUSP")
            {
                standing = card
            } else if card.kind == "CT-1" || card.is("decision", "RESUME", "JOIN") {
                standing = nil
            } else if card.is("decision", "TRANS", "ACCEPT"), standing?.is("decision", "TRANS") == true {
                standing = nil
            }
        }
        return standing
    }
}

/// Cards by the number of their case.
private struct PlainCases {
    private let offences: [String: [PlainCard]]
    private let decisions: [String: [PlainCard]]
    private let acts: [String: [PlainCard]]

    init(_ cards: [String: [PlainCard]]) {
        func byCase(_ kind: String) -> [String: [PlainCard]] {
            Dictionary(grouping: cards[kind] ?? [], by: \.caseNumber)
        }
        (offences, decisions, acts) = (byCase("CR-1"), byCase("CR-3"), byCase("CT-1"))
    }

    private func date(_ card: PlainCard) -> Int { card.day("decision_date") ?? card.day("court.act_date") ?? card.day }

    private func own(_ number: String, on day: Int) -> [PlainCard] {
        let returns = (acts[number] ?? []).filter { $0.is("instance", "FIRST") && $0.is("outcome", "RETURN") }
        return ((decisions[number] ?? []) + returns).filter { $0.day <= day && !$0.isTrue("persons_only") }
            .sorted { (date($0), $0.day) < (date($1), $1.day) }
    }

    /// Returns the case that an offence follows, and the first day of the decisions that it follows.
    private func main(of offence: PlainCard, on day: Int) -> (number: String, from: Int)? {
        let named = ([offence] + (offences[offence.caseNumber] ?? [])).compactMap { $0.text("joined_case_no") }
        guard let number = named.first else { return nil }
        guard (decisions[offence.caseNumber] ?? []).contains(where: { $0.is("decision", "JOIN") }) else {
            return (number, offence.day("registered_at") ?? offence.day)
        }
        guard let join = own(offence.caseNumber, on: day).last, join.is("decision", "JOIN"),
            !join.is("decision_code", "2031")
        else { return nil }
        return (number, date(join))
    }

    func history(of offence: PlainCard, on day: Int) -> [PlainCard] {
        let followed = main(of: offence, on: day).map { main in
            own(main.number, on: day).filter { date($0) >= main.from }
        }
        return own(offence.caseNumber, on: day) + (followed ?? [])
    }

    func isAcquitted(_ offence: PlainCard, on day: Int) -> Bool {
        let number = main(of: offence, on: day)?.number ?? offence.caseNumber
        let isOnly = number == offence.caseNumber && offences[number]?.count == 1
        let about = (acts[number] ?? []).filter { act in
            act.day <= day && (isOnly || act.list("articles").contains(where: offence.list("articles").contains))
        }
        let latest = about.filter { date($0) == about.map(date).max() }
        return !latest.contains { $0.is("outcome", "CONV") }
            && latest.contains { $0.is("acquittal_ground", "NO-EVENT") && $0.day("court.in_force") ?? .max <= day }
    }
}

extension Recount {
    /// Offences that the territory registered in the period.
    var entered: [PlainOffence] { offences.filter { isNow($0.card.day) && isOwn($0.card.territory) } }
    /// The same without the removed ones.
    var registered: [PlainCard] { entered.filter { !$0.isRemoved }.map(\.card) }
    /// The same without those that were never new offences.
    var begun: [PlainCard] { entered.filter(\.isNew).map(\.card) }

    /// Offences that the territory had in proceedings in the period.
    var inProceedings: [PlainCard] {
        offences.filter {
            isOwn($0.office) && !$0.isRemoved && $0.decision?.is("decision", "TRANS") != true
                && (isNow($0.card.day) || $0.outcome != nil || $0.decision == nil)
        }.map(\.card)
    }

    /// Returns the territory's offences that reached a state in the period, by one of the decisions if any are named.
    func offences(reaching state: String, by decision: String? = nil) -> [PlainCard] {
        offences.filter { offence in
            isOwn(offence.office) && offence.outcome == state
                && (decision == nil || offence.decision?.text("decision") == decision)
        }.map(\.card)
    }

    private func isOwn(_ code: String) -> Bool { territory == nil || code == territory }
}
