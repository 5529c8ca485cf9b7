import Contract
@testable import NodeBase
import Testing

/// Tests that a node keeps the forms that officers have begun.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct UnsentFormRowTests {
    @Test func begunFormsOutliveTheNodeButNoActAboutPersonalData() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        let until = UInt64(Int64.max)
        do {
            // A node that is still held keeps its directory.
            let first = try #require(territory.node)
            try first.keepUnsentForm([1, 2], number: 1, acts: first.personalActs, until: until)
            try first.keepUnsentForm([3], number: 2, acts: first.personalActs, until: until)
            try first.keepUnsentForm(nil, number: 2, acts: first.personalActs, until: until)
        }
        try await territory.stop()

        try await territory.start()
        let second = try #require(territory.node)
        #expect(try second.unsentForms() == [1: [1, 2]])
        try second.keepUnsentForm([4], number: 3, acts: second.personalActs + 1, until: until)
        #expect(try second.unsentForms() == [1: [1, 2]], "a form from before another act is still there")
        try await territory.stop()
        try await centre.close()
    }
}
