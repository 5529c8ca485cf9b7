/// Figures submitted by agencies, and indicators of new fields.
extension Recounts {
    mutating func addAgencies() {
        addReadyFigures()
        addReviews()
        addCivilMovement("F2", "FIRST")
        addCivilMovement("F7", "APPEAL")
        addCivilMovement("F7K", "CASSATION")
        addNewFields()
    }

    private static let readyFigures = """
        OL.01 OL-REC  OL.01.REP OL-REP  OL.02 OL-CONS  OL.02.SAT OL-SAT  OL.02.EXPL OL-EXPL  OL.02.DENY OL-DENY
        OL.02.LEFT OL-LEFT  OL.03 OL-FWD  OL.04 OL-LATE
        PS.01 PS-CHECK  PS.02 PS-VIOL  PS.03.PROT PS-PROT  PS.03.PROT-SAT PS-PROT-SAT  PS.03.SUBM PS-SUBM
        PS.03.SUBM-DONE PS-SUBM-DONE  PS.03.INSTR PS-INSTR  PS.04 PS-CLAIM  PS.05 PS-LIABLE  PS.06 PS-RIGHTS
        PS.06.FREED PS-FREED
        F2G.01 G-REC  F2G.01.RET G-RET  F2G.02 G-CONS  F2G.02.CONV G-CONV  F2G.02.ACQ G-ACQ  F2G.02.PEACE G-PEACE
        F2G.02.TERM G-TERM  F2G.03 G-LATE
        F6A.11.KEPT AL-KEPT  F6A.11.CHANGED AL-CHANGED  F6A.11.ASIDE AL-ASIDE  F6A.12 AL-DEATH
        F6KA.11.KEPT KL-KEPT  F6KA.11.CHANGED KL-CHANGED  F6KA.11.ASIDE KL-ASIDE  F6KA.12 KL-DEATH
        """.split { $0 == " " || $0 == "\n" }.map(String.init)

    private mutating func addReadyFigures() {
        for place in stride(from: 0, to: Self.readyFigures.count, by: 2) {
            let figure = Self.readyFigures[place + 1]
            add(Self.readyFigures[place]) { count in
                count.own("RF-1").filter { $0.is("figure", figure) && count.isNow($0.day("period_to")) }
                    .reduce(0) { $0 + ($1.number("value") ?? 0) }
            }
        }
    }

    private mutating func addReviews() {
        for (form, instance) in [("F6", "APPEAL"), ("F6K", "CASSATION")] {
            func reviewed(_ count: Recount) -> [PlainCard] {
                count.now("CT-1").filter { $0.is("instance", instance) && $0.has("review") }
            }
            add("\(form).21") { $0.persons(reviewed($0)) }
            add("\(form).21.KEPT") { count in count.share(reviewed(count)) { $0.is("review", "KEPT") } }
        }
        for (form, instance) in [("F7", "APPEAL"), ("F7K", "CASSATION")] {
            func reviewed(_ count: Recount) -> [PlainCard] {
                count.own("CV-2").filter {
                    $0.is("instance", instance) && $0.has("review") && count.isNow($0.day("decided"))
                }
            }
            add("\(form).21") { reviewed($0).count }
            add("\(form).21.KEPT") { count in count.share(reviewed(count)) { $0.is("review", "KEPT") } }
        }
    }

    /// Adds the movement of civil cases, from their acceptance to their decision.
    private mutating func addCivilMovement(_ form: String, _ instance: String) {
        func accepted(_ count: Recount) -> [PlainCard] {
            count.own("CV-2").filter { $0.is("instance", instance) && $0.has("accepted") }
        }
        func waiting(_ count: Recount, on day: Int) -> Int {
            accepted(count).count { $0.day("accepted") ?? 0 <= day && $0.day("decided") ?? .max > day }
        }
        add("\(form).20.START") { waiting($0, on: $0.first - 1) }
        add("\(form).20.TAKEN") { count in accepted(count).count { count.isNow($0.day("accepted")) } }
        add("\(form).20.ENDED") { count in accepted(count).count { count.isNow($0.day("decided")) } }
        add("\(form).20.END") { waiting($0, on: $0.last) }
    }

    private mutating func addNewFields() {
        add("F1.21") { count in
            count.persons(
                count.now("CT-1").filter { card in
                    guard card.is("instance", "FIRST"), let received = card.day("received_on") else { return false }
                    return (card.day("court.act_date") ?? 0) - received > 90
                })
        }
        add("1N.21") { $0.cases($0.now("CR-3").filter { $0.has("evidence_drugs") }) }
        add("1E.21") { count in
            count.mean(
                count.now("CR-3").filter { $0.is("decision", "COURT", "TERM-R", "TERM-N") && $0.isOfWholeCase },
                "registered_on",
                "decision_date")
        }
        add("F2.21") { count in
            count.mean(
                count.own("CV-2").filter { $0.is("instance", "FIRST") && count.isNow($0.day("decided")) }, "accepted",
                "decided")
        }
        add("1E.22") {
            $0.tenge($0.now("CR-3").filter { $0.is("decision", "COURT") && $0.isOfWholeCase }, "compensated")
        }
        add("CIS3.21") { count in
            let offences = Set(
                count["CR-2"].filter { $0.isForeign && !$0.is("status", "VICT") && $0.day <= count.last }
                    .compactMap { $0.text("offence") })
            return count.registered.count { offences.contains($0.name) }
        }
        add("F10.21") { $0.persons($0.convicted().filter { $0.has("severity") }) }
        add("F12.21") { count in
            count.persons(
                count.convicted().filter { card in
                    card.has("upbringing") && card.age(on: "event_date").map { $0 < 18 } ?? false
                })
        }
    }
}

extension Recount {
    /// Returns the mean number of days between two dates of each card, in hundredths. Nil without cards.
    fileprivate func mean(_ cards: [PlainCard], _ from: String, _ to: String) -> Int? {
        let spans = cards.compactMap { card in card.day(from).flatMap { start in card.day(to).map { $0 - start } } }
        return spans.isEmpty ? nil : Int((Double(spans.reduce(0, +)) * 100 / Double(spans.count)).rounded())
    }
}
