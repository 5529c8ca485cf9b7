import Contract
import Testing

@testable import Pages

struct MovedAddressTests {
    private func page(at path: String) -> (any Page)? {
        PageMatch.find(path.prefix { $0 != "?" }.split(separator: "/").map(String.init))?.page
    }

    @Test func everyMovedAddressLeadsToAPageThatExists() {
        for moved in MovedAddress.all {
            #expect((page(at: moved.path) as? MovedAddress)?.successor == moved.successor, "\(moved.path)")
            #expect(page(at: moved.successor).map { $0 is MovedAddress } == false, "\(moved.successor)")
        }
    }

    @Test func namesAndQueryGoAlongButAnOldFormIsRefused() async throws {
        let moved = MovedAddress("old/{form}", to: "new/{form}?view=trend")
        var visit = try ClerkDesk().visit("old/1-M")
        (visit.names, visit.query) = (["form": "1-M"], ["at": "a&b"])
        #expect(try await moved.show(visit) == .redirect("/kk/new/1-M?view=trend&at=a%26b"))
        #expect(try await NationSession.Opened(moved.act(visit), address: "").status == 410)
    }
}
