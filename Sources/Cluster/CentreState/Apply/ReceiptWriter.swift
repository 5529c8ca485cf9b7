import Law
import Records
import Wire

/// Confirmed number of a document, with the findings of the national rules.
struct DocumentReceipt {
    var confirmed: Serial
    var findings: [Law.Finding]
}

/// Packs the receipts of a batch into downlink items. Each item covers consecutive entries with numbers of one year.
struct ReceiptWriter {
    private let author: AuthorNumber
    private let first: EntryIndex
    private var next: EntryIndex
    private var stretches: [Receipts] = []
    /// Greatest number of entries in an item. An item of this size is far smaller than a downlink message may be.
    private static let longest = 4096

    init(author: AuthorNumber, first: EntryIndex) {
        self.author = author
        self.first = first
        next = first
    }

    /// Adds an access or control entry, which has no number.
    mutating func addNothing() {
        append(0, year: stretches.last?.year ?? 0)
    }

    /// Adds a moved entry that was applied before at another address.
    ///
    /// - Parameter receipt: the number that the entry got then. Nil if it got none.
    mutating func addRepeated(_ receipt: DocumentReceipt?) {
        if let receipt { add(receipt) } else { addNothing() }
    }

    mutating func add(_ receipt: DocumentReceipt) {
        append(receipt.confirmed.serial, year: receipt.confirmed.year)
        guard let last = stretches.indices.last else { return }
        let offset = UInt32(stretches[last].confirmed.count - 1)
        for finding in receipt.findings {
            stretches[last].findings.append(Wire.Finding(finding, offset: offset))
        }
    }

    /// Adds a finding that was made after its entry. Returns false if the entry is not in this batch.
    mutating func add(_ report: FindingReport) -> Bool {
        guard report.at.author == author else { return false }
        let place = stretches.firstIndex { stretch in
            report.at.index >= stretch.first && report.at.index < stretch.first + EntryIndex(stretch.confirmed.count)
        }
        guard let place else { return false }
        let offset = UInt32(report.at.index - stretches[place].first)
        if report.isWithdrawn {
            // The finding was not sent yet, so removing it is enough.
            stretches[place].findings.removeAll {
                $0.offset == offset && $0.code == report.finding.code && $0.field == report.finding.path
            }
        } else {
            stretches[place].findings.append(Wire.Finding(report.finding, offset: offset))
        }
        return true
    }

    /// Packs findings about entries whose receipts were sent before.
    static func findings(_ reports: [FindingReport], of author: AuthorNumber) -> [DownlinkItem] {
        var items: [DownlinkItem] = []
        for start in stride(from: 0, to: reports.count, by: longest) {
            let part = reports[start..<min(start + longest, reports.count)]
            guard let first = part.map(\.at.index).min(), let last = part.map(\.at.index).max() else { continue }
            guard last - first <= UInt64(UInt32.max) else {
                // The entries are too far apart for the offsets of one item.
                items += part.flatMap { findings([$0], of: author) }
                continue
            }
            let entries = part.map {
                Wire.Finding($0.finding, offset: UInt32($0.at.index - first), isWithdrawn: $0.isWithdrawn)
            }
            items.append(.receipts(Receipts(author: author, first: first, year: 0, confirmed: [], findings: entries)))
        }
        return items
    }

    private mutating func append(_ serial: UInt32, year: UInt16) {
        if let last = stretches.indices.last, stretches[last].confirmed.count < Self.longest,
            stretches[last].year == year || serial == 0 || stretches[last].confirmed.allSatisfy({ $0 == 0 })
        {
            if serial != 0 { stretches[last].year = year }
            stretches[last].confirmed.append(serial)
        } else {
            stretches.append(Receipts(author: author, first: next, year: year, confirmed: [serial], findings: []))
        }
        next += 1
    }

    var items: [DownlinkItem] { stretches.map { .receipts($0) } }
}

extension Wire.Finding {
    fileprivate init(_ finding: Law.Finding, offset: UInt32, isWithdrawn: Bool = false) {
        self.init(
            offset: offset, code: finding.code, field: finding.path,
            severity: finding.severity == .error ? .error : .warning, isWithdrawn: isWithdrawn)
    }
}
