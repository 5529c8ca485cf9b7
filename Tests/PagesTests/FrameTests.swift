import Contract
import Law
@testable import Pages
import Testing

struct FrameTests {
    @Test(arguments: [
        (Language.en, ["Sign out", "operator", "No connection to the centre.", "Main menu"]),
        (.kk, ["Шығу", "оператор", "Орталықпен байланыс жоқ.", "Негізгі мәзір"]),
        (.ru, ["Выйти", "оператор", "Нет связи с центром.", "Главное меню"]),
    ])
    func theFrameSpeaksTheLanguageOfThePage(language: Language, texts: [String]) throws {
        let visit = try Visit.ofOperator(language, "help")
        let own = OwnTerritoryAnswer(
            territory: "KZ-39", isConnected: false, since: "2026-12-17T11:40:00Z", waiting: 1204, owed: nil)
        let frame = Frame(
            language: language, address: "help?a=1&b=2", place: Labels(en: "Centre", kk: "Орталық", ru: "Центр"),
            visitor: visit.visitor, formToken: "token", menu: MenuItem.menu(for: visit.visitor, at: "help"),
            cut: Frame.LineCut(own, visit))
        let html = frame.document(title: "<b>", "<p>content</p>").text
        for text in texts + ["17.12.2026 16:40", "&lt;b&gt;", "<p>content</p>"] {
            #expect(html.contains(text), "\(text)")
        }
        for other in Language.allCases where other != language {
            #expect(html.contains("href=\"/\(other.rawValue)/help?a=1&amp;b=2\""))
        }
        #expect(html.contains("<html lang=\"\(language.rawValue)\">"))
    }

    /// A row has room for nine entries. The pages of the daily work stay visible.
    @Test(arguments: OfficerRole.allCases) func theMenuOfEachRoleFitsIntoOneRow(role: OfficerRole) throws {
        for place in [nil, "KZ-39"] {
            let visitor = Visitor(login: "a", name: "A", role: role, territory: place, place: place)
            let menu = MenuItem.menu(for: visitor, at: "")
            let parts = MenuPart.parts(of: menu)
            #expect(parts.count <= 9, "\(parts.count) entries")
            let pages = parts.flatMap { part -> [MenuItem] in
                switch part {
                case .page(let item): [item]
                case .group(_, let items): items
                }
            }
            #expect(pages == menu, "every page is in the menu once, in its order")
            for path in ["records", "cards", "import"] where menu.contains(where: { $0.path == path }) {
                #expect(parts.contains { if case .page(let item) = $0 { item.path == path } else { false } })
            }
        }
    }

    @Test(arguments: Language.allCases) func aGroupOfTheMenuOpensWithoutAScript(language: Language) {
        let visitor = Visitor(login: "a", name: "A", role: .supervisor, territory: nil, place: nil)
        let menu = MenuItem.menu(for: visitor, at: "persons")
        let html = MenuPart.parts(of: menu).map { $0.html(in: language).text }.joined()
        let group = MenuGroup.persons.labels[language]
        #expect(
            html.contains("<summary aria-current=\"true\">\(group)</summary><ul><li><a href=\"/\(language)/persons\""))
    }

    @Test func aConnectedTerritoryHasNoStrip() throws {
        let own = OwnTerritoryAnswer(territory: "KZ-39", isConnected: true, since: "", waiting: 0, owed: nil)
        #expect(Frame.LineCut(own, try .ofOperator(.kk, "")) == nil)
    }

    @Test(arguments: Language.allCases) func eachReasonOnTheSignInPageHasAText(language: Language) {
        let reasons: [SignInPage.Reason] = [.ended, .signedOut, .refused, .slowedDown, .wrongCodes, .otherOfficer]
        var seen: Set<String> = []
        for reason in reasons {
            let page = SignInPage(language: language, reason: reason, next: "/kk/", login: "\"a", kept: "sealed")
            #expect(page.content.text.contains("value=\"&quot;a\""))
            seen.insert(page.content.text)
        }
        #expect(seen.count == reasons.count)
        #expect(FirstOfficerPage.content(in: language).text.contains("esep officer add"))
    }

    /// The node refuses a large form of an earlier session, so the page must not advise to send it again.
    @Test func afterTheEndOfASessionALargeFileIsChosenAgain() {
        let page = SignInPage(language: .en, reason: .ended, next: "/en/", login: "", kept: "")
        #expect(page.content.text.contains("open the page again, and choose the file once more"))
    }

    @Test func filesHaveAddressesThatChangeWithTheirBytes() throws {
        let style = try #require(PageFile.all.first { $0.name == "esep.css" })
        #expect(PageFile.find(hash: style.hash, name: "esep.css") == style)
        #expect(PageFile.find(hash: "0", name: "esep.css") == nil)
        #expect(
            Frame(language: .kk, address: "", place: Labels(en: "", kk: "", ru: "")).document(title: "", "").text
                .contains(style.address))
    }

    @Test func theStyleSheetAndTheScriptStayWithinTheirBudgets() throws {
        for file in PageFile.all {
            let packed = try #require(Gzip.pack(file.bytes))
            #expect(packed.count < 8 * 1024, "\(file.name) has \(packed.count) bytes")
            #expect(packed.prefix(2) == [0x1F, 0x8B])
        }
        #expect(Gzip.pack([1, 2, 3]) == nil)
    }
}
