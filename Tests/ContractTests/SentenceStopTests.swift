import Contract
import Storage
import Terminal
import Testing

struct SentenceStopTests {
    @Test func anErrorInsideASentenceLeavesOneFullStop() {
        let error = StorageError.full(file: "node.json")
        let (last, inner): (Sentence, Sentence) = ("It failed: \(error).", "It failed: \(error). Nothing was changed.")
        #expect(last.text == "It failed: \(error)" && inner.text == "It failed: \(error) Nothing was changed.")
        #expect(Failure("It failed: \(error).").sentence == last.text)
        #expect(inner.template == "It failed: {1}. Nothing was changed.")
        let (folder, span): (Sentence, Sentence) = ("It is in \("..").", "\("From 1 Jan.")..\(2026)")
        #expect(folder.text == "It is in ..." && span.text == "From 1 Jan...2026")
    }
}
