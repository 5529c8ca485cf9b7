/// A hash table that finds a byte string in a fixed set without making a `String`. It uses open addressing.
struct ByteTable: Sendable {
    private let bytes: [UInt8]
    /// The offset of each key in `bytes`, and the end of the last key.
    private let starts: [Int32]
    /// Positions of keys plus one, by hash; 0 marks a free slot. The length is a power of two.
    private let slots: [Int32]

    init(keys: [String]) {
        var bytes: [UInt8] = []
        var starts: [Int32] = [0]
        for key in keys {
            bytes.append(contentsOf: key.utf8)
            starts.append(Int32(bytes.count))
        }
        var capacity = 8
        while capacity < keys.count * 2 { capacity *= 2 }
        var slots = [Int32](repeating: 0, count: capacity)
        for (position, key) in keys.enumerated() {
            var key = key
            var slot = Int(truncatingIfNeeded: key.withUTF8(Self.hash)) & (capacity - 1)
            while slots[slot] != 0 { slot = (slot + 1) & (capacity - 1) }
            slots[slot] = Int32(position + 1)
        }
        self.bytes = bytes
        self.starts = starts
        self.slots = slots
    }

    func position(of key: String) -> Int? {
        var key = key
        return key.withUTF8 { position(of: $0) }
    }

    func position(of key: UnsafeBufferPointer<UInt8>) -> Int? {
        let mask = slots.count - 1
        var slot = Int(truncatingIfNeeded: Self.hash(key)) & mask
        while slots[slot] != 0 {
            let position = Int(slots[slot]) - 1
            if equals(key, at: position) { return position }
            slot = (slot + 1) & mask
        }
        return nil
    }

    private func equals(_ key: UnsafeBufferPointer<UInt8>, at position: Int) -> Bool {
        let range = Int(starts[position])..<Int(starts[position + 1])
        guard range.count == key.count else { return false }
        let key = UnsafeRawBufferPointer(key)
        return bytes.withUnsafeBytes { bytes in
            let known = UnsafeRawBufferPointer(rebasing: bytes[range])
            var at = 0
            while at + 8 <= key.count {
                if known.word(at) != key.word(at) { return false }
                at += 8
            }
            return known.lastWord == key.lastWord
        }
    }

    /// Reads eight bytes at a time, because each value of a card is looked up here by its path.
    private static func hash(_ key: UnsafeBufferPointer<UInt8>) -> UInt64 {
        let bytes = UnsafeRawBufferPointer(key)
        var hash = UInt64(bytes.count)
        var at = 0
        while at + 8 <= bytes.count {
            hash = mixed(hash ^ bytes.word(at))
            at += 8
        }
        return mixed(hash ^ bytes.lastWord)
    }

    private static func mixed(_ word: UInt64) -> UInt64 {
        let product = word.multipliedFullWidth(by: 0x9e37_79b9_7f4a_7c15)
        return product.high ^ product.low
    }
}

extension UnsafeRawBufferPointer {
    fileprivate func word(_ offset: Int) -> UInt64 { loadUnaligned(fromByteOffset: offset, as: UInt64.self) }

    /// The last eight bytes, or all bytes of a shorter text.
    fileprivate var lastWord: UInt64 {
        count >= 8 ? word(count - 8) : reduce(0) { $0 << 8 | UInt64($1) }
    }
}
