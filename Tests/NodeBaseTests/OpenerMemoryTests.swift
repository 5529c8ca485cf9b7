import Law
import NodeBase
import Records
import StoreBase
import Testing

struct OpenerMemoryTests {
    @Test func aDestroyedKeyLeavesNoRecordInMemory() throws {
        let opener = BlockOpener(dictionaries: BlockDictionaries(try Catalogue.embedded()), trees: [])
        let memories = try #require(opener.memories)
        let opening = LogAddress(author: AuthorNumber(2), index: 1)
        let before = memories.memory(of: opening, documents: 50)
        opener.puncture(author: 2, [7])
        #expect(memories.memory(of: opening, documents: 50) !== before)
    }
}
