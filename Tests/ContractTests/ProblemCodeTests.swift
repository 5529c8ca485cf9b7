import Contract
import Law
import NodeBase
import Pages
import Testing

/// Checks that a page explains each kind of refusal in its language, not only with the sentences of the node.
struct ProblemCodeTests {
    @Test(arguments: NodeError.Code.allCases) func eachKindOfRefusalHasATitleOfItsOwn(code: NodeError.Code) {
        func title(_ code: String) -> Labels {
            ProblemText(ProblemAnswer(code: code, status: 400, title: "", detail: "")).title
        }
        #expect(title(code.rawValue) != title("no such code"), "\(code) needs a text in ProblemText")
    }
}
