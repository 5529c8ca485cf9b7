package import Law

/// Fact tables in columns, from which the states of offences follow. The columns must not change while they are read.
package protocol OffenceSource {
    /// Returns the anchor of each row. A row without an accounting day does not count.
    func anchors(of kind: String) -> [Int64]
    /// Returns nil for a column that the table lacks.
    func column(_ input: OffenceInput) -> CodedColumn?
}

/// A stored column on which derived facts depend.
package struct OffenceInput: Hashable, Sendable {
    package var kind: String
    package var column: FactColumn
    /// True for case numbers. Equal numbers must have equal codes in all these columns.
    package var isKey = false
}

/// A column whose values are numbered from 1 in any order. Code 0 stands for an empty column.
package struct CodedColumn {
    var codes: PackedCodes
    /// Number of codes, with code 0.
    var count: Int
    var value: (_ code: Int) -> FactValue

    package init(_ codes: PackedCodes, count: Int, value: @escaping (_ code: Int) -> FactValue) {
        (self.codes, self.count, self.value) = (codes, count, value)
    }

    static var empty: CodedColumn { CodedColumn(PackedCodes(nil, width: 1), count: 1) { _ in .absent } }

    func text(_ code: Int) -> String? { if case .text(let text) = value(code) { text } else { nil } }

    /// Returns the elements of a set, which is written as `,A,B,`.
    func elements(_ code: Int) -> [String] { text(code)?.split(separator: ",").map(String.init) ?? [] }

    func lookup<Element>(_ meaning: (FactValue) -> Element) -> RowLookup<Element> {
        RowLookup(codes: codes, table: (0..<count).map { meaning(value($0)) })
    }

    func byText<Element>(_ meaning: (String?) -> Element) -> RowLookup<Element> {
        RowLookup(codes: codes, table: (0..<count).map { meaning(text($0)) })
    }

    func isOneOf(_ texts: [String]) -> RowLookup<Bool> { byText { $0.map(texts.contains) ?? false } }

    /// Numbers of days, with `Int32.never` for an empty column.
    var days: RowLookup<Int32> {
        lookup { if case .integer(let day) = $0 { Int32(min(max(day, -1 << 30), 1 << 30)) } else { .never } }
    }
}

extension Int32 {
    /// Number of a day after all days of cards.
    static var never: Int32 { .max }
}

/// The meaning of each row's value, computed once for each distinct value.
struct RowLookup<Element> {
    let codes: PackedCodes
    let table: [Element]

    @inline(__always) subscript(row: Int) -> Element { table[codes[row]] }
}

/// View of the codes of a column. It borrows the memory, which has three more bytes after the last row.
package struct PackedCodes {
    private let bytes: UnsafeMutableRawPointer?
    private let width: Int
    private let mask: UInt32

    /// - Parameter width: bytes of a code: 1, 2 or 4.
    package init(_ bytes: UnsafeMutableRawPointer?, width: Int) {
        (self.bytes, self.width, mask) = (bytes, width, .max >> UInt32(32 - 8 * width))
    }

    @inline(__always) subscript(row: Int) -> Int {
        guard let bytes else { return 0 }
        return Int(UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: row &* width, as: UInt32.self)) & mask)
    }

    @inline(__always) func set(_ code: UInt16, at row: Int) {
        if width == 1 {
            bytes?.storeBytes(of: UInt8(truncatingIfNeeded: code), toByteOffset: row, as: UInt8.self)
        } else {
            bytes?.storeBytes(of: code.littleEndian, toByteOffset: row &* width, as: UInt16.self)
        }
    }
}

/// The columns of one kind.
struct KindColumns {
    let source: any OffenceSource
    let kind: String

    var anchors: [Int64] { source.anchors(of: kind) }

    subscript(column: FactColumn?) -> CodedColumn {
        column.flatMap { source.column(OffenceInput(kind: kind, column: $0)) } ?? .empty
    }

    subscript(match: OffenceRules.Match) -> RowLookup<Bool> { self[match.column].isOneOf(match.codes) }

    func keys(_ column: FactColumn?) -> CodedColumn {
        column.flatMap { source.column(OffenceInput(kind: kind, column: $0, isKey: true)) } ?? .empty
    }
}

extension OffenceRules {
    /// Returns the stored columns that a fact needs.
    package func inputs(of fact: OffenceFact) -> [OffenceInput] {
        func list(_ kind: String, keys: [FactColumn?] = [], _ others: [FactColumn?]) -> [OffenceInput] {
            keys.compactMap(\.self).map { OffenceInput(kind: kind, column: $0, isKey: true) }
                + ([.accountingDay, .territory] + others.compactMap(\.self)).map {
                    OffenceInput(kind: kind, column: $0)
                }
        }
        let (own, acts) = (registrations, courtActs)
        if fact == .article {
            return list(kind, [own.articles, own.articleParts, own.severity, own.unfinished.column])
        }
        let marks = [
            own.byProsecutor, own.duplicate, own.privateProsecution, own.removedByCourt, own.splitForPerson,
            own.splitForOffence,
        ]
        let ofOffences: [FactColumn?] = [registeredDay, own.procedure, own.splitFrom, own.articles]
        let ofDecisions: [FactColumn?] = [
            decisions.decision, decisions.code, decisions.date, decisions.procedure, decisions.extendedUntil,
            decisions.suspectUnknown, decisions.personsOnly,
        ]
        let ofActs: [FactColumn?] = [
            acts.date, acts.inForce, acts.articles, acts.outcome, acts.firstInstance.column, acts.noEvent.column,
            acts.annuls.column, acts.replaces.column,
        ]
        return list(kind, keys: [own.caseNumber, own.mainCase], ofOffences + marks.map(\.column))
            + list(decisions.kind, keys: [decisions.caseNumber], ofDecisions)
            + list(acts.kind, keys: [acts.caseNumber], ofActs)
    }

    /// The moments of registration as days of the legal calendar, which have few distinct values.
    var registeredDay: FactColumn? {
        guard var column = registrations.registered, column.storage != .day else { return registrations.registered }
        (column.clockRegion, column.storage) = ("", .day)
        return column
    }
}
