#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Values of columns, numbered from 1 in order of arrival. Code 0 stands for an empty column.
///
/// Codes differ from node to node, so no figure may depend on their order.
final class ValueCodes {
    enum Form { case integer, text, set }

    let form: Form
    /// Number of codes, with code 0.
    private(set) var count = 1
    /// Value of each code of the form `integer`.
    private(set) var integers: [Int64] = [0]
    /// Values that the sets consist of; nil for other forms.
    let elements: ValueCodes?
    /// Codes in `elements`. Those of set `code` are at `memberEnds[code]..<memberEnds[code + 1]`.
    private(set) var members: [UInt32] = []
    private(set) var memberEnds = [0, 0]
    private var texts: [UInt8] = []
    private var textEnds = [0]
    /// Hash table of codes with open addressing; 0 marks a free slot.
    private var slots = [UInt32](repeating: 0, count: 16)

    init(_ form: Form) {
        self.form = form
        elements = form == .set ? ValueCodes(.text) : nil
    }

    var bytes: Int {
        8 * (integers.capacity + memberEnds.capacity + textEnds.capacity) + 4 * (members.capacity + slots.capacity)
            + texts.capacity + (elements?.bytes ?? 0)
    }

    /// Value of each code as a number. A text counts as 0, because an edition can ask for the sum of any field.
    var numbers: [Int64] { form == .integer ? integers : Array(repeating: 0, count: count) }

    func text(of code: Int) -> String { String(decoding: bytes(of: code), as: UTF8.self) }

    func bytes(of code: Int) -> ArraySlice<UInt8> { texts[textEnds[code - 1]..<textEnds[code]] }

    /// Returns the code of an integer; 0 if no row ever had it.
    func find(_ integer: Int64) -> Int { Int(slots[slot(of: integer)]) }

    /// Returns the code of a text; 0 if no row ever had it.
    func find(_ text: String) -> Int {
        var text = text
        return text.withUTF8 { Int(slots[slot(of: UnsafeRawBufferPointer($0))]) }
    }

    func insert(_ integer: Int64) -> Int {
        let slot = slot(of: integer)
        guard slots[slot] == 0 else { return Int(slots[slot]) }
        integers.append(integer)
        return occupy(slot)
    }

    /// - Parameter text: a set is written as `,A,B,`.
    func insert(_ text: UnsafeRawBufferPointer) -> Int {
        let slot = slot(of: text)
        guard slots[slot] == 0 else { return Int(slots[slot]) }
        texts.append(contentsOf: text)
        textEnds.append(texts.count)
        if let elements {
            for element in text.split(separator: UInt8(ascii: ",")) {
                members.append(UInt32(elements.insert(UnsafeRawBufferPointer(rebasing: element))))
            }
            memberEnds.append(members.count)
        }
        return occupy(slot)
    }

    /// Inserts values that differ from each other, and returns code 0 followed by their codes.
    ///
    /// - Parameter numbers: the integers, or the lengths of the texts in `bytes`.
    func insert(distinct numbers: [Int64], _ bytes: UnsafeRawBufferPointer) -> [Int] {
        widen(for: count + numbers.count)
        if form == .integer { return [0] + numbers.map { insert($0) } }
        let ends = numbers.reduce(into: [0]) { $0.append($0[$0.count - 1] + Int($1)) }
        func text(_ place: Int) -> UnsafeRawBufferPointer { .init(rebasing: bytes[ends[place]..<ends[place + 1]]) }
        if form == .set { return [0] + numbers.indices.map { insert(text($0)) } }
        return [0] + insert(distinct: numbers.count, text)
    }

    /// Works in short loops, in which the CPU can wait for several cache misses at once.
    @inline(__always)
    private func insert(distinct number: Int, _ text: (Int) -> UnsafeRawBufferPointer) -> [Int] {
        let mask = slots.count - 1
        let starts = (0..<number).map { Self.hash(text($0)) & mask }
        var codes = slots.withUnsafeBufferPointer { slots in starts.map { Int(slots[$0]) } }
        for place in 0..<number where codes[place] != 0 && !isEqual(codes[place], text(place)) {
            codes[place] = Int(slots[slot(of: text(place))])
        }
        let new = codes.indices.filter { codes[$0] == 0 }
        // Further values would otherwise double the arrays.
        texts.reserveCapacity(new.reduce(texts.count) { $0 + text($1).count } / 8 * 9)
        textEnds.reserveCapacity((count + new.count) / 8 * 9)
        for place in new {
            texts += text(place)
            textEnds.append(texts.count)
        }
        let first = count
        slots.withUnsafeMutableBufferPointer { slots in
            for (offset, place) in new.enumerated() {
                var slot = starts[place]
                while slots[slot] != 0 { slot = (slot + 1) & mask }
                slots[slot] = UInt32(first + offset)
                codes[place] = first + offset
            }
        }
        count += new.count
        return codes
    }

    private func occupy(_ slot: Int) -> Int {
        slots[slot] = UInt32(count)
        count += 1
        widen(for: count)
        return count - 1
    }

    /// Makes the hash table large enough for this number of codes.
    private func widen(for codes: Int) {
        guard codes * 2 > slots.count else { return }
        var wider = [UInt32](repeating: 0, count: 1 << (Int.bitWidth - (codes * 2 - 1).leadingZeroBitCount))
        let (integers, ends, mask) = (integers, textEnds, wider.count - 1)
        texts.withUnsafeBytes { texts in
            for code in 1..<count {
                var slot =
                    form == .integer
                    ? Self.hash(integers[code]) & mask
                    : Self.hash(UnsafeRawBufferPointer(rebasing: texts[ends[code - 1]..<ends[code]])) & mask
                while wider[slot] != 0 { slot = (slot + 1) & mask }
                wider[slot] = UInt32(code)
            }
        }
        slots = wider
    }

    /// Finds the slot of an integer, or the free slot for it.
    private func slot(of integer: Int64) -> Int {
        let mask = slots.count - 1
        var slot = Self.hash(integer) & mask
        while slots[slot] != 0, integers[Int(slots[slot])] != integer { slot = (slot + 1) & mask }
        return slot
    }

    /// Finds the slot of a text, or the free slot for it.
    private func slot(of text: UnsafeRawBufferPointer) -> Int {
        let mask = slots.count - 1
        var slot = Self.hash(text) & mask
        while slots[slot] != 0, !isEqual(Int(slots[slot]), text) { slot = (slot + 1) & mask }
        return slot
    }

    private func isEqual(_ code: Int, _ text: UnsafeRawBufferPointer) -> Bool {
        let start = textEnds[code - 1]
        guard textEnds[code] - start == text.count else { return false }
        guard let other = text.baseAddress, !text.isEmpty else { return true }
        return texts.withUnsafeBytes { $0.baseAddress.map { memcmp($0 + start, other, text.count) == 0 } ?? false }
    }

    /// Senders choose values, so the start of a hash is secret. Otherwise cards could be made to fill one slot.
    private static let seed = Int64.random(in: .min ... .max)

    static func hash(_ integer: Int64) -> Int {
        let product = UInt64(bitPattern: integer ^ seed).multipliedFullWidth(by: 0xBF58_476D_1CE4_E5B9)
        let folded = (product.high ^ product.low) &* 0x9E37_79B9_7F4A_7C15
        return Int(truncatingIfNeeded: folded ^ folded >> 32)
    }

    private static func hash(_ text: UnsafeRawBufferPointer) -> Int {
        var (state, at) = (text.count, 0)
        while at + 8 <= text.count {
            state = hash(Int64(state) ^ text.loadUnaligned(fromByteOffset: at, as: Int64.self))
            at += 8
        }
        var rest: Int64 = 0
        for place in at..<text.count { rest = rest << 8 | Int64(text[place]) }
        return hash(Int64(state) ^ rest)
    }
}
