import Accounts
import CentreState
import Contract
import Dispatch
import Law
import Records
import Storage
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Checks of persons at real nodes: what the first line says when somebody is stopped.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct WantedStoryTests {
    private static let iin = "850707100017"
    private static let otherIIN = "850707100027"
    private static let citizen = Described(iin: iin, father: "Серікұлы")

    /// Returns birth dates of which none looks like a typing error of another.
    private static func birth(_ place: Int) -> String { "\(1970 + place)-0\(1 + place % 9)-\(13 + place)" }

    @Test func theRobberWithNineFinesIsWantedInTheFirstLine() async throws {
        let post = try await Checkpoint()
        let robbery = JSONValue.array([.members(["code": .string("CC-192"), "part": .string("1")])])
        for _ in 0..<9 { try await post.add("AD-1", Self.citizen) }
        try await post.add("CT-1", Self.citizen, ["case_no": .string("263900031000099")])
        try await post.add("CR-2", Self.citizen, ["case_no": Checkpoint.caseNumber, "articles": robbery])
        try await post.add("WN-1", Self.citizen)
        let answer = try await post.find(iin: Self.iin)
        let number = try #require(answer.wanted?.searches.first?.entry.number)
        #expect(
            answer.wanted?.text == "WANTED: DETAIN · since 10.03.2026 · armed or violent robbery (CC-192) · call: "
                + "Kostanay police · \(number) · Ахметов Ерлан Серікұлы, born 07.07.1985 · the card states this IIN")
        guard case .object(let members) = answer.json else { throw BadPeerTests.Centre.Wrong() }
        #expect(members.first?.name == "wanted" && number.hasPrefix("3/"))
        let search = try #require(try await post.entry(number).search)
        #expect(search.birth == "1985-07-07" && search.articles == ["CC-192"])
        #expect(search.caseNumber.map(JSONValue.string) == Checkpoint.caseNumber)
        try await post.nodes.close()
    }

    @Test func theInitiatorLearnsThatAWantedPersonAskedForACertificate() async throws {
        let post = try await Checkpoint()
        let (service, officer) = (post.nodes.service, Caller(officer: "officer:a"))
        let notice = try await post.add("WN-1", Self.citizen)
        // In a case with two wanted persons, an end card would have to name its person (R360).
        let other = Described(iin: Self.otherIIN, surname: "Омаров", name: "Нұрлан")
        try await post.add("WN-1", other, ["case_no": .string("263900031000099")])
        let search = try #require(try await post.find(iin: Self.iin).wanted?.searches.first?.entry.number)
        func certify(at territory: String) async throws {
            let request = CertificateRequest(
                iin: Self.iin, subject: nil, surname: "Ахметов", name: "Ерлан", birth: "1985-07-07",
                basis: "request 1", purpose: "answer", language: "en")
            let caller = Caller(officer: "officer:a", territory: territory)
            _ = try await service.ask(ServiceCall(.certifyPerson, body: request.bytes, caller: caller))
        }
        func listed(_ reach: Caller.Reach = .nation) async throws -> [ApplicantListAnswer.Line] {
            let caller = Caller(officer: "officer:b", reach: reach)
            return try ApplicantListAnswer(json: await service.ask(ServiceCall(.listApplicants, caller: caller)))
                .applicants
        }
        func box(of sender: Substring) async throws -> [ApplicantListAnswer.Line] {
            let program = Caller(officer: "officer:police", sender: String(sender))
            return try BoxAnswer(json: await service.ask(ServiceCall(.openBox, caller: program))).applicants
        }
        #expect(try await listed() == [], "a check at a post is no request")
        for territory in ["KZ-75", "KZ-75", "KZ-10"] { try await certify(at: territory) }
        let lines = try await listed()
        #expect(lines.map(\.territory) == ["KZ-10", "KZ-75"], "an office reports once a day")
        #expect(lines.allSatisfy { $0.search == search && $0.isCertain && notice.hasSuffix("/" + $0.docId) })
        #expect(try await [listed(.territory("KZ-39")), listed(.territory("KZ-75"))] == [lines, []])
        #expect(try await [box(of: notice.prefix { $0 != "/" }), box(of: "COURT-KZ-39")] == [lines, []])
        let desk = try DeskAnswer(json: await service.ask(ServiceCall(.showDesk, caller: officer)))
        #expect(desk.lines.first { $0.work == DeskAnswer.Work.wantedApplicants.rawValue }?.count == 2)

        func reports() throws -> [CentreAuditLog.Row] {
            try service.recordQueries.store.journal.rows(action: AccessEntry.wantedApplicant, limit: 9)
        }
        #expect(try reports().allSatisfy { !AuditLogEntry($0).isLook }, "sheets and notices show only audited reads")
        let ending: [String: JSONValue] = [
            "start_ref": .string(notice), "region": .string("KZ-39"), "settlement": .integer(1_519_928),
            "sender_subject": .string("POL-KZ-39"),
        ]
        try await post.add("WN-2", nil, ending)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .noOpenSearch)
        #expect(try await listed() == [])
        try await post.block(Self.iin)
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        _ = try await service.personalData.matters.go(
            on: .destroy, PersonalChangeRequest(verb: "destroy", matter: 1, act: act), officer)
        try await post.nodes.centre.until("the reports name no search") {
            try reports().map { AccessNote.text(AccessNote.terms, in: $0.opened) } == ["", ""]
        }
        try await post.nodes.close()
    }

    @Test func theOfficialCardWarnsOfArmsUntilItsSearchEnds() async throws {
        let post = try await Checkpoint()
        let restraint = JSONValue.members(["measure": .string("CUSTODY"), "court": .string("City court")])
        let notice = try await post.add(
            "WN-1", Self.citizen,
            ["measure": .null, "armed": .bool(true), "restraint": restraint, "contact_phone": .string("102")])
        var request = RecordSearchRequest()
        request.iin = Self.iin
        func warnsOffline() async throws -> Bool {
            let call = ServiceCall(.searchRecords, body: request.bytes, caller: Caller(officer: "officer:a"))
            let found = try RecordListAnswer(json: await post.nodes.node.ask(call))
            return LocalWords.headline(of: found, in: .en).contains("ARMED")
        }
        let wanted = try #require(try await post.find(iin: Self.iin).wanted)
        let (text, entry) = (try #require(wanted.text), wanted.searches[0].entry)
        #expect(text.hasPrefix("WANTED: DETAIN · ARMED") && text.contains("restraint: custody, City court"), "\(text)")
        #expect(text.contains("call: Kostanay police, 102"), "\(text)")
        #expect(try post.nodes.service.persons.markingArmed(["a"], of: [entry], in: .en)[0].hasPrefix("a · ARMED"))
        #expect(try await warnsOffline())
        let ending: [String: JSONValue] = [
            "start_ref": .string(notice), "region": .string("KZ-39"), "settlement": .integer(1_519_928),
            "sender_subject": .string("POL-KZ-39"),
        ]
        // A held end card ends the search neither at the centre nor at the office.
        try await post.add("WN-2", nil, ending.merging(["case_no": .null]) { $1 })
        #expect(try await warnsOffline())
        #expect(try await post.find(iin: Self.iin).wanted?.searches.map(\.state) == [.askFirst])
        #expect(try await warnsOffline())
        try await post.add("WN-2", nil, ending)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .noOpenSearch)
        #expect(try await post.entry(entry.number).search?.isArmed == false)
        #expect(try await !warnsOffline())
        try await post.nodes.close()
    }

    @Test func aSearchIsListedFromTheDayAfterItsLimitationUntilAnOfficialEndsIt() async throws {
        let post = try await Checkpoint()
        let old: [String: JSONValue] = [
            "last_seen_at": .string("2014-05-20"), "search_case_opened": .string("2014-05-22"),
        ]
        let first = try await post.add("MS-1", Self.citizen, old)
        try await post.add("MS-1", Described(surname: "Омаров"), old)
        try await post.add("MS-1", Described(surname: "Ким"), old.merging(["criminal_search": .bool(true)]) { $1 })
        #expect(try await post.find(iin: Self.iin).wanted?.state == .wanted)
        func count(on day: String, of territory: String? = nil) throws -> Int {
            try PassedLimitations(post.nodes.service.recordQueries, on: #require(Day(text: day))).count(of: territory)
                .number
        }
        /// Returns the rows of the centre, which the territory's own cards must equal.
        func listed() async throws -> [LimitationListAnswer.Line] {
            var lists: [[LimitationListAnswer.Line]] = []
            for node: any RunningNode in [post.nodes.centre.node, post.nodes.node] {
                var (rows, after): ([LimitationListAnswer.Line], String?) = ([], "0")
                while let cursor = after {
                    let call = ServiceCall(
                        .listLimitations, query: ["after": cursor, "limit": "1"], caller: Caller(officer: "a"))
                    let page = try LimitationListAnswer(json: await node.ask(call))
                    (rows, after) = (rows + page.searches, page.next)
                }
                lists.append(rows)
            }
            #expect(lists[0] == lists[1])
            return lists[0]
        }
        #expect(
            try [count(on: "2024-05-20"), count(on: "2024-05-21"), count(on: "2024-05-21", of: "KZ-10")] == [0, 2, 0])
        let rows = try await listed()
        #expect(rows.map(\.since) == ["2024-05-21", "2024-05-21"] && rows.allSatisfy { $0.endKind == "MS-2" })
        try await post.add(
            "MS-2", Self.citizen, ["start_ref": .string(first), "started": .null, "outcome": .string("LIMITATION")])
        #expect(try await post.find(iin: Self.iin).wanted?.state == .noOpenSearch)
        #expect(try await listed() == Array(rows.dropFirst()) && count(on: "2024-05-21") == 1)
        try await post.nodes.close()
    }

    @Test func aSearchThatIsJoinedByNameNeverShowsTheNumberOfTheCitizen() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Described())
        let answer = try await post.find(iin: Self.iin)
        let text = try #require(answer.wanted?.text)
        #expect(text.hasPrefix("WANTED: DETAIN") && !text.contains("Серікұлы"), "\(text)")
        #expect(text.contains("the card has no IIN and no identity document"), "\(text)")
        #expect(text.contains("the same: surname, first name, birth date"), "\(text)")
        let found = try #require(answer.wanted?.searches.first?.entry)
        let entry = try await post.entry(found.number)
        let subject = "Ахметов Ерлан (other cards: \(Self.iin))"
        #expect(entry.subject == subject && entry.search?.iin == nil && entry.tie?.statesNumber == false)
        #expect(entry.tiedTo == "Ахметов Ерлан Серікұлы, \(Self.iin)")
        #expect(try await post.searches().map(\.subject) == [subject])
        // Letters to bodies and certificates describe an entry with these words.
        #expect(try post.nodes.service.persons.about(found, in: .en).contains("the card has no IIN"))
        try await post.nodes.close()
    }

    @Test func aCitizenFromAnotherRegionOfBirthIsOnlyPerhapsWanted() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Described(region: "KZ-75"))
        let text = try #require(try await post.find(iin: Self.iin).wanted?.text)
        #expect(text.hasPrefix("PERHAPS WANTED · Ахметов Ерлан, born 07.07.1985"), "\(text)")
        #expect(text.contains("different: region of birth") && text.contains("detain"), "\(text)")
        try await post.nodes.close()
    }

    /// Both officers of a decision read this answer: before a link, to undo it, and while one person is blocked.
    @Test func namedSubjectsAreComparedWithTheirOwnCardsInOneLook() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Described(iin: Self.otherIIN, birth: "1985-07-07"))
        let citizen = try #require(try await post.find(iin: Self.iin).subjects.first { $0.iin == Self.iin }).subject
        let found = try await post.find(iin: Self.otherIIN).subjects
        let wanted = try #require(found.first { $0.iin == Self.otherIIN }).subject
        let both = citizen + "," + wanted
        var pair = try #require(try await post.compare(both).first)
        #expect(pair.sides.map { $0.cards.map(\.iin) } == [[Self.iin], [Self.otherIIN]] && !pair.isJoined)
        #expect(pair.sides.map { $0.accounts.contains(where: \.isOpenSearch) } == [false, true])
        #expect(pair.facts?.differs.contains("number") == true)
        for wrong in ["", "0", "1,1", "1,x", "99999", String(UInt64.max)] {
            await #expect(throws: NodeError.self, "\(wrong)") { try await post.compare(wrong) }
        }

        let numbers = [citizen, wanted].compactMap { UInt64($0) }
        for isOne in [true, false] {
            let decision = PersonDecision(first: numbers[0], second: numbers[1], isOne: isOne)
            _ = try await post.nodes.service.persons.decide(decision, caller: Caller(officer: "officer:a"))
            pair = try #require(try await post.compare(both).first)
            #expect(pair.isJoined == isOne && pair.sides.map { $0.cards.map(\.kind) } == [["AD-1"], ["WN-1"]])
        }

        try await post.block(Self.otherIIN)
        pair = try #require(try await post.compare(both).first)
        #expect(!pair.json.line.contains(Self.otherIIN) && pair.facts == nil && pair.sides[1].name.isEmpty)
        #expect(pair.sides[1].accounts.map(\.isOpenSearch) == [true] && pair.sides[1].blocks.count == 1)
        try await post.nodes.close()
    }

    @Test func theLastOfFourteenNamesakesIsWantedAndComesFirst() async throws {
        let post = try await Checkpoint()
        let fathers = "Асқар Серік Нұрлан Болат Дәулет Қайрат Марат Талғат Бақыт Жандос Олжас Тимур Әлихан Мұхтар"
        let namesakes = fathers.split(separator: " ").enumerated().map { place, father in
            Described(father: "\(father)ұлы", birth: Self.birth(place))
        }
        for person in namesakes { try await post.add("CR-2", person) }
        try await post.add("WN-1", namesakes[13])
        let answer = try await post.find(birth: nil)
        #expect(answer.subjects.first?.birth == "1983-05-26" && answer.isCut)
        let text = try #require(answer.wanted?.text)
        #expect(text.hasPrefix("PERHAPS WANTED · Ахметов Ерлан Мұхтарұлы, born 26.05.1983"), "\(text)")
        #expect(WantedAnswer(answer, about: answer.subjects[0]).state == .wanted)
        // The officer opens the wrong one of the list.
        #expect(WantedAnswer(answer, about: answer.subjects[1]).gaps == [.otherPerson])
        // A namesake gives his own birth date, and is let go.
        #expect(try await post.find(birth: Self.birth(1)).wanted?.searches.isEmpty == true)
        try await post.nodes.close()
    }

    @Test func wantedNamesakesWhomTheListCannotHoldAreCounted() async throws {
        let post = try await Checkpoint()
        for place in 0..<13 {
            try await post.add("WN-1", Described(birth: Self.birth(place)), ["armed": .bool(place == 12)])
        }
        let answer = try await post.find(birth: nil)
        let wanted = try #require(answer.wanted)
        #expect(wanted.searches.count + Int(wanted.leftOut) == 13 && wanted.leftOut > 0)
        #expect(wanted.isArmed && wanted.text?.contains("ARMED") == true, "the last one is armed")
        #expect(wanted.text?.contains("wanted persons who fit and are not shown: \(wanted.leftOut)") == true)
        try await post.nodes.close()
    }

    @Test func aManWhoHasHisDataBlockedIsStillWanted() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Self.citizen)
        try await post.block(Self.iin)
        let answer = try await post.find(iin: Self.iin)
        let text = try #require(answer.wanted?.text)
        #expect(text.hasPrefix("WANTED: DETAIN · the data are disputed and blocked by act 1-p"), "\(text)")
        #expect(text.contains("call: Kostanay police") && answer.subjects.first?.accounts.count == 1, "\(text)")
        let entry = try await post.entry(try #require(answer.wanted?.searches.first?.entry.number))
        let listed = try await post.searches()
        #expect(entry.search?.measure == "DETAIN" && entry.blocks.map(\.act) == ["1-p"])
        #expect(listed.first?.search?.disputedBy.map(\.act) == ["1-p"])
        for json in [answer.json, entry.json, .values(listed)] {
            let all = String(decoding: json.bytes(), as: UTF8.self)
            #expect(!["Ахметов", Self.iin, "1985", "263900031000017"].contains(where: all.contains), "\(all)")
        }
        try await post.nodes.close()
    }

    /// The man has two numbers. The search has the one, and he shows the other.
    @Test(arguments: [iin, otherIIN])
    func aBlockOfEitherNumberDoesNotHideTheSearchUnderTheOther(blocked: String) async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Described(iin: Self.otherIIN, father: "Серікұлы"))
        try await post.block(blocked)
        let wanted = try #require(try await post.find(iin: Self.iin).wanted)
        #expect(wanted.state == .perhaps && wanted.searches.first?.entry.search?.measure == "DETAIN")
        try await post.nodes.close()
    }

    @Test func theOwnerOfANumberThatAClerkCopiedOntoASearchIsOnlyPerhapsWanted() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        try await post.add("WN-1", Described(iin: Self.iin, surname: "Омаров", name: "Болат", father: "Мұратұлы"))
        let text = try #require(try await post.find(iin: Self.iin).wanted?.text)
        #expect(text.hasPrefix("PERHAPS WANTED · Омаров Болат Мұратұлы"), "\(text)")
        try await post.nodes.close()
    }

    @Test func aMissingChildIsNotToBeDetained() async throws {
        let post = try await Checkpoint()
        try await post.add("MS-1", Described(birth: "2015-04-09"))
        let answer = try await post.find(birth: "2015-04-09")
        let wanted = try #require(answer.wanted)
        #expect(wanted.text?.hasPrefix("MISSING CHILD: REPORT THE WHEREABOUTS") == true, "\(wanted)")
        #expect(wanted.searches.first?.entry.search?.initiator?.isEmpty == false)
        for language in Language.allCases {
            let text = WantedWords(post.nodes.node.catalogue, language, on: SystemClock.today).line(wanted).text
                .lowercased()
            #expect(!["wanted", "detain", "ұстау", "задержать"].contains(where: text.contains), "\(text)")
        }
        try await post.nodes.close()
    }

    /// His family has reported him as missing, and a bailiff looks for him, too.
    @Test func aFugitiveIsNotLetGoAsAMissingPerson() async throws {
        let post = try await Checkpoint()
        try await post.add("MS-1", Self.citizen)
        let debt: [String: JSONValue] = [
            "wanted_ground": .string("ALIM"), "measure": .string("LOCATE"), "case_no": .string("263900031000098"),
        ]
        try await post.add("WN-1", Self.citizen, debt)
        try await post.add("WN-1", Self.citizen)
        let text = try #require(try await post.find(iin: Self.iin).wanted?.text)
        #expect(text.hasPrefix("WANTED: DETAIN") && text.contains("further open searches below: 2"), "\(text)")
        try await post.nodes.close()
    }

    @Test func aListFindsOtherSpellingsAndAuditsEachRow() async throws {
        let post = try await Checkpoint()
        let names = [
            ("Кузнецова", "Лариса", "KUZNETCOVA", "LARISA"), ("Wałęsa", "Łukasz", "Walesa", "Lukasz"),
            ("Юрьева", "Юлия", "Jureva", "Julia"), ("Чжао", "Цзюань", "ZHAO", "JUAN"),
        ]
        var rows: [PersonFindRequest] = []
        for (place, (surname, name, askedSurname, askedName)) in names.enumerated() {
            try await post.add("WN-1", Described(surname: surname, name: name, birth: Self.birth(place)))
            rows.append(.init(surname: askedSurname, name: askedName, birth: Self.birth(place), basis: "", purpose: ""))
        }
        rows.append(.init(iin: "850707100018", basis: "", purpose: ""))
        rows.append(.init(surname: "Омаров", name: "Болат", birth: Self.birth(0), basis: "", purpose: ""))
        let results = try await post.check(rows)
        let found = results.prefix(4).map { $0.wanted?.searches.first?.entry.search?.name }
        #expect(found == names.map { "\($0.0) \($0.1)" })
        #expect(results[4].wanted == nil && results[4].refusal?.field == "iin")
        #expect(results[5].wanted?.state == .noOpenSearch)
        let audited = try await post.searchesInAuditLog()
        let shown = results.compactMap { $0.wanted?.searches.map(\.subject) }
        #expect(audited.count == 5 && Set(audited.map(\.subjects)) == Set(shown))
        await #expect(throws: NodeError.self) { try await post.check([]) }

        let full = try await post.find(
            .init(surname: "KUZNETCOVA", name: "LARISA", birth: Self.birth(0), basis: "post 1", purpose: "check"))
        #expect(full.subjects.first?.names == ["Кузнецова Лариса"] && full.subjects.first?.isSomebodyElse == false)
        try await post.nodes.close()
    }

    @Test func aBareNumberDoesNotClearTheManOfANoticeWithoutOne() async throws {
        let post = try await Checkpoint()
        try await post.add("WN-1", Described(father: "Серікұлы"))
        let bare = try #require(try await post.find(iin: Self.iin).wanted)
        #expect(bare.state == .unknown && bare.needsName && bare.text?.contains("add the name") == true)
        #expect(bare.searches.isEmpty && !bare.json.line.contains("Ахметов"))
        let row = PersonFindRequest(
            iin: Self.iin, surname: "Ахметов", name: "Ерлан", birth: "1985-07-07", basis: "", purpose: "")
        #expect(try await post.check([row])[0].wanted?.state == .wanted)
        // A fine tells the centre that the number belongs to somebody else.
        try await post.add("AD-1", Described(iin: Self.iin, surname: "Омаров", name: "Болат", father: "Мұратұлы"))
        let cleared = try await post.find(iin: Self.iin)
        #expect(cleared.wanted?.state == .noOpenSearch)
        // The quick check shows nobody, but its audit log entry names the holder, as that of the full response does.
        let holder = cleared.subjects.map(\.subject)
        #expect(try await post.searchesInAuditLog().count { !holder.isEmpty && $0.subjects == holder } == 2)
        try await post.nodes.close()
    }

    @Test func aVictimIsNotDetainedForASimilarSurname() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Described(iin: Self.iin, surname: "Касенов", father: "Серікұлы"))
        try await post.add("WN-1", Described(surname: "Хасенов", father: "Серікұлы"))
        let answer = try await post.find(iin: Self.iin)
        let search = try #require(answer.wanted?.searches.first)
        #expect(search.state == .perhaps && search.entry.tie?.facts.similar.contains("surname") == true)
        #expect(
            answer.subjects.map(\.iin) == [Self.iin] && answer.subjects[0].perhaps.map(\.subject) == [search.subject])
        try await post.nodes.close()
    }

    @Test func theVictimStandsAboveTheSimilarPersonWhoIsOnlyPerhapsWanted() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Described(iin: Self.iin, name: "Мурат", father: "Серикович"))
        try await post.add("WN-1", Described(name: "Марат", father: "Серикович"))
        let answer = try await post.find(
            .init(iin: Self.iin, surname: "Ахметов", name: "Мурат", birth: "1985-07-07", basis: "a", purpose: "check"))
        #expect(answer.subjects.map(\.iin) == [Self.iin, nil] && answer.wanted?.state == .perhaps)
        #expect(WantedAnswer(answer, marking: try #require(answer.subjects.last)).state == .perhaps)
        try await post.nodes.close()
    }

    @Test func aNoticeThatIsCommittedBetweenVerdictAndListingReachesTheVerdict() async throws {
        let post = try await Checkpoint()
        try await post.add("AD-1", Self.citizen)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .noOpenSearch)
        let persons = post.nodes.service.persons
        let (verdicts, continuation) = AsyncStream<Void>.makeStream()
        let committed = DispatchSemaphore(value: 0)
        let check = Task(executorPreference: BlockableExecutor()) {
            defer { continuation.finish() }
            var isFirst = true
            let checked = try await persons.wantedChecks.check([.iin(Self.iin)], for: Caller(officer: "a")) { _ in
                continuation.finish()
                if isFirst { _ = committed.wait(timeout: .now() + 60) }
                isFirst = false
                let notices = try? persons.store.watch.read { Set($0.persons.flatMap(\.notices).map(\.number)) }
                return ([], notices ?? [])
            }
            return try checked.results[0].get().answer.state
        }
        for await _ in verdicts {}
        try await post.add("WN-1", Self.citizen)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .wanted)
        committed.signal()
        #expect(try await check.value == .wanted)
        try await post.nodes.close()
    }

    @Test func aNameBeforeACorrectionIsOnlyPerhapsWantedAndSaysWhy() async throws {
        let post = try await Checkpoint()
        try await post.add("WN-1", Described())
        let number = try #require(try await post.find(birth: "1985-07-07").subjects.first?.records.first?.number)
        try await post.correct(number, ["person.surname": .string("Петросян"), "person.name": .string("Ашот")])
        let wanted = try #require(try await post.find(birth: "1985-07-07").wanted)
        #expect(wanted.state == .perhaps && wanted.text?.contains("before a correction") == true, "\(wanted)")
        try await post.nodes.close()
    }

    @Test func aNoticeThatHasLostItsIdentifiersStillAsksFirst() async throws {
        let post = try await Checkpoint()
        try await post.add("WN-1", Self.citizen)
        let number = try #require(try await post.find(iin: Self.iin).subjects.first?.records.first?.number)
        try await post.correct(
            number,
            [
                "person.identity_kind": .string("UNK"), "person.no_iin_reason": .string("UNKNOWN"), "person.iin": .null,
                "person.surname": .null, "person.name": .null, "person.patronymic": .null,
            ])
        let wanted = try #require(try await post.find(iin: Self.iin).wanted)
        #expect(wanted.state == .askFirst && wanted.text?.contains("a correction has removed") == true, "\(wanted)")
        try await post.nodes.close()
    }

    @Test func aDocumentIsFoundByItsDigits() async throws {
        let post = try await Checkpoint()
        try await post.add("WN-1", Described(document: "N12345870"))
        let rows = ["N 12345870", "№ 12345870", "N12345871"].map {
            PersonFindRequest(document: $0, basis: "", purpose: "")
        }
        #expect(try await post.check(rows).map(\.wanted?.state) == [.wanted, .perhaps, .noOpenSearch])
        try await post.nodes.close()
    }

    @Test func aHitOpensNoCardAndTheFullAnswerOpensEachOnce() async throws {
        let post = try await Checkpoint()
        for _ in 0..<3 { try await post.add("AD-1", Self.citizen) }
        try await post.add("WN-1", Self.citizen)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .wanted)
        let (persons, caller) = (post.nodes.service.persons, Caller(officer: "officer:a"))
        let (quick, full) = (OpenedCards(), OpenedCards())
        try await OpenedCards.$current.withValue(quick) {
            let verdict = try await persons.wantedChecks.check([.iin(Self.iin)], for: caller).results[0].get()
            #expect(verdict.answer.state == .wanted)
        }
        try await OpenedCards.$current.withValue(full) {
            _ = try await persons.findPersons(.iin(Self.iin), showsSearches: true, caller: caller)
        }
        #expect(quick.counts.decrypted == 0 && full.counts.decrypted == 4 && full.counts.reused > 0)
        try await post.nodes.close()
    }

    @Test func aManWhoseCaseHasEndedIsNotDetainedBeforeACall() async throws {
        let post = try await Checkpoint()
        try await post.add("CR-2", Self.citizen, ["case_no": Checkpoint.caseNumber])
        try await post.add("WN-1", Self.citizen)
        let ending: [String: JSONValue] = [
            "case_no": Checkpoint.caseNumber, "decision": .string("TERM-R"), "decision_date": .string("2026-04-07"),
            "doc_date": .string("2026-04-07"), "per_person": .null,
        ]
        try await post.add("CR-3", nil, ending)
        let text = try #require(try await post.find(iin: Self.iin).wanted?.text)
        #expect(text.hasPrefix("WANTED, BUT ASK FIRST · the reason for this search is gone"), "\(text)")
        #expect(text.contains("07.04.2026") && text.contains("call: Kostanay police"), "\(text)")
        try await post.nodes.close()
    }

    @Test func aManWhoWasCaughtIsNotStoppedAgain() async throws {
        let post = try await Checkpoint()
        let search = try await post.add("WN-1", Self.citizen)
        #expect(try await post.find(iin: Self.iin).wanted?.state == .wanted)
        let ending: [String: JSONValue] = [
            "start_ref": .string(search), "region": .string("KZ-39"), "settlement": .integer(1_519_928),
            "sender_subject": .string("POL-KZ-39"),
        ]
        try await post.add("WN-2", nil, ending)
        let answer = try await post.find(iin: Self.iin)
        #expect(answer.wanted?.text == "Not wanted" && answer.subjects.first?.accounts.count == 1)
        let descriptions = post.nodes.service.wantedMemory.descriptions
        try await post.nodes.centre.until("the description is dropped") { descriptions.count == 0 }
        try await post.nodes.close()
    }
}

/// Runs a task on its own queue, so that the task can block without holding up the nodes.
private final class BlockableExecutor: TaskExecutor {
    private let queue = DispatchQueue(label: "blockable")

    func enqueue(_ job: UnownedJob) { queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) } }
}

/// A person as one card describes them.
private struct Described {
    var iin: String?
    var surname = "Ахметов"
    var name = "Ерлан"
    var father: String?
    var birth = "1985-07-07"
    var region = "KZ-39"
    var document: String?

    var json: JSONValue {
        let texts: [(String, String?)] = [
            ("iin", iin), ("no_iin_reason", iin == nil ? "UNKNOWN" : nil), ("identity_kind", "EST"),
            ("surname", surname), ("name", name), ("patronymic", father), ("birth_date", birth), ("sex", "M"),
            ("citizenship", "KZ"),
        ]
        let place = JSONValue.members(["country": .string("KZ"), "region": .string(region)])
        let members = texts.compactMap { name, text in text.map { JSONValue.Member(name, .string($0)) } }
        let paper = document.map { JSONValue.members(["kind": .string("IDCARD"), "number": .string($0)]) }
        let papers = paper.map { [JSONValue.Member("id_document", $0)] } ?? []
        return .object(members + [.init("birth_place", place)] + papers)
    }
}

/// Nodes at which a clerk registers cards and an officer checks persons.
private final class Checkpoint {
    static let caseNumber = JSONValue.string("263900031000017")

    let nodes: JoinedNodes
    private var count = 0
    private let officer = Caller(officer: "officer:a")

    init() async throws { nodes = try await JoinedNodes() }

    /// Registers the example of a card kind with other values. Null removes a field. Returns `SENDER/DOCUMENT`.
    @discardableResult
    func add(_ kind: String, _ person: Described?, _ fields: [String: JSONValue] = [:]) async throws -> String {
        count += 1
        var fields = fields
        fields["doc_id"] = .string("card-\(count)")
        fields["person"] = person?.json
        if kind == "WN-1" { fields["initiator"] = .string("Kostanay police") }
        let example = try JSONReader.read(Array(try #require(nodes.node.catalogue.newest.kind(kind)).example.utf8))
        guard case .object(let members) = example, case .string(let sender)? = example["sender_subject"] else {
            throw BadPeerTests.Centre.Wrong()
        }
        let card = JSONValue.object(
            members.filter { fields[$0.name] == nil } + fields.filter { $0.value != .null }.map { .init($0, $1) })
        let outcome = try await nodes.node.submit(card.bytes(), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered = outcome else {
            Issue.record("refused: \(outcome)")
            throw BadPeerTests.Centre.Wrong()
        }
        return "\(sender)/card-\(count)"
    }

    func correct(_ number: String, _ fields: KeyValuePairs<String, JSONValue>) async throws {
        let body = CorrectionRequest(reason: "ERR", fields: .object(fields.map { .init($0, $1) })).bytes
        let call = ServiceCall(.correctRecord, names: ["number": number], body: body, caller: Caller(officer: "a"))
        guard case .document(.registered, _) = try await nodes.service.handlers.answer(call) else {
            throw BadPeerTests.Centre.Wrong()
        }
    }

    private func untilAccounted() async throws {
        let (service, count) = (nodes.service, count)
        try await nodes.centre.until("the centre has the cards") {
            try await service.records(RecordFilter(limit: 99)).records.count == count
        }
        try await nodes.untilAccountsAreDerived()
    }

    func find(iin: String) async throws -> PersonFindAnswer {
        try await find(PersonFindRequest(iin: iin, basis: "post 1", purpose: "check"))
    }

    func find(birth: String?) async throws -> PersonFindAnswer {
        try await find(
            PersonFindRequest(surname: "Ахметов", name: "Ерлан", birth: birth, basis: "post 1", purpose: "check"))
    }

    /// Returns the full answer, whose verdict must equal that of the wanted check.
    func find(_ request: PersonFindRequest) async throws -> PersonFindAnswer {
        try await untilAccounted()
        let full = try PersonFindAnswer(json: await ask(.findPersons, request.bytes))
        let quick = try WantedCheckAnswer(json: await ask(.checkWanted, request.bytes)).wanted
        #expect(quick.state == full.wanted?.state && quick.searches == full.wanted?.searches)
        #expect(quick.gaps == full.wanted?.gaps && quick.leftOut == full.wanted?.leftOut)
        return full
    }

    func check(_ rows: [PersonFindRequest]) async throws -> [WantedListAnswer.Row] {
        try await untilAccounted()
        let request = WantedListRequest(rows: rows.map { .init($0) }, basis: "post 1", purpose: "check")
        return try WantedListAnswer(json: await ask(.checkWantedList, request.bytes)).rows
    }

    func searchesInAuditLog() async throws -> [JournalAnswer] {
        let call = ServiceCall(.showJournal, query: ["action": "person.find"], caller: officer)
        return try JournalAnswer.list(await nodes.service.ask(call))
    }

    private func ask(_ operation: Contract.Operation, _ body: [UInt8]) async throws -> JSONValue {
        try await nodes.service.ask(ServiceCall(operation, body: body, caller: officer))
    }

    func compare(_ subjects: String) async throws -> [ConflictAnswer] {
        try await untilAccounted()
        let call = ServiceCall(.listConflicts, query: ["subjects": subjects], caller: officer)
        return try ConflictAnswer.list(await nodes.service.ask(call))
    }

    func entry(_ number: String) async throws -> AccountAnswer {
        try await nodes.service.persons.account(type: "3", number: number, caller: officer)
    }

    func searches() async throws -> [AccountAnswer] {
        try await nodes.service.persons.accounts(AccountFilter(type: "3"), limit: 9, caller: officer).entries
    }

    func block(_ iin: String) async throws {
        try await untilAccounted()
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        _ = try await nodes.service.personalData.matters.begin(
            .block, PersonalChangeRequest(verb: "block", iin: iin, ground: "94-V/24/1/4", act: act), officer)
    }
}
