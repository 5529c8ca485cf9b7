package import Records
package import Vault

/// An item of a territory's downlink. Its position is not part of the item. Positions are consecutive from 1.
package enum DownlinkItem: Hashable, Sendable {
    case receipts(Receipts)
    case entry(ForeignEntry)
    case notice(Notice)
    /// Numbers of a record that the centre has transferred to the territory. Follows the entries of the record.
    case held(TransferredRecord)
}

/// The centre's results for consecutive entries of the territory's log.
package struct Receipts: Hashable, Sendable {
    package var author: AuthorNumber
    package var first: EntryIndex
    /// Year of the confirmed numbers.
    package var year: UInt16
    /// Confirmed serial of each entry, or 0 for an entry that gets none (access and control entries). Empty if the
    /// receipts carry only findings, for entries whose numbers were sent earlier.
    package var confirmed: [UInt32]
    package var findings: [Finding]

    package init(
        author: AuthorNumber, first: EntryIndex, year: UInt16, confirmed: [UInt32], findings: [Finding]
    ) {
        self.author = author
        self.first = first
        self.year = year
        self.confirmed = confirmed
        self.findings = findings
    }
}

/// A result of a national rule for an accepted document.
package struct Finding: Hashable, Sendable {
    package enum Severity: UInt8, Hashable, Sendable, CaseIterable {
        case information = 1
        case warning = 2
        case error = 3
    }

    /// Position of the entry, counted from the first entry of the receipts.
    package var offset: UInt32
    /// Code of the rule, such as V109 or V606.
    package var code: String
    /// Dotted path of the field, or empty for the document as a whole.
    package var field: String
    package var severity: Severity
    /// True if the finding was sent earlier and no longer holds.
    package var isWithdrawn: Bool

    package init(offset: UInt32, code: String, field: String, severity: Severity, isWithdrawn: Bool = false) {
        self.isWithdrawn = isWithdrawn
        self.offset = offset
        self.code = code
        self.field = field
        self.severity = severity
    }
}

/// An entry of another author on a record that this territory holds, with the keys of its blocks.
package struct ForeignEntry: Hashable, Sendable {
    package var at: LogAddress
    package var bytes: [UInt8]
    /// Salt of the author's nonces when the entry was written.
    package var nonceSalt: UInt64
    package var granted: [GrantedLeaf]

    package struct GrantedLeaf: Hashable, Sendable {
        package var leaf: UInt64
        package var key: Secret

        package init(leaf: UInt64, key: Secret) {
            self.leaf = leaf
            self.key = key
        }
    }

    package init(at: LogAddress, bytes: [UInt8], nonceSalt: UInt64, granted: [GrantedLeaf]) {
        self.at = at
        self.bytes = bytes
        self.nonceSalt = nonceSalt
        self.granted = granted
    }
}

/// A message from the centre to the territory's operator.
package struct Notice: Hashable, Sendable {
    package var code: String
    package var text: String

    package init(code: String, text: String) {
        self.code = code
        self.text = text
    }
}

/// Each item is one field of `Schema/downlink.proto`.
extension DownlinkItem {
    package func encoded() -> [UInt8] {
        var writer = ProtoWriter(reserving: 256)
        switch self {
        case .receipts(let receipts): writer.present(1, PackedReceipts(receipts))
        case .entry(let entry): writer.present(2, entry)
        case .notice(let notice): writer.present(3, notice)
        case .held(let record): writer.present(4, record)
        }
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        guard bytes.count <= Limits.batchBytes else { throw .tooLarge("item", limit: Limits.batchBytes) }
        self = try ProtoReader.reading(bytes) { (reader: inout ProtoReader) throws(WireError) in
            guard let tag = try reader.next(), tag.form == ProtoWriter.lengthForm else { throw .missing("item") }
            let item: DownlinkItem
            switch tag.field {
            case 1: item = .receipts(try (reader.value("receipts") as PackedReceipts).receipts())
            case 2: item = .entry(try reader.value("entry"))
            case 3: item = .notice(try reader.value("notice"))
            case 4: item = .held(try reader.value("record"))
            default: throw .unknownField(tag.field, of: "item")
            }
            guard reader.isAtEnd else { throw .unknownField(0, of: "item") }
            return item
        }
    }
}

/// Receipts with the short form of their confirmed numbers.
private struct PackedReceipts: WireMessage {
    var author = AuthorNumber(0)
    var first: EntryIndex = 0
    var year: UInt16 = 0
    var codes: [UInt64] = []
    var findings: [Finding] = []

    static var blank: PackedReceipts { PackedReceipts() }

    private init() {}

    init(_ receipts: Receipts) {
        (author, first, year) = (receipts.author, receipts.first, receipts.year)
        (codes, findings) = (ConfirmedNumbers.packed(receipts.confirmed), receipts.findings)
    }

    func receipts() throws(WireError) -> Receipts {
        Receipts(
            author: author, first: first, year: year, confirmed: try ConfirmedNumbers.unpacked(codes),
            findings: findings)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author.number)
        try coder.index(2, &first)
        try coder.value(3, &year, "year")
        try coder.code(4, packed: &codes, "receipts", most: Limits.batchEntries)
        try coder.list(5, &findings, "receipts", most: Limits.batchEntries)
        try coder.check(
            findings.allSatisfy { codes.isEmpty ? first + UInt64($0.offset) < 1 << 40 : $0.offset < codes.count },
            .outOfRange("finding"))
    }
}

extension Finding.Severity: NumberValue {}

extension Finding: WireMessage {
    static var blank: Finding { Finding(offset: 0, code: "", field: "", severity: .information) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &offset, "offset")
        try coder.value(2, &code, "code")
        try coder.value(3, &field, "field")
        try coder.required(4, &severity, "severity")
        try coder.value(5, &isWithdrawn, "withdrawn")
    }
}

extension ForeignEntry: WireMessage {
    static var blank: ForeignEntry { ForeignEntry(at: LogAddress(packed: 0), bytes: [], nonceSalt: 0, granted: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.address(1, &at)
        try coder.value(3, &bytes, "entry", limit: Limits.storedEntryBytes)
        try coder.list(4, &granted, "granted")
        try coder.fixed(5, &nonceSalt, "salt")
    }
}

extension ForeignEntry.GrantedLeaf: WireMessage {
    static var blank: Self { Self(leaf: 0, key: Secret()) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &leaf, "leaf")
        try coder.check(leaf < KeyTree.leafCount, .outOfRange("leaf"))
        try coder.required(2, &key, "key")
    }
}

extension Notice: WireMessage {
    static var blank: Notice { Notice(code: "", text: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &code, "code")
        try coder.value(2, &text, "text")
    }
}

/// Short form of confirmed numbers: 0 for none, else 1 + zigzag of the distance to the expected number, which is the
/// previous one + 1.
private enum ConfirmedNumbers {
    static func packed(_ serials: [UInt32]) -> [UInt64] {
        var previous: Int64 = 0
        return serials.map { serial in
            guard serial != 0 else { return 0 }
            let step = Int64(serial) - (previous + 1)
            previous = Int64(serial)
            return 1 + step.coded
        }
    }

    static func unpacked(_ codes: [UInt64]) throws(WireError) -> [UInt32] {
        var previous: Int64 = 0
        var serials: [UInt32] = []
        serials.reserveCapacity(codes.count)
        for code in codes {
            guard code != 0 else {
                serials.append(0)
                continue
            }
            let folded = code - 1
            guard folded < 1 << 40 else { throw .outOfRange("confirmed number") }
            let step = Int64(folded >> 1) ^ -Int64(folded & 1)
            previous += 1 + step
            guard let serial = UInt32(exactly: previous), serial > 0 else { throw .outOfRange("confirmed number") }
            serials.append(serial)
        }
        return serials
    }
}
