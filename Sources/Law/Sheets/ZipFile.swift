import CZlib
package import Law

/// A zip file, read by the directory at its end (PKWARE's APPNOTE, 4.3, with Zip64). Workbooks are zip files.
///
/// Parts are found as ECMA-376, part 2 demands: letter case and percent-encoding do not count, and a part can be stored
/// in pieces.
package struct ZipFile: Sendable {
    fileprivate struct Item {
        var isEncrypted: Bool
        var method: Int
        var packedSize: Int
        var size: Int
        var checksum: UInt32
        var offset: Int
    }

    private let bytes: [UInt8]
    /// Items by their normalised names. A valid workbook has one item for each name.
    private var items: [String: [Item]] = [:]

    /// Limit for the number of items. No workbook has so many.
    private static let itemLimit = 10_000
    /// A field with this value has its true value in a Zip64 record.
    private static let overflow = 0xFFFF_FFFF

    /// - Throws: if the file is incomplete or no zip file.
    package init(_ bytes: [UInt8]) throws(FileProblem) {
        self.bytes = bytes
        // The end record can be followed by a comment of at most 64 KiB.
        let earliest = max(0, bytes.count - 22 - 65_535)
        guard bytes.count >= 22,
            let end = (earliest...(bytes.count - 22)).last(where: { bytes[$0...].starts(with: [0x50, 0x4B, 5, 6]) })
        else { throw .cutWorkbook }
        var (count, at) = (try number(end + 10, 2), try number(end + 16, 4))
        if end >= 20, try number(end - 20, 4) == 0x0706_4B50 {
            let record = try number(end - 12, 8)
            guard try number(record, 4) == 0x0606_4B50 else { throw .cutWorkbook }
            (count, at) = (try number(record + 32, 8), try number(record + 48, 8))
        }
        guard count <= Self.itemLimit else { throw .cutWorkbook }
        for _ in 0..<count { at = try addItem(at: at) }
    }

    /// Reads an entry of the directory, and returns the position of the next one.
    private mutating func addItem(at: Int) throws(FileProblem) -> Int {
        guard try number(at, 4) == 0x0201_4B50 else { throw .cutWorkbook }
        let nameEnd = try at + 46 + number(at + 28, 2)
        let extraEnd = try nameEnd + number(at + 30, 2)
        guard extraEnd <= bytes.count else { throw .cutWorkbook }
        var sizes = [try number(at + 24, 4), try number(at + 20, 4), try number(at + 42, 4)]
        var extra = nameEnd
        while extra + 4 <= extraEnd {
            if try number(extra, 2) == 1 {
                let large = sizes.indices.filter { sizes[$0] == Self.overflow }
                for (place, field) in large.enumerated() { sizes[field] = try number(extra + 4 + 8 * place, 8) }
            }
            extra += try 4 + number(extra + 2, 2)
        }
        let item = Item(
            isEncrypted: try number(at + 8, 2) & 1 == 1, method: try number(at + 10, 2), packedSize: sizes[1],
            size: sizes[0], checksum: UInt32(try number(at + 16, 4)), offset: sizes[2])
        items[Self.normalised(bytes[(at + 46)..<nameEnd]), default: []].append(item)
        return try extraEnd + number(at + 32, 2)
    }

    /// Names of all items, in small letters.
    package var names: [String] { items.keys.sorted() }

    /// Returns the bytes of a part, or nil if there is no part of this name.
    ///
    /// - Parameter limit: limit for the unpacked bytes.
    package func part(_ name: String, limit: Int) throws(FileProblem) -> [UInt8]? {
        guard let reader = try reader(of: name) else { return nil }
        guard reader.size <= limit else { throw .largeWorkbook(.unpacked(limit)) }
        var whole: [UInt8] = []
        while let piece = try reader.next() { whole += piece }
        return whole
    }

    /// Returns nil if there is no part of this name.
    func reader(of name: String) throws(FileProblem) -> PartReader? {
        let name = Self.normalised(Array(name.utf8)[...])
        var found = items[name].map { [$0] } ?? []
        if found.isEmpty {
            while let piece = items["\(name)/[\(found.count)].piece"] { found.append(piece) }
            if let last = items["\(name)/[\(found.count)].last.piece"] {
                found.append(last)
            } else {
                guard found.isEmpty else { throw .missingPart(name) }
                return nil
            }
        }
        var pieces: [(item: Item, packed: ArraySlice<UInt8>)] = []
        for candidates in found {
            guard candidates.count == 1 else { throw .cutWorkbook }
            pieces.append((candidates[0], try packed(candidates[0])))
        }
        return try PartReader(pieces)
    }

    private func packed(_ item: Item) throws(FileProblem) -> ArraySlice<UInt8> {
        guard !item.isEncrypted else { throw .lockedWorkbook }
        guard item.method == 0 || item.method == 8 else { throw .unknownCompression }
        guard try number(item.offset, 4) == 0x0403_4B50 else { throw .cutWorkbook }
        let start = try item.offset + 30 + number(item.offset + 26, 2) + number(item.offset + 28, 2)
        guard start + item.packedSize <= bytes.count else { throw .cutWorkbook }
        return bytes[start..<(start + item.packedSize)]
    }

    /// Returns a little-endian number. No size or position in a workbook needs more than 40 bits.
    private func number(_ at: Int, _ width: Int) throws(FileProblem) -> Int {
        guard at + width <= bytes.count else { throw .cutWorkbook }
        let value = (0..<width).reduce(UInt64(0)) { $0 | UInt64(bytes[at + $1]) << (8 * $1) }
        guard value < 1 << 40 else { throw .cutWorkbook }
        return Int(value)
    }

    /// Returns the form in which names are compared. Some programs write backslashes, or a slash in front.
    private static func normalised(_ name: ArraySlice<UInt8>) -> String {
        var plain: [UInt8] = []
        var rest = name
        while var byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let encoded = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                byte = encoded
                rest.removeFirst(2)
            }
            plain.append(byte == UInt8(ascii: "\\") ? UInt8(ascii: "/") : (65...90).contains(byte) ? byte + 32 : byte)
        }
        return String(decoding: plain.drop { $0 == UInt8(ascii: "/") }, as: UTF8.self)
    }
}

/// Unpacks a part of a zip file in pieces, so that a large sheet is never in memory as a whole.
final class PartReader {
    /// Number of unpacked bytes that the directory states.
    let size: Int
    private var items: ArraySlice<(item: ZipFile.Item, packed: ArraySlice<UInt8>)>
    /// zlib keeps the address of its stream, so the stream must not move.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    /// Progress in the first of `items`.
    private var done: (packed: Int, plain: Int, checksum: uLong) = (0, 0, 0)

    private static let pieceBytes = 128 * 1024

    fileprivate init(_ items: [(item: ZipFile.Item, packed: ArraySlice<UInt8>)]) throws(FileProblem) {
        self.items = items[...]
        size = items.reduce(0) { $0 + $1.item.size }
        stream.initialize(to: z_stream())
        // A negative window size means data without zlib's own header.
        guard inflateInit2_(stream, -15, zlibVersion(), Int32(MemoryLayout<z_stream>.size)) == Z_OK else {
            throw .cutWorkbook
        }
    }

    deinit {
        inflateEnd(stream)
        stream.deallocate()
    }

    /// Returns the next bytes, or nil at the end.
    ///
    /// - Throws: if the bytes are not those that the directory describes.
    func next() throws(FileProblem) -> [UInt8]? {
        guard let (item, packed) = items.first else { return nil }
        let rest = packed.dropFirst(done.packed)
        let (plain, used, isEnd) = item.method == 8 && item.size > 0 ? try inflated(rest) : stored(rest, of: item)
        done.packed += used
        done.plain += plain.count
        if !plain.isEmpty { done.checksum = crc32_z(done.checksum, plain, plain.count) }
        guard done.plain <= item.size else { throw .cutWorkbook }
        if isEnd {
            guard done.plain == item.size, done.checksum == item.checksum else { throw .cutWorkbook }
            items.removeFirst()
            done = (0, 0, 0)
            inflateReset(stream)
        }
        return plain
    }

    private func stored(_ rest: ArraySlice<UInt8>, of item: ZipFile.Item) -> ([UInt8], Int, Bool) {
        guard item.size > 0 else { return ([], 0, true) }
        let piece = rest.prefix(Self.pieceBytes)
        return (Array(piece), piece.count, piece.count == rest.count)
    }

    private func inflated(_ rest: ArraySlice<UInt8>) throws(FileProblem) -> ([UInt8], Int, Bool) {
        var status = Z_OK
        let offered = UInt32(clamping: rest.count)
        let plain = [UInt8](unsafeUninitializedCapacity: Self.pieceBytes) { room, count in
            rest.withUnsafeBufferPointer { input in
                // zlib declares its input as mutable, but does not change it.
                stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
                stream.pointee.avail_in = offered
                stream.pointee.next_out = room.baseAddress
                stream.pointee.avail_out = UInt32(Self.pieceBytes)
                status = inflate(stream, Z_NO_FLUSH)
            }
            count = Self.pieceBytes - Int(stream.pointee.avail_out)
        }
        // zlib reports an error if it cannot make progress.
        guard status == Z_OK || status == Z_STREAM_END else { throw .cutWorkbook }
        return (plain, Int(offered - stream.pointee.avail_in), status == Z_STREAM_END)
    }
}

extension FileProblem {
    private static let savingAgain = Labels(
        en: "Open it in Excel, save it again and submit the new file.",
        kk: "Excel-де ашып, қайта сақтап, жаңа файлды тапсырыңыз.",
        ru: "Откройте её в Excel, сохраните заново и передайте новый файл.")

    static let cutWorkbook = FileProblem(
        Labels(
            en: "The workbook is damaged or incomplete.", kk: "Excel кітабы бүлінген не толық емес.",
            ru: "Книга повреждена или неполна."), remedy: savingAgain)

    static let unknownCompression = FileProblem(
        Labels(
            en: "The workbook is packed by a method that its standard does not allow.",
            kk: "Excel кітабы стандарты рұқсат етпейтін әдіспен сығылған.",
            ru: "Книга сжата способом, которого её стандарт не допускает."), remedy: savingAgain)

    static func missingPart(_ name: String) -> FileProblem {
        let name = name.excerpt
        return FileProblem(
            Labels(
                en: "The workbook is damaged: its part «\(name)» is missing.",
                kk: "Excel кітабы бүлінген: оның «\(name)» бөлігі жоқ.",
                ru: "Книга повреждена: в ней нет части «\(name)»."),
            remedy: Labels(
                en: "Make the file again with the program that wrote it.",
                kk: "Файлды оны жазған бағдарламамен қайта жасаңыз.",
                ru: "Создайте файл заново в программе, которая его записала."))
    }

    static let lockedWorkbook = FileProblem.named(
        en: "a workbook with a password", kk: "құпиясөзі бар кітап", ru: "книга с паролем")
}
