import Contract
import NodeBase
import Records
import Roles
import Testing

struct ClosedOfficeProblemTests {
    @Test func aClientRecognisesAClosedOfficeWhateverTheRemedySays() throws {
        let closure = SeatClosure.body(territory: "KZ-47", act: "act 1", successor: "KZ-61")
        var problem = NodeError(Unavailability.readOnly(closure.sentence)).problem
        problem.remedy = "Подайте оставшиеся документы преемнику."
        let received = try ProblemAnswer(json: problem.json)
        #expect(received.isOfClosedOffice && received.code == "read-only")
        #expect(!NodeError(Unavailability.diskFull).problem.isOfClosedOffice)
    }
}
