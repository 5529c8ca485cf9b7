/// Bytes of a column in `ColumnFiles`: the number of values, an integer for each value, the texts, and each row's code.
///
/// A value's integer is the value itself, or the length of its text. Integers have eight bytes, and codes as few as
/// `CodeColumn` needs. Values are numbered anew in row order, so nothing remains of values that no row has any more.
enum ColumnEncoding {
    static func append(_ integers: [Int64], to bytes: inout [UInt8]) {
        integers.map(\.littleEndian).withUnsafeBytes { bytes += $0 }
    }

    static func integers(in bytes: ArraySlice<UInt8>) -> [Int64] {
        bytes.withUnsafeBytes { bytes in
            (0..<bytes.count / 8).map {
                Int64(littleEndian: bytes.loadUnaligned(fromByteOffset: 8 * $0, as: Int64.self))
            }
        }
    }

    /// - Parameter order: rows of the column to encode.
    static func append(_ column: CodeColumn, _ order: [Int], to bytes: inout [UInt8]) {
        let (codes, values) = (column.codes, column.values)
        var renumbered = [UInt32](repeating: 0, count: values.count)
        var used: [Int] = []
        for row in order where codes[row] != 0 && renumbered[codes[row]] == 0 {
            used.append(codes[row])
            renumbered[codes[row]] = UInt32(used.count)
        }
        append([Int64(used.count)], to: &bytes)
        if values.form == .integer {
            let integers = values.integers
            append(used.map { integers[$0] }, to: &bytes)
        } else {
            append(used.map { Int64(values.bytes(of: $0).count) }, to: &bytes)
            for code in used { bytes += values.bytes(of: code) }
        }
        guard !used.isEmpty else { return }
        let (start, shift) = (bytes.count, CodeColumn.shift(for: used.count))
        // `CodeColumn.Codes` reads up to three bytes after the last code.
        bytes += repeatElement(0, count: order.count << shift + 3)
        bytes.withUnsafeMutableBytes { bytes in
            let target = UnsafeMutableRawBufferPointer(rebasing: bytes[start...])
            for (place, row) in order.enumerated() {
                CodeColumn.store(Int(renumbered[codes[row]]), at: place, shift, in: target)
            }
        }
    }

    /// Fills an empty column from bytes that `append` has written.
    ///
    /// - Parameters:
    ///   - order: row in the column of each encoded row.
    ///   - rows: number of rows of the column.
    static func read(_ bytes: ArraySlice<UInt8>, into column: CodeColumn, _ order: [Int], rows: Int) {
        let (count, values) = (Int(integers(in: bytes.prefix(8))[0]), column.values)
        guard count > 0 else { return }
        let integers = integers(in: bytes.dropFirst(8).prefix(8 * count))
        bytes.dropFirst(8 + 8 * count).withUnsafeBytes { bytes in
            let start = values.form == .integer ? 0 : Int(integers.reduce(0, +))
            let renumbered = values.insert(distinct: integers, .init(rebasing: bytes[..<start]))
            let codes = CodeColumn.Codes(.init(rebasing: bytes[start...]), shift: CodeColumn.shift(for: count))
            column.fill(order, of: rows, highest: renumbered.max() ?? 0) { renumbered[codes[$0]] }
        }
    }
}
