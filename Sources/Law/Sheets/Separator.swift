package import Law

/// Finds the character that separates the cells of a text.
package enum Separator {
    /// Returns the separator that gives the header with the most cells, and that header. Returns nil if no separator
    /// gives a header.
    ///
    /// - Parameter text: at most the first 64 KiB of the file. The last row can be incomplete.
    package static func find(in text: [UInt8], _ known: Headings) throws(FileProblem) -> (UInt8, TableHead)? {
        var best: (separator: UInt8, head: TableHead, width: Int)?
        var failure: FileProblem?
        for separator in separators {
            do throws(FileProblem) {
                guard let head = try TableHead(in: rows(of: text, separator), known) else { continue }
                let width = head.headings.count { !$0.isEmpty }
                if width > best?.width ?? 0 { best = (separator, head, width) }
            } catch {
                failure = failure ?? error
            }
        }
        if let best { return (best.separator, best.head) }
        if let failure { throw failure }
        return nil
    }

    /// Returns the first rows of a text without a header, by the separator that gives the most cells.
    package static func firstRows(of text: [UInt8]) -> [SheetRow] {
        separators.map { rows(of: text, $0) }.max { $0.flatMap(\.cells).count < $1.flatMap(\.cells).count } ?? []
    }

    static let separators = [UInt8(ascii: ";"), UInt8(ascii: ","), 0x09, UInt8(ascii: "|")]

    /// Returns the first rows, up to a broken one. With another separator the same row can be valid.
    static func rows(of text: [UInt8], _ separator: UInt8) -> [SheetRow] {
        var reader = DelimitedReader(separator: separator)
        var rows: [SheetRow] = []
        var start = 0
        while start < text.count, rows.count < TableHead.searchedRows {
            let end = text[start...].firstIndex { $0 == 0x0A || $0 == 0x0D }.map { $0 + 1 } ?? text.count
            guard let found = try? reader.add(text[start..<end]) else { return rows }
            rows += found
            start = end
        }
        if start == text.count, let last = try? reader.finish() { rows.append(last) }
        return rows
    }
}
