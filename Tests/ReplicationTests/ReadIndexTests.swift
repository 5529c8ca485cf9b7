import Contract
import Records
import Roles
import Testing

@testable import Replication

@Suite struct ReadIndexTests {
    @Test func aFollowerReceivesAllThatDecidesCompleteness() throws {
        let contacts = [
            AuthorNumber(2): CentreContact(isConnected: true, last: 7, completeMilliseconds: 9, isRestoring: false),
            AuthorNumber(3): CentreContact(isConnected: false, last: nil, completeMilliseconds: nil, isRestoring: true),
        ]
        let received = try ReadIndex(bytes: ReadIndex(index: 12, today: "2026-03-01", contacts: contacts).bytes)
        #expect(received.index == 12 && received.today == "2026-03-01" && received.contacts == contacts)
    }

    @Test(arguments: ["", "{}", "committed", "{\"status\":400}\n{}"])
    func aRefusalIsNoReadIndex(response: String) {
        #expect((try? ReadIndex(bytes: Array(response.utf8))) == nil)
    }
}
