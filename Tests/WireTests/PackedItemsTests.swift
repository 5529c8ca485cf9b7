import Records
import TestSupport
import Testing
import Wire

/// Downlink items without the confirmed numbers, which the centre's records have.
struct PackedItemsTests {
    static let sample: [UInt8] = {
        let numbers: [Serial?] = [nil, Serial(year: 2026, serial: 17), Serial(year: 2026, serial: 18)]
        let items = [
            receipts(of: numbers, 0..<2, [Finding(offset: 1, code: "V109", field: "person.iin", severity: .warning)]),
            DownlinkItem.notice(Notice(code: "N001", text: "the centre was restored")).encoded(),
            receipts(of: numbers, 2..<3, [Finding(offset: 0, code: "V212", field: "decision", severity: .error)]),
        ]
        let packed = try? PackedItems(items) { _, count in Array(numbers.prefix(count)) }
        return packed?.encoded() ?? []
    }()

    private static let first = LogAddress(author: AuthorNumber(7), index: 3)

    /// Returns receipts as the centre sends them for entries with these numbers.
    private static func receipts(of numbers: [Serial?], _ range: Range<Int>, _ findings: [Finding] = []) -> [UInt8] {
        let own = numbers[range]
        return DownlinkItem.receipts(
            Receipts(
                author: first.author, first: first.index + EntryIndex(range.lowerBound),
                year: own.lazy.compactMap { $0?.year }.first ?? 0, confirmed: own.map { $0?.serial ?? 0 },
                findings: findings)
        ).encoded()
    }

    @Test func packedItemsAreUnpackedAsTheyWere() throws {
        var dice = Dice.announced("packed items")
        var packedBytes = 0
        var bytes = 0
        for _ in 0..<300 {
            var serial: UInt32 = 1 + UInt32(dice.below(1_000_000))
            // The year changes within some of the items' entries.
            let change = dice.below(600)
            let numbers = (0..<400).map { place -> Serial? in
                serial += 1 + UInt32(dice.below(3))
                return dice.below(10) == 0 ? nil : Serial(year: place < change ? 2026 : 2027, serial: serial)
            }
            var items: [[UInt8]] = []
            var place = 0
            while items.count < PackedItems.most {
                switch dice.below(12) {
                case 0:
                    let finding = Finding(offset: 2, code: "V604", field: "dead", severity: .error, isWithdrawn: true)
                    let late = Receipts(
                        author: Self.first.author, first: 1, year: 0, confirmed: [], findings: [finding])
                    items.append(DownlinkItem.receipts(late).encoded())
                case 1: items.append(DownlinkItem.notice(Notice(code: "N001", text: dice.text())).encoded())
                default:
                    var end = place + 1 + dice.below(6)
                    let years = numbers[place..<end].compactMap { $0?.year }
                    if Set(years).count > 1 { end = place + 1 }
                    let findings = (0..<dice.below(3)).map { _ in
                        Finding(
                            offset: UInt32(dice.below(end - place)), code: "V109", field: dice.text(),
                            severity: .warning)
                    }
                    items.append(Self.receipts(of: numbers, place..<end, findings))
                    place = end
                }
            }
            func held(_ at: LogAddress, _ count: Int) -> [Serial?] {
                let begin = Int(at.index - Self.first.index)
                return Array(numbers[begin..<begin + count])
            }
            let packed = try #require(try PackedItems(items, numbers: held))
            let stored = try PackedItems(decoding: packed.encoded(), first: packed.first)
            #expect(stored == packed)
            #expect(try stored.items(numbers: held) == items)
            packedBytes += packed.encoded().count
            bytes += items.reduce(0) { $0 + $1.count }
        }
        // Drawn texts do not shrink, and some seeds need just over three quarters.
        #expect(packedBytes < bytes * 4 / 5)
    }

    @Test func itemsStayIfTheRecordsHaveOtherNumbers() throws {
        let numbers: [Serial?] = (1...9).map { Serial(year: 2026, serial: $0) }
        let items = [Self.receipts(of: numbers, 0..<4), Self.receipts(of: numbers, 4..<9)]
        #expect(try PackedItems(items) { _, _ in numbers } != nil)
        #expect(try PackedItems(items) { _, _ in [nil] + numbers.dropFirst() as [Serial?] } == nil)
        let notice = DownlinkItem.notice(Notice(code: "N001", text: "no numbers")).encoded()
        #expect(try PackedItems([notice, notice]) { _, _ in [] } == nil)
    }
}
