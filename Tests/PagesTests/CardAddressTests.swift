import Contract
import Law
import Testing

@testable import Pages

/// Checks that the Back button of a browser cannot lead to a second record of the same case.
struct CardAddressTests {
    private static let registered = RecordListAnswer(
        records: [
            .init(
                number: nil, provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39", state: "registered",
                at: "2026-03-02T13:40:00Z", sender: "POL-KZ-39", document: "page-abcdefghijklmnopqrst",
                caseNumber: "263900031000017")
        ], next: nil)

    @Test func theAddressOfANewCardNamesItsDocument() async throws {
        let desk = try CardDesk()
        let visit = desk.visit("cards/CR-1", ["kind": "CR-1"], query: ["after": "1"])
        guard case .redirect(let address) = try await NewCard().show(visit) else {
            Issue.record("The address has no document.")
            return
        }
        #expect(address.hasPrefix("/kk/cards/CR-1?after=1&form=page-"))
        let id = String(try #require(address.split(separator: "=").last))
        for _ in 1...2 {
            let page = try CardDesk.content(try await NewCard().show(desk.newCard("CR-1", query: ["form": id])))
            #expect(BrowserForm.fields(of: page).value("doc_id") == id)
        }
    }

    @Test func theAddressOfARegisteredCardLeadsToItsNumber() async throws {
        let desk = try CardDesk(answers: [.listRecords: Self.registered.json])
        let reply = try await NewCard().show(desk.newCard("CR-1"))
        #expect(
            reply
                == .redirect(
                    "/kk/cards/CR-1/registered/\(PreparedNode.number)?form=page-abcdefghijklmnopqrst&repeat=true"))
    }

    @Test(arguments: [nil, 1, 2] as [UInt64?]) func aNumberWithOneCopySaysSo(copies: UInt64?) async throws {
        let desk = try CardDesk(answers: [.listRecords: Self.registered.json])
        var answer = AcknowledgementAnswer(number: PreparedNode.number, isRepeat: false)
        answer.copies = copies
        var draft = try CardDraft(desk.newCard("CR-1"), kind: "CR-1")
        draft.typed[draft.documentIDPath] = "page-abcdefghijklmnopqrst"
        let pairs = RegisteredCard.address(answer, of: draft).matches(of: /[?&](\w+)=([^&]*)/)
        let query = Dictionary(uniqueKeysWithValues: pairs.map { (String($0.1), String($0.2)) })
        let visit = desk.visit("cards", ["kind": "CR-1", "number": answer.number], query: query)
        let page = try CardDesk.content(try await RegisteredCard().show(visit)).text
        #expect(page.contains("бір ғана көшірмесі") == (copies == 1))
    }

    @Test func anotherCaseInTheFormOfARegisteredCardIsNotLost() async throws {
        let used = DocumentProblemAnswer(code: "V004", field: "doc_id", message: "", remedy: "")
        let problem = ProblemAnswer(code: "document-refused", status: 422, title: "", detail: "", problems: [used])
        let desk = try CardDesk()
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
            .changing("doc_id", to: "page-abcdefghijklmnopqrst")
        var visit = desk.newCard("CR-1", form: form.pressing("register"))
        visit.node = PreparedNode([.listRecords: Self.registered.json], refusing: [.submitDocuments: problem])
        guard case .redirect(let address) = try await NewCard().act(visit) else {
            Issue.record("The other case has no address of its own.")
            return
        }
        let id = String(try #require(address.split(separator: "=").last))
        let page = try CardDesk.content(try await NewCard().show(desk.newCard("CR-1", query: ["form": id])))
        #expect(page.text.contains("href=\"/kk/records/\(PreparedNode.number)\""))
        let again = BrowserForm.fields(of: page)
        #expect(again.value("case_no") == form.value("case_no"))
        #expect(again.value("doc_id")?.hasPrefix("page-") == true && again.value("doc_id") != form.value("doc_id"))
    }

    @Test func aNumberOfAnotherCardIsNamedWhileItIsTyped() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3), answers: [.listRecords: Self.registered.json])
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
        for victims in ["1", "2"] {
            let typed = form.changing("victims_count", to: victims).pressing("live")
            guard case .file(_, _, let bytes) = try await NewCard().act(desk.newCard("CR-1", form: typed)),
                case .string(let remark)? = try JSONReader.read(bytes)["remarks"]?["f-registration_no"]
            else {
                Issue.record("The number has no remark.")
                return
            }
            #expect(remark.contains("href=\"/kk/records/\(PreparedNode.number)\""))
        }
        #expect(desk.node.questions.count { $0.operation == .listRecords } == 1, "the same number is searched again")
    }

    @Test func aFailedSearchForTheNumberIsNamedAndAsksOnce() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let node = PreparedNode(refusing: [.listRecords: .invalid("The index is damaged.")], now: desk.node.now)
        func press(_ button: String, _ form: [FormField]) async throws -> PageReply {
            var visit = desk.newCard("CR-1", form: form.pressing(button))
            visit.node = node
            return try await NewCard().act(visit)
        }
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
        guard case .file(_, _, let bytes) = try await press("live", form) else {
            Issue.record("The check has no answer.")
            return
        }
        #expect(try JSONReader.read(bytes)["remarks"]?["f-registration_no"]?.line.contains("сәтсіз") == true)
        let page = try CardDesk.content(try await press("register", form))
        #expect(page.text.contains(CardPage.isUnsearched.kk))
        guard case .redirect(let address) = try await press("register", BrowserForm.fields(of: page)) else {
            Issue.record("The officer has answered the question.")
            return
        }
        #expect(address.hasPrefix("/kk/cards/CR-1/registered/"))
    }

    @Test func aSecondCardWithTheSameRegistrationNumberAsksFirst() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3), answers: [.listRecords: Self.registered.json])
        func register(_ form: [FormField]) async throws -> PageReply {
            try await NewCard().act(desk.newCard("CR-1", form: form.pressing("register")))
        }
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
        let page = try CardDesk.content(try await register(form))
        #expect(page.text.contains("href=\"/kk/records/\(PreparedNode.number)\""))
        #expect(desk.node.questions.map(\.operation) == [.listRecords])
        #expect(desk.node.questions[0].query["number"] == form.value("registration_no"))
        guard case .redirect(let address) = try await register(BrowserForm.fields(of: page)) else {
            Issue.record("The officer has answered the question.")
            return
        }
        #expect(address.hasPrefix("/kk/cards/CR-1/registered/"))
    }
}
