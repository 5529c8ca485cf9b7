package import Records

/// Consecutive downlink items in the short form in which the centre keeps them. Confirmed numbers are left out, because
/// the centre's records have them.
package struct PackedItems: Hashable, Sendable {
    /// First entry whose number is left out. Stored beside the bytes.
    package private(set) var first: LogAddress
    /// Year of the numbers that are left out.
    private var year: UInt16 = 0
    /// Number of entries of each item; 0 for an item that is kept whole.
    private var counts: [UInt64] = []
    /// Findings of the items without numbers. Offsets count from `first`.
    private var findings: [Finding] = []
    /// Items that are kept whole, such as findings that were sent after the numbers.
    private var whole: [[UInt8]] = []

    /// Returns the confirmed numbers of consecutive entries; nil for an entry without one.
    package typealias Numbers = (_ first: LogAddress, _ count: Int) throws -> [Serial?]

    private init(first: LogAddress) { self.first = first }

    /// Packs items. Returns nil if none of them has numbers, or if unpacking would not give the same bytes.
    package init?(_ items: [[UInt8]], numbers: Numbers) throws {
        let read = items.map { bytes -> Receipts? in
            guard case .receipts(let receipts)? = try? DownlinkItem(decoding: bytes), !receipts.confirmed.isEmpty
            else { return nil }
            return receipts
        }
        guard let begin = read.lazy.compactMap(\.self).first else { return nil }
        self.init(first: LogAddress(author: begin.author, index: begin.first))
        year = read.lazy.compactMap { $0?.year }.first { $0 > 0 } ?? 0
        var next = begin.first
        for (bytes, receipts) in zip(items, read) {
            guard let receipts, receipts.author == begin.author, receipts.first == next,
                receipts.year == (receipts.confirmed.allSatisfy { $0 == 0 } ? 0 : year)
            else {
                counts.append(0)
                whole.append(bytes)
                continue
            }
            for var finding in receipts.findings {
                finding.offset += UInt32(next - begin.first)
                findings.append(finding)
            }
            counts.append(UInt64(receipts.confirmed.count))
            next += EntryIndex(receipts.confirmed.count)
        }
        guard findings.count <= Limits.batchEntries, try self.items(numbers: numbers) == items else { return nil }
    }

    /// Returns the items as they were before they were packed.
    package func items(numbers: Numbers) throws -> [[UInt8]] {
        let serials = try numbers(first, Int(counts.reduce(0, +))).map { number in
            number.map { $0.year == year ? $0.serial : 0 } ?? 0
        }
        var (place, kept, found) = (0, 0, 0)
        return counts.map { count in
            guard count > 0 else {
                kept += 1
                return whole[kept - 1]
            }
            let end = place + Int(count)
            var own: [Finding] = []
            while found < findings.count, findings[found].offset < end {
                own.append(findings[found])
                own[own.count - 1].offset -= UInt32(place)
                found += 1
            }
            let confirmed = Array(serials[place..<end])
            let receipts = Receipts(
                author: first.author, first: first.index + EntryIndex(place),
                year: confirmed.allSatisfy { $0 == 0 } ? 0 : year, confirmed: confirmed, findings: own)
            place = end
            return DownlinkItem.receipts(receipts).encoded()
        }
    }
}

/// `PackedItems` of `Schema/downlink.proto`.
extension PackedItems: WireMessage {
    static var blank: PackedItems { PackedItems(first: LogAddress(packed: 0)) }

    /// Greatest number of items in one message.
    package static let most = 1 << 6

    package func encoded() -> [UInt8] { encodedFields }

    /// - Parameter first: entry that is stored beside the bytes.
    package init(decoding bytes: [UInt8], first: LogAddress) throws(WireError) {
        self = try ProtoReader.reading(bytes) { (reader: inout ProtoReader) throws(WireError) in
            try reader.message(.blank)
        }
        self.first = first
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &year, "year")
        try coder.code(2, packed: &counts, "counts", most: Self.most)
        try coder.list(3, &findings, "findings", most: Limits.batchEntries)
        try coder.list(4, &whole, "items", most: Self.most, limit: Limits.batchBytes)
        try coder.check(
            counts.allSatisfy { $0 <= Limits.batchEntries } && counts.count { $0 == 0 } == whole.count,
            .outOfRange("counts"))
    }
}
