import Contract
import Testing

@testable import NodeBase

/// Reasons in the journal, as a role that sees no persons reads them.
struct NamelessJournalTests {
    private static let digest = " [sha256:\(String(repeating: "0a", count: 32))]"
    private static let lines: [(action: String, stored: [String], shown: [String])] = [
        ("person.find", ["case 75-1", "wife of kim"], ["(hidden)", "(hidden)"]),
        ("person.find", ["kim", "act kim of 2026-03-31"], ["(hidden)", "(hidden)"]),
        ("record.show", ["none given", ""], ["none given", ""]),
        ("record.show", ["***", "***"], ["***", "***"]),
        ("record.show", ["kim", "проверка перед судом"], ["(hidden)", "проверка перед судом"]),
        ("request.answered", ["kim", "for kim" + digest], ["(hidden)", "(hidden)" + digest]),
        ("action.of-a-later-release", ["kim", "kim"], ["(hidden)", "(hidden)"]),
        ("access.refused", ["kim", "findPersons"], ["(hidden)", "findPersons"]),
        ("officer.signed-in", ["", "from 10.0.0.1"], ["", "from 10.0.0.1"]),
        ("personal.blocked", ["claim 12", "act 12-p of 2026-03-31"], ["claim 12", "act 12-p of 2026-03-31"]),
        ("personal.blocked", ["claim of Ахметов Е. С.", "act 1 of 2026-03-31"], ["(hidden)", "act 1 of 2026-03-31"]),
    ]

    @Test(arguments: lines)
    func typedReasonsAreHiddenAndThoseOfNodesAndActsStay(action: String, stored: [String], shown: [String]) {
        let line = JournalAnswer(
            author: "centre", index: 7, at: "", officer: "officer:a", action: action, subjects: [], basis: stored[0],
            purpose: stored[1], position: 0
        ).nameless
        #expect([line.basis, line.purpose] == shown)
    }
}
