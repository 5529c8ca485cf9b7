import TestSupport
import Testing

extension ProcessTests {
    /// Registers that officers keep as proceedings, with the commands of officers.
    @Suite(.serialized) struct RegisterStories {
        /// Opening card, a step that comes too early, and the steps to the end.
        private static let registers: [(kind: String, early: [String], steps: [[String]], end: String)] = [
            ("TR-1", ["outcome=ENDED", "why=1"], [["outcome=APPLIED"], ["outcome=ENDED", "why=1"]], "ENDED"),
            (
                "SO-1", ["outcome=STARTED"],
                [["outcome=AGREED", "agreement_no=1", "agreement_date=2026-03-02"], ["outcome=STARTED"]], "STARTED"
            ),
            (
                "SI-1", ["outcome=CLOSED", "checked_by=1"],
                [["outcome=FIXED", "action=1"], ["outcome=CLOSED", "checked_by=1"]], "CLOSED"
            ),
            (
                "DM-1", ["outcome=DEMANDED"], [["outcome=FULFILLED", "act_no=1", "measures=1"]], "FULFILLED"
            ),
            ("IN-6", ["outcome=ADMITTED", "proof=1"], [["outcome=FULFILLED", "proof=1"]], "FULFILLED"),
            ("PO-1", ["outcome=ADOPTED"], [["outcome=PUBLISHED"]], "PUBLISHED"),
            ("UN-1", ["outcome=SIGNED", "why=1"], [["outcome=ENDED", "why=1"]], "ENDED"),
            ("AG-1", ["outcome=LISTED"], [["outcome=ENDED", "why=1"]], "ENDED"),
            ("SD-1", ["outcome=DEMANDED"], [["outcome=FULFILLED", "proof=1"]], "FULFILLED"),
            ("SC-1", ["outcome=ANSWERED", "answer=1"], [["outcome=CLEAN"]], "CLEAN"),
        ]

        @Test func dataGoAbroadOnlyAfterTheirProtectionIsConfirmed() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let transfer = try desk.open("XB-1", ["basis": "PROTECTED"], without: ["norm"])
            let yesterday = Today.text(daysAgo: 1)
            let ended = try desk.open("XS-1", ["valid_to": yesterday])
            let state = try desk.open("XS-1")
            try desk.seat.waitForEmptyBacklog()
            let centre = try Desk(cluster.centre)
            let early = try centre.take(transfer, "outcome=ALLOWED")
            #expect(early.status == 1 && early.errors.contains("P011"), "\(early)")
            try centre.done(ended, "outcome=CONFIRMED")
            try untilTrue("the refusal names the last day of the protection") {
                try centre.take(transfer, "outcome=ALLOWED").errors.contains(yesterday)
            }
            try centre.done(state, "outcome=CONFIRMED")
            try untilTrue("the transfer is allowed") { try centre.take(transfer, "outcome=ALLOWED").status == 0 }
            #expect(try centre.letter(transfer, "ru").contains("ст. 16"))
            try centre.done(transfer, "outcome=SENT", "sent_on=\(Today.text(daysAgo: 0))", "channel=S-1")
            #expect(try centre.state(transfer) == "SENT")
        }

        @Test func eachRegisterIsKeptFromTheFirstCardToTheEnd() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let numbers = try Self.registers.map { try desk.open($0.kind) }
            try desk.seat.waitForEmptyBacklog()
            let centre = try Desk(cluster.centre)
            for (number, register) in zip(numbers, Self.registers) {
                let early = try centre.take(number, register.early)
                #expect(early.status == 1 && early.errors.contains("P001"), "\(register.kind): \(early)")
                for step in register.steps {
                    let taken = try centre.take(number, step)
                    #expect(taken.status == 0, "\(register.kind): \(taken)")
                }
                try untilTrue("the territory hears of \(register.kind)") { try desk.state(number) == register.end }
            }
        }
    }
}
