/// Forms 1, 6, 6-K, 6A, 6Ka, 10, 11 and 12.
extension Recounts {
    mutating func addCourts() {
        addFirstInstance()
        addReview("F6", "APPEAL", after: "FIRST")
        addReview("F6K", "CASSATION", after: "APPEAL")
        add("F6K.04.RIGHT") { count in
            let left = count["CT-1"].filter { $0.is("instance", "APPEAL") && !$0.has("deprivation.kind") }
            let known = Set(left.map { $0.caseNumber + " " + ($0.person ?? "") })
            return count.persons(
                count.now("CT-1").filter {
                    $0.is("instance", "CASSATION") && $0.is("outcome", "CONV") && $0.has("deprivation.kind")
                        && known.contains($0.caseNumber + " " + ($0.person ?? ""))
                })
        }
        addLifeSentences("F6A", "APPEAL", after: "FIRST")
        addLifeSentences("F6KA", "CASSATION", after: "APPEAL")
        addActsInForce()
        addSentences()
        addConvictedPersons()
        addConvictedMinors()
    }

    private mutating func addFirstInstance() {
        func acts(_ count: Recount) -> [PlainCard] { count.now("CT-1").filter { $0.is("instance", "FIRST") } }
        addMovement("F1.01") { count, day in
            let sent = count["CR-3"].filter { $0.is("decision", "COURT") && $0.day <= day }
            let own = count.own("CR-3").filter { $0.is("decision", "COURT") && $0.day <= day }
            var latest: [String: Int] = [:]
            for card in sent {
                latest[card.caseNumber] = max(latest[card.caseNumber] ?? 0, card.day("decision_date") ?? 0)
            }
            let decided = count["CT-1"].filter { card in
                card.is("instance", "FIRST") && card.day <= day
                    && (card.day("court.act_date") ?? 0) >= latest[card.caseNumber] ?? 0
            }
            return (Set(own.map(\.caseNumber)), Set(decided.map(\.caseNumber)))
        }
        for (code, outcomes) in [("SENT", ["CONV", "ACQ"]), ("RETURN", ["RETURN"])] {
            add("F1.02.\(code)") { $0.cases(acts($0).filter { outcomes.contains($0.text("outcome") ?? "") }) }
        }
        add("F1.02.TERM") { count in
            let sentenced = count.numbers("CT-1") {
                $0.is("instance", "FIRST") && $0.is("outcome", "CONV", "ACQ") && $0.day <= count.last
            }
            return count.cases(
                acts(count).filter { $0.is("outcome", "TERM") && !sentenced.contains($0.caseNumber) })
        }
        add("F1.03") { $0.persons(acts($0)) }
        for outcome in ["CONV", "ACQ", "TERM", "MED", "RETURN"] {
            add("F1.03.\(outcome)") { $0.persons(acts($0).filter { $0.is("outcome", outcome) }) }
        }
        add("F1.04") { count in
            count.share(acts(count).filter { $0.is("outcome", "CONV", "ACQ") }) { $0.is("outcome", "ACQ") }
        }
        add("F1.05.RIGHT") { $0.persons(acts($0).filter { $0.has("deprivation.kind") }) }
        add("F1.05.CONF") { $0.persons(acts($0).filter { $0.isTrue("confiscation") }) }
        add("F1.05.EDU") { $0.persons(acts($0).filter { $0.is("compulsory_measures", "EDU") }) }
        add("F1.06") { $0.tenge(acts($0).filter { $0.is("sentence_kind", "FINE") }, "sentence_fine") }
    }

    // MARK: Higher courts

    private mutating func addReview(_ form: String, _ instance: String, after lower: String) {
        func acts(_ count: Recount) -> [PlainCard] { count.now("CT-1").filter { $0.is("instance", instance) } }
        /// Returns acts of the period whose person has a matching act of the lower court in the same case.
        func acts(_ count: Recount, after isMeant: @escaping (PlainCard) -> Bool) -> [PlainCard] {
            let below = count["CT-1"].filter { $0.is("instance", lower) && isMeant($0) }
            let reviewed = Set(below.map { $0.caseNumber + " " + ($0.person ?? "") })
            return acts(count).filter { reviewed.contains($0.caseNumber + " " + ($0.person ?? "")) }
        }
        add("\(form).01") { $0.cases(acts($0)) }
        add("\(form).02") { $0.persons(acts($0)) }
        for outcome in ["CONV", "ACQ", "TERM", "MED", "RETURN"] {
            add("\(form).02.\(outcome)") { $0.persons(acts($0).filter { $0.is("outcome", outcome) }) }
        }
        for (before, after) in [("CONV", "ACQ"), ("CONV", "TERM"), ("ACQ", "CONV")] {
            add("\(form).03.\(after)") { count in
                count.persons(acts(count) { $0.is("outcome", before) }.filter { $0.is("outcome", after) })
            }
        }
        add("\(form).04.MILDER") { count in
            count.persons(acts(count) { $0.isConviction(to: .prison) }.filter { $0.isConviction(to: .milder) })
        }
        add("\(form).04.HARDER") { count in
            count.persons(acts(count) { $0.isConviction(to: .milder) }.filter { $0.isConviction(to: .prison) })
        }
        add("\(form).04.COND") { count in
            let before = acts(count) { $0.is("sentence_kind", "PRISON") && !$0.isTrue("conditional") }
            return count.persons(before.filter { $0.is("sentence_kind", "PRISON") && $0.isTrue("conditional") })
        }
        add("\(form).05") { count in
            count.share(acts(count) { $0.is("outcome", "CONV") }) { $0.is("outcome", "ACQ", "TERM") }
        }
    }

    private mutating func addLifeSentences(_ form: String, _ instance: String, after lower: String) {
        func acts(_ count: Recount, afterLife: Bool) -> [PlainCard] {
            let below = count["CT-1"].filter {
                $0.is("instance", lower) && $0.is("sentence_kind", "LIFE") == afterLife
                    && (afterLife || $0.is("outcome", "CONV"))
            }
            let reviewed = Set(below.map { $0.caseNumber + " " + ($0.person ?? "") })
            return count.now("CT-1").filter {
                $0.is("instance", instance) && reviewed.contains($0.caseNumber + " " + ($0.person ?? ""))
            }
        }
        add("\(form).01") { $0.persons(acts($0, afterLife: true)) }
        for sentence in ["LIFE", "PRISON"] {
            add("\(form).01.\(sentence)") {
                $0.persons(acts($0, afterLife: true).filter { $0.is("sentence_kind", sentence) })
            }
        }
        for outcome in ["ACQ", "TERM"] {
            add("\(form).01.\(outcome)") {
                $0.persons(acts($0, afterLife: true).filter { $0.is("outcome", outcome) })
            }
        }
        add("\(form).02") { $0.persons(acts($0, afterLife: false).filter { $0.is("sentence_kind", "LIFE") }) }
    }

    // MARK: Acts in force

    private mutating func addActsInForce() {
        add("F10.01") { $0.persons($0.actsInForce()) }
        add("F10.02.CONV") { $0.persons($0.convicted()) }
        add("F10.02.ACQ") { $0.persons($0.actsInForce().filter { $0.is("outcome", "ACQ") }) }
        let severities = ["MISD", "MINOR", "MEDIUM", "GRAVE", "ESPGRAVE"]
        for (rank, severity) in severities.enumerated() {
            add("F10.03.\(severity)") { count in
                var gravest: [String: Int] = [:]
                for offence in count["CR-1"] {
                    let own = severities.firstIndex(of: offence.text("severity") ?? "") ?? 0
                    for number in offence.cases { gravest[number] = max(gravest[number] ?? 0, own) }
                }
                return count.persons(count.convicted().filter { gravest[$0.caseNumber] == rank })
            }
        }
        add("F10.06.COND") { $0.persons($0.convicted().filter { $0.isTrue("conditional") }) }
        add("F10.06.RIGHT") { $0.persons($0.convicted().filter { $0.has("deprivation.kind") }) }
        add("F10.06.CONF") { $0.persons($0.convicted().filter { $0.isTrue("confiscation") }) }
        add("F10.07") { $0.tenge($0.convicted().filter { $0.is("sentence_kind", "FINE") }, "sentence_fine") }
    }

    private mutating func addSentences() {
        for sentence in ["LIFE", "PRISON", "RESTRICTION", "ARREST", "CORRECTIVE", "COMMUNITY", "FINE"] {
            add("F10.04.\(sentence)") { $0.persons($0.convicted().filter { $0.is("sentence_kind", sentence) }) }
        }
        let terms = [("Y1", 1...12), ("Y3", 13...36), ("Y5", 37...60), ("Y10", 61...120), ("MORE", 121...1200)]
        for (code, months) in terms {
            add("F10.05.\(code)") { count in
                count.persons(
                    count.convicted().filter {
                        $0.is("sentence_kind", "PRISON") && months.contains($0.number("sentence_months") ?? 0)
                    })
            }
        }
    }

    private mutating func addConvictedPersons() {
        add("F11.01") { $0.persons($0.convicted()) }
        add("F11.01.F") { $0.persons($0.convicted().filter { $0.is("person.sex", "F") }) }
        let ages = [
            ("14", 0...17), ("18", 18...20), ("21", 21...29), ("30", 30...39), ("40", 40...49), ("50", 50...59),
            ("60", 60...130),
        ]
        for (code, span) in ages { add("F11.02.\(code)") { $0.persons($0.convicted(aged: span)) } }
        add("F11.02.NONE") { $0.persons($0.convicted().filter { $0.age(on: "event_date") == nil }) }
        add("F11.03") { $0.persons($0.convicted().filter(\.isForeign)) }
        add("F11.04.NOWORK") { $0.persons($0.convicted().filter { $0.is("person.occupation", "NONE") }) }
        add("F11.04.CIVIL") { $0.persons($0.convicted().filter { $0.is("person.occupation", "CIVIL") }) }
        add("F11.05") { count in
            let known = count.convictedBefore()
            return count.persons(count.convicted().filter { known.contains($0.person ?? "") })
        }
        for mark in ["GROUP", "ALCO"] {
            add("F11.06.\(mark)") { $0.persons($0.convicted().filter { $0.list("marks").contains(mark) }) }
        }
    }

    private mutating func addConvictedMinors() {
        func minors(_ count: Recount) -> [PlainCard] { count.convicted(aged: 0...17) }
        func tried(_ count: Recount) -> [PlainCard] {
            count.actsInForce().filter { $0.age(on: "event_date").map { $0 < 18 } ?? false }
        }
        add("F12.01") { $0.persons(minors($0)) }
        add("F12.01.F") { $0.persons(minors($0).filter { $0.is("person.sex", "F") }) }
        add("F12.02.14") { $0.persons($0.convicted(aged: 0...15)) }
        add("F12.02.16") { $0.persons($0.convicted(aged: 16...17)) }
        add("F12.03") { count in
            let grave = Set(count["CR-1"].filter { $0.is("severity", "GRAVE", "ESPGRAVE") }.flatMap(\.cases))
            return count.persons(minors(count).filter { grave.contains($0.caseNumber) })
        }
        for mark in ["GROUP", "ALCO"] {
            add("F12.04.\(mark)") { $0.persons(minors($0).filter { $0.list("marks").contains(mark) }) }
        }
        add("F12.04.NOWORK") { $0.persons(minors($0).filter { $0.is("person.occupation", "NONE") }) }
        add("F12.04.BEFORE") { count in
            let known = count.convictedBefore()
            return count.persons(minors(count).filter { known.contains($0.person ?? "") })
        }
        add("F12.05.PRISON") {
            $0.persons(minors($0).filter { $0.is("sentence_kind", "PRISON") && !$0.isTrue("conditional") })
        }
        add("F12.05.COND") { $0.persons(minors($0).filter { $0.isTrue("conditional") }) }
        for sentence in ["RESTRICTION", "COMMUNITY", "FINE"] {
            add("F12.05.\(sentence)") { $0.persons(minors($0).filter { $0.is("sentence_kind", sentence) }) }
        }
        add("F12.06.EDU") { $0.persons(tried($0).filter { $0.is("compulsory_measures", "EDU") }) }
        add("F12.06.TERM") { $0.persons(tried($0).filter { $0.is("outcome", "TERM") }) }
        add("F12.06.ACQ") { $0.persons(tried($0).filter { $0.is("outcome", "ACQ") }) }
    }
}

extension Recount {
    /// Returns acts of the first instance and of appeal that are final, because no appeal on the person followed in the
    /// case.
    private func finalActs(_ cards: [PlainCard]) -> [PlainCard] {
        var appealed: [String: Int] = [:]
        for card in self["CT-1"] where card.is("instance", "APPEAL") {
            let key = card.caseNumber + " " + (card.person ?? "")
            appealed[key] = max(appealed[key] ?? 0, card.day("court.act_date") ?? 0)
        }
        return cards.filter { card in
            let latest = appealed[card.caseNumber + " " + (card.person ?? "")] ?? 0
            return card.is("instance", "FIRST", "APPEAL") && latest <= card.day("court.act_date") ?? 0
        }
    }

    func actsInForce() -> [PlainCard] { finalActs(own("CT-1")).filter { isNow($0.day("court.in_force")) } }

    /// Returns convictions that came into force in the period.
    func convicted() -> [PlainCard] { actsInForce().filter { $0.is("outcome", "CONV") } }

    fileprivate func convicted(aged ages: ClosedRange<Int>) -> [PlainCard] {
        convicted().filter { $0.age(on: "event_date").map(ages.contains) ?? false }
    }

    /// Returns persons with a conviction in force before the period.
    fileprivate func convictedBefore() -> Set<String> {
        Set(
            finalActs(self["CT-1"]).filter { $0.is("outcome", "CONV") && $0.day("court.in_force") ?? first < first }
                .compactMap(\.person))
    }
}

extension PlainCard {
    fileprivate enum Punishment { case prison, milder }

    fileprivate func isConviction(to punishment: Punishment) -> Bool {
        let isPrison = `is`("sentence_kind", "PRISON", "LIFE")
        return `is`("outcome", "CONV") && has("sentence_kind") && isPrison == (punishment == .prison)
    }
}
