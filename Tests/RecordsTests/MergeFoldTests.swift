import Basics
import Records
import TestSupport
import Testing

struct MergeFoldTests {
    @Test(arguments: 0..<UInt64(60), [false, true])
    func anExtendedMergeEqualsANewOne(seed: UInt64, isShuffled: Bool) throws {
        var documents = try RandomDocuments(seed: seed, count: 24).all
        var dice = Dice(seed: seed)
        if isShuffled { documents.shuffle(using: &dice) }
        var merge = RandomDocuments.merge([])
        for count in 1...documents.count {
            let new = RandomDocuments.merge(Array(documents.prefix(count)))
            if !merge.append(documents[count - 1]) { merge = new }
            let view = new.view
            try #require(merge.view == view, "after \(count) documents")
            #expect(merge.fieldsOfUnknownOrder == new.fieldsOfUnknownOrder)
            #expect(merge.version { _ in true } == new.version { _ in true })
            let unseen = [merge, new].map { $0.correction(unseenBy: view.cancellations, as: .unknown) }
            #expect(unseen[0] == unseen[1])
        }
    }

    @Test func correctionsInOrderNeedNoNewMerge() throws {
        func document(_ number: UInt64, _ writes: [Write]) -> RecordMerge.Document {
            RecordMerge.Document(
                at: LogAddress(author: AuthorNumber(2), index: number), act: number == 1 ? .register : .correct,
                stamp: Stamp(milliseconds: number), name: "A/\(number)", writes: writes)
        }
        var merge = RandomDocuments.merge([document(1, [Write(field: 1, place: 0, value: .integer(1))])])
        for number in 2...UInt64(100) {
            let value = Value.integer(Int64(number))
            let isAppended = merge.append(
                document(number, try merge.view.correction([.set(1, value), .add(5, value)])))
            try #require(isAppended)
        }
        #expect(merge.view[1]?.versions.map(\.value) == [.integer(100)])
        #expect(merge.view.elements(of: 5).count == 99)
        #expect(merge.shownValues(notes: 2).map(\.value) == [.integer(100), .integer(2), .integer(3)])
    }
}
