#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Mapping of all compared values to integers. A text or subject has the same number in every table, so joins compare
/// integers, too.
struct CountNumbers {
    /// Number of an empty column. No field can have this value, because amounts have at most 18 digits.
    static let absent = Int64.min

    private(set) var texts = TextNumbers()
    private var subjects = PairTable()
    private var setsByText = PairTable()
    /// Range of each set in `elements`, by the number of the set.
    private var sets: [Range<Int>] = []
    private var elements: [Int64] = []

    mutating func text(_ bytes: UnsafeRawBufferPointer) -> Int64 { texts.number(bytes) }

    mutating func text(_ text: String) -> Int64 {
        var text = text
        return text.withUTF8 { texts.number(UnsafeRawBufferPointer($0)) }
    }

    /// Returns the number of a subject. Numbers are small, because `GroupedMembers` uses them as array indices.
    mutating func subject(_ subject: Int64) -> Int64 { subjects.insert(subject, 0, Int64(subjects.count)).value }

    /// Returns the number of a set that is stored as `,A,B,`.
    mutating func set(_ bytes: UnsafeRawBufferPointer) -> Int64 {
        let text = texts.number(bytes)
        let (number, isNew) = setsByText.insert(text, 0, Int64(sets.count))
        guard isNew else { return number }
        let start = elements.count
        for element in bytes.split(separator: UInt8(ascii: ",")) {
            elements.append(texts.number(UnsafeRawBufferPointer(rebasing: element)))
        }
        sets.append(start..<elements.count)
        return number
    }

    /// Returns the range of a set's elements. `element(at:)` returns each element.
    func elements(ofSet number: Int64) -> Range<Int> { sets[Int(number)] }

    func element(at place: Int) -> Int64 { elements[place] }

    /// Returns a set as it is stored: `,A,B,`.
    func text(ofSet number: Int64) -> String { elements(ofSet: number).reduce(",") { $0 + texts[elements[$1]] + "," } }
}

/// Table of texts, numbered from 0 in order of arrival and found by their bytes.
struct TextNumbers {
    private var slots = [Int32](repeating: -1, count: 1024)
    private var hashes: [UInt32] = []
    private var bytes: [UInt8] = []
    private var ends: [Int] = []

    subscript(number: Int64) -> String {
        String(decoding: bytes[start(of: Int(number))..<ends[Int(number)]], as: UTF8.self)
    }

    mutating func number(_ text: UnsafeRawBufferPointer) -> Int64 {
        if ends.count * 2 >= slots.count { widen() }
        let hash = Self.hash(text)
        var slot = Int(hash) & (slots.count - 1)
        while slots[slot] >= 0 {
            let held = Int(slots[slot])
            if hashes[held] == hash, isEqual(held, text) { return Int64(held) }
            slot = (slot + 1) & (slots.count - 1)
        }
        slots[slot] = Int32(ends.count)
        hashes.append(hash)
        bytes.append(contentsOf: text)
        ends.append(bytes.count)
        return Int64(ends.count - 1)
    }

    private func start(of number: Int) -> Int { number == 0 ? 0 : ends[number - 1] }

    private func isEqual(_ number: Int, _ text: UnsafeRawBufferPointer) -> Bool {
        let start = start(of: number)
        guard ends[number] - start == text.count else { return false }
        guard let other = text.baseAddress, !text.isEmpty else { return true }
        return bytes.withUnsafeBytes { $0.baseAddress.map { memcmp($0 + start, other, text.count) == 0 } ?? false }
    }

    private mutating func widen() {
        slots = [Int32](repeating: -1, count: slots.count * 2)
        for (number, hash) in hashes.enumerated() {
            var slot = Int(hash) & (slots.count - 1)
            while slots[slot] >= 0 { slot = (slot + 1) & (slots.count - 1) }
            slots[slot] = Int32(number)
        }
    }

    /// Hashes eight bytes at a time. The hash need not resist attacks: the texts are codes, case numbers and names of
    /// documents.
    private static func hash(_ text: UnsafeRawBufferPointer) -> UInt32 {
        var hash = UInt64(truncatingIfNeeded: text.count) &* 0x9E37_79B9_7F4A_7C15
        var at = 0
        while at + 8 <= text.count {
            hash = PairTable.mixed(hash ^ text.loadUnaligned(fromByteOffset: at, as: UInt64.self))
            at += 8
        }
        var rest: UInt64 = 0
        while at < text.count {
            rest = rest << 8 | UInt64(text[at])
            at += 1
        }
        return UInt32(truncatingIfNeeded: PairTable.mixed(hash ^ rest) >> 32)
    }
}

/// Hash table from pairs of integers to integers. The first of a pair is never `CountNumbers.absent`, which marks a
/// free slot.
struct PairTable {
    private struct Slot {
        var first = CountNumbers.absent
        var second: Int64 = 0
        var value: Int64 = 0
    }

    private var slots = [Slot](repeating: Slot(), count: 16)
    private(set) var count = 0

    func value(_ first: Int64, _ second: Int64) -> Int64? {
        let slot = slots[place(of: first, second)]
        return slot.first == CountNumbers.absent ? nil : slot.value
    }

    /// Returns the stored value of the pair. Stores `value` if the pair is new.
    @discardableResult
    mutating func insert(_ first: Int64, _ second: Int64, _ value: Int64) -> (value: Int64, isNew: Bool) {
        if count * 2 >= slots.count { widen() }
        let place = place(of: first, second)
        guard slots[place].first == CountNumbers.absent else { return (slots[place].value, false) }
        slots[place] = Slot(first: first, second: second, value: value)
        count += 1
        return (value, true)
    }

    /// Stores `value` unless the pair has a greater value.
    mutating func raise(_ first: Int64, _ second: Int64, to value: Int64) {
        guard insert(first, second, value).value < value else { return }
        slots[place(of: first, second)].value = value
    }

    /// Calls `body` for each pair with its value, in no particular order.
    func forEach(_ body: (_ first: Int64, _ second: Int64, _ value: Int64) -> Void) {
        for slot in slots where slot.first != CountNumbers.absent { body(slot.first, slot.second, slot.value) }
    }

    /// Finds the slot of a pair, or the free slot for it.
    private func place(of first: Int64, _ second: Int64) -> Int {
        let mixed = Self.mixed(UInt64(bitPattern: first) ^ Self.mixed(UInt64(bitPattern: second)))
        var place = Int(truncatingIfNeeded: mixed >> 20) & (slots.count - 1)
        while slots[place].first != CountNumbers.absent, slots[place].first != first || slots[place].second != second {
            place = (place + 1) & (slots.count - 1)
        }
        return place
    }

    private mutating func widen() {
        let held = slots
        slots = [Slot](repeating: Slot(), count: held.count * 2)
        for slot in held where slot.first != CountNumbers.absent { slots[place(of: slot.first, slot.second)] = slot }
    }

    static func mixed(_ value: UInt64) -> UInt64 {
        let product = (value &+ 0x9E37_79B9_7F4A_7C15) &* 0xBF58_476D_1CE4_E5B9
        return product ^ product >> 32
    }
}
