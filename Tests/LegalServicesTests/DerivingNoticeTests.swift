import Contract
import Law
import Testing

@testable import LegalServices

/// An answer of the exchange must not deny an entry of a register that is still being derived.
struct DerivingNoticeTests {
    private func isMarked(_ types: [String], percent: UInt64?, areSearchesDerived: Bool = false) throws -> Bool {
        var found = PersonFindAnswer(freshness: [], subjects: [], derivedPercent: percent)
        found.areSearchesDerived = areSearchesDerived
        return !UnreadNotice.lines(deriving: found, types: types, of: try Catalogue.embedded(), in: .en).isEmpty
    }

    @Test(arguments: [[], ["3"], ["3", "16-2"], ["1"], ["3", "1"]])
    func onlyAQuestionAboutSearchesIsCompleteAfterTheFirstPass(types: [String]) throws {
        #expect(try !isMarked(types, percent: nil))
        #expect(try isMarked(types, percent: 0))
        let hasOthers = types.isEmpty || types.contains("1")
        #expect(try isMarked(types, percent: 40, areSearchesDerived: true) == hasOthers)
    }
}
