/// Forms 1-M, 1-E, 1-N, CIS-1, CIS-3 and 3-K.
extension Recounts {
    mutating func addInvestigation() {
        addOffences()
        addCaseMovement("1E.01") { _ in true }
        addCaseMovement("3K.03") { $0.list("marks").contains("CORR") }
        addDecisions()
        addPersonsInCourt()
        addNarcotics()
        addForeigners()
        addCorruption()
    }

    private mutating func addOffences() {
        add("1M.01") { $0.registered.count }
        add("1M.02") { $0.registered.count { !$0.is("severity", "MISD") } }
        add("1M.03") { $0.offences(reaching: "COURT").count }
        add("CIS1.01") { $0.registered.count }
        add("CIS1.01.CRIME") { $0.registered.count { !$0.is("severity", "MISD") } }
        add("CIS1.01.GRAVE") { $0.registered.count { $0.is("severity", "GRAVE", "ESPGRAVE") } }
        for mark in ["MINOR", "GROUP", "ALCO"] {
            add("CIS1.01.\(mark)") { $0.registered.count { $0.list("marks").contains(mark) } }
        }
        add("CIS1.01.FIREARM") { $0.registered.count { $0.is("means", "FIREARM") } }
        add("CIS1.01.DRUG") { $0.registered.count(where: \.isOfNarcotics) }
        add("CIS1.02") { $0.registered.reduce(0) { $0 + ($1.number("victims_count") ?? 0) } }
        add("CIS1.03") { $0.tenge($0.registered, "damage") }
        add("CIS1.04.COURT") { $0.offences(reaching: "COURT").count }
        add("CIS1.04.TERM-N") { $0.offences(reaching: "TERM-N").count }
        add("CIS1.04.UNK") { $0.offences(reaching: "SUSP", by: "SUSP-UNK").count }
        add("1E.06") { $0.tenge($0.offences(reaching: "COURT"), "damage") }
        add("1E.07") { $0.offences(reaching: "SUSP", by: "SUSP-UNK").count }
        add("1E.08") { count in
            let sent = Set(count.offences.filter { $0.decision?.is("decision", "COURT") == true }.map(\.card.name))
            return count.share(count.registered) { sent.contains($0.name) }
        }
        add("1M.01.GROSS") { $0.entered.count }
        add("1M.01.REMOVED") { $0.entered.count(where: \.isRemoved) }
        add("1M.04") { $0.inProceedings.count }
        add("1M.05") { $0.offences(reaching: "TERM-N").count }
        add("1M.06") { $0.offences(reaching: "SUSP").count }
    }

    /// Adds the movement of cases under investigation. The state on a day follows from the last card that ended or
    /// reopened the case.
    private mutating func addCaseMovement(_ code: String, _ isMeant: @escaping (PlainCard) -> Bool) {
        addMovement(code) { count, day in
            let opened = count.own("CR-1").filter { isMeant($0) && $0.day <= day }.map(\.caseNumber)
            return (Set(opened), count.endedCases(on: day))
        }
    }

    private mutating func addDecisions() {
        for decision in ["COURT", "TERM-R", "TERM-N", "SUSP-UNK", "SUSP-WANT", "SUSP", "RESUME", "TRANS"] {
            add("1E.02.\(decision)") {
                $0.cases($0.now("CR-3").filter { $0.is("decision", decision) && $0.isOfWholeCase })
            }
        }
        for (code, days) in [("D30", 0...30), ("D60", 31...60), ("D180", 61...180), ("MORE", 181...100_000)] {
            add("1E.03.\(code)") { count in
                count.cases(
                    count.now("CR-3").filter { card in
                        guard card.is("decision", "COURT", "TERM-R", "TERM-N"), card.isOfWholeCase,
                            let decided = card.day("decision_date"),
                            let registered = card.day("registered_on")
                        else { return false }
                        return days.contains(decided - registered)
                    })
            }
        }
        add("1E.09") { $0.cases($0.now("CR-4")) }
    }

    private mutating func addPersonsInCourt() {
        for code in ["1E.04", "CIS1.05"] {
            add(code) { $0.persons($0.accused(inCasesWith: "COURT")) }
            add(code + ".MINOR") { $0.persons($0.accused(inCasesWith: "COURT").filter(\.isMinor)) }
        }
        add("1E.04.CUSTODY") {
            $0.persons($0.accused(inCasesWith: "COURT").filter { $0.is("measure_of_restraint", "CUSTODY") })
        }
        add("1E.05") { $0.persons($0.accused(inCasesWith: "TERM-R")) }
        add("CIS1.05.F") { $0.persons($0.accused(inCasesWith: "COURT").filter { $0.is("person.sex", "F") }) }
        add("CIS1.05.REPEAT") { $0.persons($0.accused(inCasesWith: "COURT").filter { $0.isTrue("repeat") }) }
        add("CIS1.05.NOWORK") {
            $0.persons($0.accused(inCasesWith: "COURT").filter { $0.is("person.occupation", "NONE") })
        }
    }

    private mutating func addNarcotics() {
        add("1N.01") { $0.begun.count(where: \.isOfNarcotics) }
        add("1N.01.GRAVE") { $0.begun.count { $0.isOfNarcotics && $0.is("severity", "GRAVE", "ESPGRAVE") } }
        add("1N.01.GROUP") { $0.begun.count { $0.isOfNarcotics && $0.list("marks").contains("GROUP") } }
        add("1N.01.NET") { $0.begun.count { $0.isOfNarcotics && $0.is("means", "INTERNET") } }
        add("1N.02.COURT") { $0.offences(reaching: "COURT").count(where: \.isOfNarcotics) }
        add("1N.02.UNK") { $0.offences(reaching: "SUSP", by: "SUSP-UNK").count(where: \.isOfNarcotics) }
        add("1N.03") { $0.persons($0.accused(inCasesWith: "COURT").filter(\.isOfNarcotics)) }
        add("1N.03.MINOR") {
            $0.persons($0.accused(inCasesWith: "COURT").filter { $0.isOfNarcotics && $0.isMinor })
        }
        add("1N.04") { $0.persons($0.convicted().filter(\.isOfNarcotics)) }
        add("1N.04.PRISON") {
            $0.persons(
                $0.convicted().filter {
                    $0.isOfNarcotics && $0.is("sentence_kind", "PRISON", "LIFE") && !$0.isTrue("conditional")
                })
        }
        add("1N.04.CONF") { $0.persons($0.convicted().filter { $0.isOfNarcotics && $0.isTrue("confiscation") }) }
        add("1N.05.CASES") { $0.now("AD-1").count { $0.list("marks").contains("DRUG") } }
        add("1N.05.PERSONS") {
            $0.persons($0.now("AD-1").filter { $0.list("marks").contains("DRUG") && !$0.is("outcome", "NONE") })
        }
        add("1N.05.FINES") {
            $0.tenge($0.now("AD-1").filter { $0.list("marks").contains("DRUG") && $0.is("outcome", "FINE") }, "fine")
        }
    }

    private mutating func addForeigners() {
        func offences(_ count: Recount, with isMeant: (PlainCard) -> Bool) -> Int {
            let cases = count.numbers("CR-2") { isMeant($0) && $0.day <= count.last }
            return count.registered.count { cases.contains($0.caseNumber) }
        }
        add("CIS3.01") { offences($0) { $0.isForeign && !$0.is("status", "VICT") } }
        add("CIS3.01.CIS") { offences($0) { $0.isOfOtherCIS && !$0.is("status", "VICT") } }
        add("CIS3.02") { $0.persons($0.accused(inCasesWith: "COURT").filter(\.isForeign)) }
        add("CIS3.02.CIS") { $0.persons($0.accused(inCasesWith: "COURT").filter(\.isOfOtherCIS)) }
        add("CIS3.02.NONE") {
            $0.persons($0.accused(inCasesWith: "COURT").filter { $0.is("person.citizenship", "STATELESS") })
        }
        add("CIS3.02.OTHER") {
            $0.persons(
                $0.accused(inCasesWith: "COURT").filter {
                    $0.isForeign && !$0.isOfOtherCIS && !$0.is("person.citizenship", "STATELESS")
                })
        }
        add("CIS3.03") { offences($0) { $0.isForeign && $0.is("status", "VICT") } }
        add("CIS3.04") { $0.persons($0.victims.filter(\.isForeign)) }
        add("CIS3.04.CIS") { $0.persons($0.victims.filter(\.isOfOtherCIS)) }
        add("CIS3.05") { $0.persons($0.convicted().filter(\.isForeign)) }
        add("CIS3.05.CIS") { $0.persons($0.convicted().filter(\.isOfOtherCIS)) }
        add("CIS3.06") { $0.persons($0.now("FC-1").filter { PlainCard.otherCIS.contains($0.text("state") ?? "") }) }
    }

    private mutating func addCorruption() {
        func isCorrupt(_ card: PlainCard) -> Bool { card.list("marks").contains("CORR") }
        add("3K.01") { $0.registered.count { isCorrupt($0) && !$0.is("severity", "MISD") } }
        // No generated card is corrected, so a person is accused on the day of the card.
        func accused(_ count: Recount) -> [PlainCard] {
            let known = Set(
                count["CR-2"].filter { isCorrupt($0) && $0.is("status", "ACCU", "DEF", "CONV") && $0.day < count.first }
                    .compactMap(\.person))
            return count.now("CR-2").filter {
                isCorrupt($0) && $0.is("status", "ACCU", "DEF", "CONV") && !known.contains($0.person ?? "")
            }
        }
        add("3K.02") { $0.persons(accused($0)) }
        add("3K.02.OFF") { $0.persons(accused($0).filter { $0.has("position_body") }) }
        add("3K.03.CONV") { $0.persons($0.convicted().filter(isCorrupt)) }
        for (code, decisions) in [("COURT", ["COURT"]), ("TERM", ["TERM-R", "TERM-N"])] {
            add("3K.03.\(code)") { count in
                let decided = count.numbers("CR-3") {
                    decisions.contains($0.text("decision") ?? "") && count.isNow($0.day) && $0.isOfWholeCase
                }
                return count.cases(count.own("CR-1").filter { isCorrupt($0) && decided.contains($0.caseNumber) })
            }
        }
        add("3K.04") {
            $0.persons($0.now("AD-1").filter { isCorrupt($0) && !$0.is("outcome", "NONE") && $0.person != nil })
        }
    }
}

extension Recount {
    /// Cards of victims in the period, unless all offences of their case are removed.
    fileprivate var victims: [PlainCard] {
        let removed = Set(offences.filter(\.isRemoved).map(\.card.caseNumber))
            .subtracting(offences.filter { !$0.isRemoved }.map(\.card.caseNumber))
        return now("CR-2").filter { $0.is("status", "VICT") && !removed.contains($0.caseNumber) }
    }

    /// Returns the cases whose investigation has ended by a day.
    fileprivate func endedCases(on day: Int) -> Set<String> {
        var ended: [String: Int] = [:]
        var reopened: [String: Int] = [:]
        for card in self["CR-3"] where card.day <= day && card.isOfWholeCase {
            let decided = card.day("decision_date") ?? card.day
            if card.is("decision", "COURT", "TERM-R", "TERM-N", "JOIN") {
                ended[card.caseNumber] = max(ended[card.caseNumber] ?? 0, decided)
            } else if card.is("decision", "RESUME") {
                reopened[card.caseNumber] = max(reopened[card.caseNumber] ?? 0, decided)
            }
        }
        for card in self["CT-1"] where card.day <= day && card.is("instance", "FIRST") && card.is("outcome", "RETURN") {
            reopened[card.caseNumber] = max(reopened[card.caseNumber] ?? 0, card.day("court.act_date") ?? 0)
        }
        return Set(ended.filter { $0.value >= reopened[$0.key] ?? 0 }.keys)
    }

    /// Returns cards of persons, except victims, in such cases.
    fileprivate func accused(inCasesWith decision: String) -> [PlainCard] {
        let decided = numbers("CR-3") { $0.is("decision", decision) && isNow($0.day) && $0.isOfWholeCase }
        let cases = decided.union(numbers("CR-1") { $0.text("joined_case_no").map(decided.contains) ?? false })
        return own("CR-2").filter { cases.contains($0.caseNumber) && !$0.is("status", "VICT") }
    }
}

extension PlainCard {
    static let otherCIS = ["AM", "AZ", "BY", "KG", "MD", "RU", "TJ", "TM", "UZ"]

    /// Article 297 is the only article in the catalogue that concerns narcotics.
    fileprivate var isOfNarcotics: Bool {
        let articles = ["296", "297", "297-1", "298", "299", "299-1", "300", "301", "302", "303"].map { "CC-" + $0 }
        return list("marks").contains("DRUG") || list("articles").contains(where: articles.contains)
    }
    var isOfWholeCase: Bool { !isTrue("persons_only") }
    fileprivate var isMinor: Bool { age(on: "event_date").map { $0 < 18 } ?? false }
    var isForeign: Bool { text("person.citizenship").map { $0 != "KZ" && $0 != "UNKNOWN" && $0 != "unknown" } ?? false }
    fileprivate var isOfOtherCIS: Bool { Self.otherCIS.contains(text("person.citizenship") ?? "") }
}
