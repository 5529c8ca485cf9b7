/// `POST /v1/export/requests`: the reasons that the second supervisor approves.
package struct ExportRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ExportRequest", Self.self)

    package var basis: String
    package var purpose: String

    package init(basis: String, purpose: String) { (self.basis, self.purpose) = (basis, purpose) }
}

/// Response of `GET /v1/export`.
package struct ExportPage: PlainAnswer, DescribedValue {
    package static let schema = Schema("ExportPage", Self.self)

    /// Lines of JSON, each with its line feed.
    package var lines: String
    /// Cursor of the next page; nil after the last page.
    package var next: String?
    /// Totals of this page and all earlier pages.
    package var totals: ExportTotals
    /// Records of this page whose restricted values were omitted.
    @OptionalMember package var restricted: [Restricted] = []

    package struct Restricted: PlainAnswer {
        package var number: String
        package var cases: [UInt64]

        package init(number: String, cases: [UInt64]) { (self.number, self.cases) = (number, cases) }
    }

    package init(lines: String, next: String?, totals: ExportTotals) {
        (self.lines, self.next, self.totals) = (lines, next, totals)
    }
}

/// Control totals of an export.
package struct ExportTotals: PlainAnswer {
    package var records: UInt64 = 0
    /// Records with the member `card`.
    package var cards: UInt64 = 0
    package var cancelled: UInt64 = 0
    /// Entries in the histories of the records.
    package var documents: UInt64 = 0
    /// Records whose restricted values were omitted.
    package var blocked: UInt64 = 0
    package var destroyed: UInt64 = 0
    package var unreadable: UInt64 = 0
    /// Records whose card has one of several conflicting values.
    package var conflicts: UInt64 = 0
    package var decisions: UInt64 = 0
    package var withheldDecisions: UInt64 = 0
    package var reports: UInt64 = 0
    /// Documents that reached the centre during the export, and can be missing from it. Known at the last page.
    package var arrivedMeanwhile: UInt64 = 0

    package init() {}
}

/// Value of the member `type`, which is the first member of every line of an export.
package enum ExportLine: String, Sendable {
    case export, sender, record, reassignment, identity, match, report, checkpoint, totals

    /// First bytes of such a line.
    package var prefix: [UInt8] { Array(#"{"type":"\#(rawValue)","#.utf8) }

    /// Returns the line with the members of an object.
    package func bytes(_ object: JSONValue) -> [UInt8] {
        let members: [JSONValue.Member] = if case .object(let members) = object { members } else { [] }
        return JSONValue.object([.init("type", .string(rawValue))] + members).bytes() + [UInt8(ascii: "\n")]
    }
}
