package import Accounts
package import Law
package import Records
package import Storage
import StoreBase

/// Finds records whose storage term has ended, and what bars the destruction of their personal data.
package struct CentreExpiredData {
    /// Legal ground of a destruction by term. Only such acts have it: they concern all persons of a record.
    package static let ground = "94-V/18/1/TERM"
    /// Records of one case that are read. One act destroys no more.
    private static let recordsMost = 200

    let store: CentreStore
    let register: PersonalRegister
    /// Edition whose terms apply.
    let edition: Edition
    let today: Day

    package var termCount: Int { edition.storage.terms.count }

    /// Record whose term has ended.
    package struct Line: Hashable, Sendable {
        package var number: Serial
        package var kind: String
        /// Last day of the term.
        package var end: Day
        /// Reason why the data must stay; nil if they can be destroyed.
        package var bar: Bar?
        /// Other records of the same cases. They are destroyed together with this one, or not at all.
        package var together: [Serial]
        package var subjects: [SubjectNumber]
    }

    package enum Bar: Hashable, Sendable {
        case blocked(matter: UInt32)
        case held(matter: UInt32)
        /// A person of the record has a claim about the own data that is not decided.
        case disputed(claim: Serial)
        /// A search is open for a person of the record, or for somebody who is perhaps the same.
        case searched
        /// Another record of the same case must stay: it has not expired, or an act concerns it.
        case kept(Serial)
        /// The case has more records than one act can destroy.
        case tooMany
    }

    /// Returns the next expired records in the order of their opening, and the place to continue from. A page can have
    /// fewer lines than its limit and still have a next one.
    package func page(after: Int64, limit: Int) throws(StorageError) -> (lines: [Line], next: Int64?) {
        let anchors = try candidates(after: after, limit: limit)
        var known: [Int64: RecordTerm] = [:]
        var lines: [Line] = []
        for anchor in anchors {
            if let line = try line(of: anchor, &known) { lines.append(line) }
        }
        return (lines, anchors.count < limit ? nil : anchors.last)
    }

    /// Returns the expired ones of these records, by their anchors.
    package func lines(of anchors: [Int64]) throws(StorageError) -> [Int64: Line] {
        var known: [Int64: RecordTerm] = [:]
        var lines: [Int64: Line] = [:]
        for anchor in anchors { lines[anchor] = try line(of: anchor, &known) }
        return lines
    }

    // MARK: Searching

    /// Returns records with a day on which a term can have ended, without those destroyed by term before.
    private func candidates(after: Int64, limit: Int) throws(StorageError) -> [Int64] {
        try store.file.read { connection in
            var anchors: Set<Int64> = []
            for term in edition.storage.terms {
                guard let table = store.tables[term.kind],
                    let column = edition.kind(term.kind)?.factColumns.first(where: { $0.path.field == term.start })
                else { continue }
                let lastStart = Int64(today.adding(months: -12 * term.years).number)
                let next = "SELECT record FROM \(table.name) WHERE record > ? ORDER BY record LIMIT 1"
                let select = try connection.statement(
                    """
                    SELECT at, high, low FROM record WHERE at IN (SELECT record FROM \(table.name)
                        WHERE record >> \(FactTable.spanBits) = ? AND \(column.quotedName) <= ? AND +record > ?)
                    ORDER BY at
                    """)
                var (count, last) = (0, after)
                while count < limit, let first = try connection.row(next, last, read: { $0.integer(0) }) {
                    select.bind(first >> FactTable.spanBits, lastStart, last)
                    defer { select.reset() }
                    while count < limit, try select.next() {
                        if isDestroyedByTerm(select.recordID(1), at: LogAddress(packed: select.integer(0))) { continue }
                        anchors.insert(select.integer(0))
                        count += 1
                    }
                    last = first | (1 << FactTable.spanBits - 1)
                }
            }
            return Array(anchors.sorted().prefix(limit))
        }
    }

    private func isDestroyedByTerm(_ record: RecordID, at: LogAddress) -> Bool {
        register.closures(of: record).contains { matter in
            matter.state == .destroyed && matter.ground == Self.ground
                && matter.parts.contains { $0.record == record && $0.scope.includes(at, opens: true) }
        }
    }

    // MARK: One record

    private struct RecordTerm {
        var data: CentrePersonalData.Line
        /// Last day of the term; nil if none applies or it has not begun.
        var end: Day?
        var bar: Bar?
        var isDestroyed: Bool
    }

    private func find(_ anchor: Int64, _ known: inout [Int64: RecordTerm]) throws(StorageError) -> RecordTerm? {
        if let found = known[anchor] { return found }
        guard let data = try store.personalData.line(of: anchor),
            let stored = try store.file.read({ try CentreReading(store: store, connection: $0).record(anchor) }),
            let record = store.describe(stored)
        else { return nil }
        let matters = register.matters(of: data.record)
        let destroyed = matters.filter { $0.state == .destroyed }.flatMap(\.parts)
        // A block with this ground is the first half of an interrupted destruction, which the next one completes.
        let blocked = matters.first { $0.state == .blocked && $0.ground != Self.ground }.map {
            Bar.blocked(matter: $0.number)
        }
        let held = matters.first { $0.isHeld(on: today) }.map { Bar.held(matter: $0.number) }
        let disputed = blocked == nil && held == nil ? try claim(of: data.subjects) : nil
        var found = RecordTerm(
            data: data, end: edition.storageEnd(of: data.kind, record.values, received: stored.day),
            bar: blocked ?? held ?? disputed.map { Bar.disputed(claim: $0) },
            isDestroyed: data.parts.allSatisfy(destroyed.contains))
        for subject in data.subjects where found.bar == nil {
            let searches = try store.subjects.openSearches(about: subject)
            if !searches.own.isEmpty || !searches.perhaps.isEmpty { found.bar = .searched }
        }
        known[anchor] = found
        return found
    }

    /// Returns the number of an open claim of these persons about their own data.
    private func claim(of subjects: [SubjectNumber]) throws(StorageError) -> Serial? {
        let codes = edition.proceedings.filter(\.isAboutOwnData).map { "'\($0.code)'" }.sorted()
        return try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT record.year, record.serial FROM link CROSS JOIN proceeding ON proceeding.record = link.record
                JOIN record ON record.at = link.record
                WHERE link.subject = ? AND proceeding.closed = 0
                    AND proceeding.code IN (\(codes.joined(separator: ",")))
                ORDER BY record.at LIMIT 1
                """)
            for subject in try store.persons(connection).members(of: subjects).sorted() {
                select.bind(Int64(subject.number))
                defer { select.reset() }
                if try select.next() {
                    return Serial(year: UInt16(select.integer(0)), serial: UInt32(select.integer(1)))
                }
            }
            return nil
        }
    }

    /// Returns nil if the term of the record has not ended, or if all its data are destroyed.
    private func line(of anchor: Int64, _ known: inout [Int64: RecordTerm]) throws(StorageError) -> Line? {
        guard let own = try find(anchor, &known), let end = own.end, end < today, !own.isDestroyed else { return nil }
        let others = try others(in: own, &known)
        var line = Line(
            number: own.data.confirmed, kind: own.data.kind, end: end, bar: own.bar,
            together: (others ?? []).map(\.data.confirmed), subjects: own.data.subjects)
        guard line.bar == nil else { return line }
        guard let others else {
            line.bar = .tooMany
            return line
        }
        let staying = others.first { other in other.bar != nil || other.end.map { $0 >= today } ?? true }
        line.bar = staying.map { .kept($0.data.confirmed) }
        return line
    }

    /// Returns the other records that share a case with this one, directly or through others, ascending by number. Nil
    /// if there are too many.
    private func others(in first: RecordTerm, _ known: inout [Int64: RecordTerm]) throws(StorageError) -> [RecordTerm]?
    {
        var seen: Set<Int64> = [first.data.anchor]
        var others: [RecordTerm] = []
        var new = [first.data]
        while !new.isEmpty {
            let bound = try store.personalData.bound(to: new).keys.filter { !seen.contains($0) }.sorted()
            guard seen.count + bound.count <= Self.recordsMost else { return nil }
            new = []
            for anchor in bound {
                seen.insert(anchor)
                guard let found = try find(anchor, &known), !found.isDestroyed else { continue }
                others.append(found)
                new.append(found.data)
            }
        }
        return others.sorted { $0.data.confirmed.packed < $1.data.confirmed.packed }
    }
}

extension CentreStore {
    /// Returns the records whose term has ended before a day, by the edition in force on it.
    package func expiredData(on today: Day) -> CentreExpiredData {
        let law = lawInForce.current
        return CentreExpiredData(
            store: self, register: law.personal, edition: law.catalogue.edition(on: today), today: today)
    }
}
