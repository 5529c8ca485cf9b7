import Law
import Records
import StoreBase
import Testing
import Wire

/// Partners can register different cards with one id at the same timestamp.
struct EqualTimestampTests {
    private struct Document: OpenedDocument {
        var at: LogAddress
        var stamp = Stamp(bits: 1 << 40)
        var entry: DocumentEntry
        var opened: [OpenedBlock] = []

        init(author: UInt32, _ act: DocumentAct, id: String, _ writes: [Write]) {
            at = LogAddress(author: AuthorNumber(author), index: 1)
            entry = DocumentEntry(
                act: act, record: RecordID(high: 1, low: 1), kind: "CR-1", edition: Day(year: 2026, month: 4, day: 1),
                number: Serial(year: 2026, serial: 1), sender: "police", document: id, writes: writes, blocks: [])
        }
    }

    @Test(arguments: [0, 1])
    func aCorrectionReachesTheCardThatItsAuthorSaw(chosen: Int) throws {
        let cards = [2, 3].map { Document(author: $0, .register, id: "17", []) }
        let write = Write(field: 1, place: 0, value: .text("new"), replaces: [Dot(at: cards[chosen].at, place: 0)])
        let correction = Document(author: 4, .correct, id: "18", StableEntryNames([cards[chosen]]).added(to: [write]))
        let numbers = [cards[0].at: Serial(year: 2026, serial: 1), cards[1].at: Serial(year: 2026, serial: 2)]
        let records = (cards + [correction]).separated(numbers: numbers, in: try Catalogue.embedded()) { _ in true }
        #expect(records.map(\.count) == (chosen == 0 ? [2, 1] : [1, 2]))
    }

    @Test(arguments: [0, 1], [true, false])
    func aCorrectionThatReplacesAValueOfTheOtherCardStaysWithItsOpening(chosen: Int, isSimultaneous: Bool) throws {
        var cards = [2, 3].map { Document(author: $0, .register, id: "17", []) }
        if !isSimultaneous { cards[1].stamp = Stamp(bits: 1 << 39) }
        func write(replacing seen: [Document]) -> [Write] {
            let dots = seen.map { Dot(at: $0.at, place: 0) }
            return StableEntryNames(seen).added(to: [Write(field: 1, place: 0, value: .text("new"), replaces: dots)])
        }
        let other = Document(author: 4, .correct, id: "18", write(replacing: [cards[1 - chosen]]))
        let own = Document(author: 5, .correct, id: "19", write(replacing: [cards[chosen], other]))
        let numbers = [cards[0].at: Serial(year: 2026, serial: 1), cards[1].at: Serial(year: 2026, serial: 2)]
        let records = (cards + [other, own]).separated(numbers: numbers, in: try Catalogue.embedded()) { _ in true }
        #expect(records.map { $0.last?.entry.document } == (chosen == 0 ? ["19", "18"] : ["18", "19"]))
    }

    @Test(arguments: [0, 1])
    func aCorrectionThatNamesNoEntryReachesTheCardThatTheCentreConfirmedFirst(first: Int) throws {
        let cards = [2, 3].map { Document(author: $0, .register, id: "17", []) }
        let correction = Document(author: 4, .correct, id: "18", [Write(field: 1, place: 0, value: .text("new"))])
        let numbers = [
            cards[first].at: Serial(year: 2026, serial: 1), cards[1 - first].at: Serial(year: 2026, serial: 2),
        ]
        let records = (cards + [correction]).separated(numbers: numbers, in: try Catalogue.embedded()) { _ in true }
        #expect(records.map(\.count) == (first == 0 ? [2, 1] : [1, 2]))
    }

    @Test func aCopyOfAReceivedCardJoinsThatCardEvenFromAnEarlierAddress() throws {
        let cards = zip([2, 3, 4], ["first", "second", "second"]).map {
            Document(author: $0, .register, id: "17", [Write(field: 999, place: 0, value: .text($1))])
        }
        let numbers = [cards[0].at: Serial(year: 2026, serial: 1), cards[2].at: Serial(year: 2026, serial: 2)]
        let records = cards.separated(numbers: numbers, in: try Catalogue.embedded()) { _ in false }
        #expect(records.map { $0.map(\.at.author.number) } == [[2], [4, 3]])
    }
}
