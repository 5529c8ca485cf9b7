/// Forms 2, 7, 7-K, 4, 1-AD, DTP-1, 1-ET, 1-P of searches and 1-P of inspections.
extension Recounts {
    mutating func addOthers() {
        addCivilCases("F2", "FIRST")
        addCivilCases("F7", "APPEAL")
        addCivilCases("F7K", "CASSATION")
        addCivilTerms()
        addReversals("F7", "APPEAL", after: "FIRST")
        addReversals("F7K", "CASSATION", after: "APPEAL")
        addEnforcements()
        addAdministrativeCases()
        addAccidents()
        addTerrorism()
        addSearches()
        addInspections()
    }

    private static func civil(_ count: Recount, _ instance: String) -> [PlainCard] {
        count.own("CV-2").filter { $0.is("instance", instance) && count.isNow($0.day("decided")) }
    }

    private mutating func addCivilCases(_ form: String, _ instance: String) {
        add("\(form).01") { Self.civil($0, instance).count { !$0.is("outcome", "RETURN") } }
        for outcome in ["SAT", "PART", "DENY", "TERM", "LEFT", "RETURN"] {
            add("\(form).02.\(outcome)") { Self.civil($0, instance).count { $0.is("outcome", outcome) } }
        }
        add("\(form).04.LATE") { Self.civil($0, instance).count { $0.has("term_kept") && !$0.isTrue("term_kept") } }
        add("\(form).04.SHARE") { count in
            count.share(Self.civil(count, instance).filter { $0.has("term_kept") }) { $0.isTrue("term_kept") }
        }
    }

    private mutating func addCivilTerms() {
        add("F2.03") { Self.civil($0, "FIRST").count { $0.is("outcome", "SAT", "PART", "DENY") } }
        add("F2.03.SHARE") { count in
            count.share(Self.civil(count, "FIRST").filter { $0.is("outcome", "SAT", "PART", "DENY") }) {
                !$0.is("outcome", "DENY")
            }
        }
        for (code, days) in [("D60", 0...60), ("D180", 61...180), ("MORE", 181...100_000)] {
            add("F2.05.\(code)") {
                Self.civil($0, "FIRST").count { card in
                    guard let accepted = card.day("accepted"), let decided = card.day("decided"),
                        !card.is("outcome", "RETURN")
                    else { return false }
                    return days.contains(decided - accepted)
                }
            }
        }
        for capacity in ["INCAP", "LIMITED", "RESTORED"] {
            add("F2.06.\(capacity)") { count in
                count.persons(
                    count.own("CV-1").filter {
                        $0.is("capacity", capacity) && count.isNow($0.day("court.in_force"))
                    })
            }
        }
    }

    private mutating func addReversals(_ form: String, _ instance: String, after lower: String) {
        let turns = [("UP", ["DENY"], ["SAT", "PART"]), ("DOWN", ["SAT", "PART"], ["DENY"])]
        for (code, before, after) in turns {
            add("\(form).03.\(code)") { count in
                let cases = count.numbers("CV-2") {
                    $0.is("instance", lower) && before.contains($0.text("outcome") ?? "")
                }
                return Self.civil(count, instance).count {
                    cases.contains($0.text("previous_case_no") ?? $0.caseNumber)
                        && after.contains($0.text("outcome") ?? "")
                }
            }
        }
    }

    private mutating func addEnforcements() {
        func ended(_ count: Recount, by day: Int) -> Set<String> {
            Set(count["ED-2"].filter { $0.day <= day }.compactMap { $0.text("enforcement_ref") })
        }
        func open(_ count: Recount, on day: Int) -> [PlainCard] {
            let ended = ended(count, by: day)
            return count.own("ED-1").filter { $0.day <= day && !ended.contains($0.name) }
        }
        func closed(_ count: Recount) -> [PlainCard] {
            let now = ended(count, by: count.last)
            let before = ended(count, by: count.first - 1)
            return count.own("ED-1").filter { card in
                card.day <= count.last && now.contains(card.name)
                    && !(card.day < count.first && before.contains(card.name))
            }
        }
        add("F4.01.START") { open($0, on: $0.first - 1).count }
        add("F4.01.TAKEN") { $0.now("ED-1").count }
        add("F4.01.ENDED") { closed($0).count }
        add("F4.01.END") { open($0, on: $0.last).count }
        add("F4.02.START") { $0.tenge(open($0, on: $0.first - 1), "debt") }
        add("F4.02.TAKEN") { $0.tenge($0.now("ED-1"), "debt") }
        add("F4.02.ENDED") { $0.tenge(closed($0), "debt") }
        add("F4.02.END") { $0.tenge(open($0, on: $0.last), "debt") }
        for ground in ["PAID", "RETURNED", "ENDED"] {
            add("F4.03.\(ground)") { $0.now("ED-2").count { $0.is("end_ground", ground) } }
        }
        add("F4.03.SHARE") { $0.share($0.now("ED-2")) { $0.is("end_ground", "PAID") } }
        add("F4.04") { $0.tenge($0.now("ED-2"), "recovered") }
        add("F4.05") { $0.now("ED-2").count { $0.isTrue("duty_done") } }
        add("F4.06.TRAVEL") { open($0, on: $0.last).count { $0.list("restrictions").contains("TRAVEL") } }
        add("F4.06.FINE") { open($0, on: $0.last).count { $0.is("document_kind", "ADM") } }
    }

    private mutating func addAdministrativeCases() {
        add("1AD.01") { $0.now("AD-1").count }
        add("1AD.02.P") { $0.persons($0.now("AD-1").filter { !$0.is("outcome", "NONE") }) }
        add("1AD.02.E") { Set($0.now("AD-1").filter { !$0.is("outcome", "NONE") }.compactMap(\.entity)).count }
        add("1AD.03.SUM") { $0.tenge($0.now("AD-1").filter { $0.is("outcome", "FINE") }, "fine") }
        add("1AD.03.UNPAID") { count in
            let unpaid = Set(
                count["AD-2"].filter { card in
                    card.is("state", "UNPAID") || card.day("paid").map { $0 > card.day("due") ?? .max } ?? false
                }.compactMap { $0.text("decision_ref") })
            return count.share(
                count.own("AD-1").filter { $0.is("outcome", "FINE") && count.isNow($0.day("paid_voluntarily_until")) }
            ) { unpaid.contains($0.name) }
        }
    }

    private mutating func addAccidents() {
        func victims(_ count: Recount) -> [PlainCard] {
            let excluded = Set(count["RA-1"].filter { $0.has("exclusion") }.map(\.name))
            return count.now("RA-2").filter {
                !excluded.contains($0.text("accident_ref") ?? "") && !$0.is("treatment", "BRIEF")
            }
        }
        func isKilled(_ card: PlainCard) -> Bool {
            card.is("injury", "DEAD-0", "DEAD-30") && (card.day("died_at") ?? 0) - (card.day("event_date") ?? 0) <= 30
        }
        add("DTP.01") { count in
            let cards = Dictionary(grouping: count["RA-2"]) { $0.text("accident_ref") ?? "" }
            return count.now("RA-1").count { accident in
                !accident.has("exclusion") && cards[accident.name]?.allSatisfy { $0.is("treatment", "BRIEF") } != true
            }
        }
        add("DTP.02.DEAD") { victims($0).count(where: isKilled) }
        add("DTP.02.INJURED") { victims($0).count { !isKilled($0) } }
    }

    private mutating func addTerrorism() {
        func isMeant(_ card: PlainCard) -> Bool { !Set(card.list("marks")).isDisjoint(with: ["TERR", "EXTR"]) }
        for mark in ["TERR", "EXTR"] {
            add("ET.01.\(mark)") { $0.begun.count { $0.list("marks").contains(mark) } }
        }
        add("ET.02") { count in
            func isAccused(_ card: PlainCard) -> Bool { isMeant(card) && !card.is("status", "VICT", "ACQ", "TERM") }
            let accused = count.now("CR-2").filter(isAccused)
            let known = Set(count["CR-2"].filter { isAccused($0) && count.isNow($0.day) }.compactMap(\.person))
            let fined = count.now("AD-1").filter {
                isMeant($0) && !$0.is("outcome", "NONE") && !known.contains($0.person ?? "")
            }
            return count.persons(accused) + count.persons(fined)
        }
        add("ET.03") { count in count.own("CO-1").count { count.isNow($0.day("court.in_force")) } }
    }

    private mutating func addSearches() {
        let debts = ["DEBT", "STATE", "ALIM", "HARM"]
        addWanted("3") { !debts.contains($0.text("wanted_ground") ?? "") }
        addWanted("15") { debts.contains($0.text("wanted_ground") ?? "") }
        addMissing("4", "MISS")
        addMissing("16-2", "LOST")
        // A corpse that was buried unknown is still unknown.
        addSearch("5", "UC-1", "UC-2", endedBy: { $0.is("outcome", "IDENT") }) { _ in true }
        addSearch("16-3", "UP-1", "UP-2") { _ in true }
        add("SR.02") { count in
            [("WN-1", "WN-2"), ("MS-1", "MS-2")].reduce(0) { sum, kinds in
                let found = count.now(kinds.1).filter { $0.is("outcome", "FOUND-A", "FOUND-D", "DETAINED", "SELF") }
                let searches = Set(found.compactMap { $0.text("start_ref") })
                return sum + count.persons(count[kinds.0].filter { searches.contains($0.name) })
            }
        }
        add("SR.03") { $0.now("UC-2").count { $0.is("outcome", "IDENT") } + $0.now("UP-2").count }
    }

    private mutating func addSearch(
        _ account: String, _ start: String, _ end: String,
        endedBy isEnd: @escaping (PlainCard) -> Bool = { _ in true }, _ isMeant: @escaping (PlainCard) -> Bool
    ) {
        addMovement("SR.01.\(account)") { count, day in
            (
                Set(count.own(start).filter { isMeant($0) && $0.day <= day }.map(\.name)),
                Set(count[end].filter { isEnd($0) && $0.day <= day }.compactMap { $0.text("start_ref") })
            )
        }
    }

    /// A person counts once, and is wanted until the last search has ended.
    private mutating func addWanted(_ account: String, _ isMeant: @escaping (PlainCard) -> Bool) {
        addMovement("SR.01.\(account)") { count, day in
            let ended = Set(count["WN-2"].filter { $0.day <= day }.compactMap { $0.text("start_ref") })
            let searches = count.own("WN-1").filter { isMeant($0) && $0.day <= day }
            let persons = Set(searches.compactMap(\.person))
            return (persons, persons.subtracting(searches.filter { !ended.contains($0.name) }.compactMap(\.person)))
        }
    }

    /// A missing person counts once, whoever searches. If one office finds the person, all searches that began before
    /// have ended.
    private mutating func addMissing(_ account: String, _ kind: String) {
        let found = ["FOUND-A", "FOUND-D", "DETAINED", "SELF", "IDENT"]
        addMovement("SR.01.\(account)") { count, day in
            let ends = Dictionary(grouping: count["MS-2"].filter { $0.day <= day }) { $0.text("start_ref") ?? "" }
            let all = Dictionary(grouping: count["MS-1"]) { $0.person }
            func isOpen(_ search: PlainCard) -> Bool {
                guard ends[search.name] == nil else { return false }
                return !(all[search.person] ?? []).flatMap { ends[$0.name] ?? [] }.contains { end in
                    found.contains(end.text("outcome") ?? "")
                        && end.day("date") ?? 0 > search.day("last_seen_at") ?? .max
                }
            }
            let searches = count.own("MS-1").filter { $0.is("missing_kind", kind) && $0.day <= day }
            let persons = Set(searches.compactMap(\.person))
            return (persons, persons.subtracting(searches.filter(isOpen).compactMap(\.person)))
        }
    }

    private mutating func addInspections() {
        add("IP.01.REG") { $0.now("IN-1").count { $0.is("registration_decision", "REG") } }
        add("IP.01.REFUSED") { $0.now("IN-1").count { $0.is("registration_decision", "REFUSED") } }
        add("IP.02.ALL") { $0.now("IN-3").count }
        add("IP.02.FOUND") { $0.now("IN-3").count { $0.has("violations") } }
        add("IP.02.SHARE") { $0.share($0.now("IN-3")) { $0.has("violations") } }
        add("IP.03") {
            $0.now("IN-3").count { ($0.day("delivered_on") ?? 0) > $0.day("extended_to") ?? $0.day("term.to") ?? 0 }
        }
    }
}
