import Reports

/// Column of a fact table in memory: the code of each row's value, in one, two or four bytes.
final class CodeColumn {
    /// Read access for loops, without counted references. It is valid until the column changes.
    struct Codes {
        private let bytes: UnsafeRawBufferPointer
        private let shift: Int
        private let mask: UInt32

        init(_ bytes: UnsafeRawBufferPointer, shift: Int) {
            self.bytes = bytes
            self.shift = shift
            mask = .max >> (32 - (8 << shift))
        }

        /// Reads four bytes whatever the width, so that one loop without a branch serves all widths.
        @inline(__always) subscript(row: Int) -> Int {
            Int(UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: row &<< shift, as: UInt32.self)) & mask)
        }
    }

    let values: ValueCodes
    /// Number of the last count that has used the column.
    var lastUse = 0
    private var storage = CodeColumn.zeros(0)
    private var capacity = 0
    /// Binary logarithm of the bytes of a code.
    private var shift = 0

    init(_ values: ValueCodes) { self.values = values }

    /// Makes a column from the code of each row.
    @inline(__always) convenience init(_ values: ValueCodes, rows: Int, code: (Int) -> Int) {
        self.init(values)
        shift = 2
        reserve(rows)
        let bytes = storage
        for row in 0..<rows { Self.store(code(row), at: row, 2, in: bytes) }
    }

    deinit { storage.deallocate() }

    var bytes: Int { storage.count }

    var codes: Codes { Codes(UnsafeRawBufferPointer(storage), shift: shift) }

    /// The codes, for `Reports`. They are valid until the column changes.
    var packed: PackedCodes { PackedCodes(storage.baseAddress, width: 1 << shift) }

    /// Makes room for all values in this number of rows, and returns the codes for writing.
    func packed(rows: Int) -> PackedCodes {
        while shift < Self.shift(for: values.count - 1) { widen() }
        reserve(rows)
        return packed
    }

    /// Makes room for this number of rows. New rows are empty.
    func reserve(_ rows: Int) {
        guard rows > capacity else { return }
        capacity = rows + rows / 8 + 64
        let wider = Self.zeros(capacity << shift)
        wider.copyMemory(from: UnsafeRawBufferPointer(storage))
        storage.deallocate()
        storage = wider
    }

    func set(_ code: Int, at row: Int) {
        reserve(row + 1)
        while code >> (8 << shift) != 0 { widen() }
        Self.store(code, at: row, shift, in: storage)
    }

    /// Sets some rows at once.
    ///
    /// - Parameter code: returns the code for a place in `order`, which is at most `highest`.
    @inline(__always) func fill(_ order: [Int], of rows: Int, highest: Int, code: (Int) -> Int) {
        while shift < Self.shift(for: highest) { widen() }
        reserve(rows)
        let (bytes, shift) = (storage, shift)
        for (place, row) in order.enumerated() { Self.store(code(place), at: row, shift, in: bytes) }
    }

    /// Returns the binary logarithm of the bytes that a code needs.
    static func shift(for code: Int) -> Int { code < 1 << 8 ? 0 : code < 1 << 16 ? 1 : 2 }

    private func widen() {
        precondition(shift < 2, "a column has more than 2^32 different values")
        let (narrow, wider) = (codes, Self.zeros(capacity << (shift + 1)))
        for row in 0..<capacity { Self.store(narrow[row], at: row, shift + 1, in: wider) }
        storage.deallocate()
        storage = wider
        shift += 1
    }

    @inline(__always)
    static func store(_ code: Int, at row: Int, _ shift: Int, in bytes: UnsafeMutableRawBufferPointer) {
        switch shift {
        case 0: bytes[row] = UInt8(code)
        case 1: bytes.storeBytes(of: UInt16(code).littleEndian, toByteOffset: row << 1, as: UInt16.self)
        default: bytes.storeBytes(of: UInt32(code).littleEndian, toByteOffset: row << 2, as: UInt32.self)
        }
    }

    /// Allocates four bytes more, which `Codes` reads after the last row.
    private static func zeros(_ count: Int) -> UnsafeMutableRawBufferPointer {
        let bytes = UnsafeMutableRawBufferPointer.allocate(byteCount: count + 4, alignment: 4)
        bytes.initializeMemory(as: UInt8.self, repeating: 0)
        return bytes
    }
}
