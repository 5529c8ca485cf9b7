import Accounts
import Law
import Records
import Storage

/// Identity conflicts for officials to resolve: pairs of persons whose cards contradict each other. The sender of one
/// card gets a finding (V109, V110), because a correction often resolves the conflict.
struct IdentityConflicts: ApplyComponent {
    let apply: CentreApply
    let set: TableSet

    /// A row of `question`.
    struct Row {
        var pair: SubjectBonds.Bond
        /// Raw value of a `PersonQuestion`, or `partedReason`.
        var reason: String
        /// Record whose sender is asked.
        var record: Int64
        var day: Day

        var code: String { PersonQuestion.code(ofReason: reason) }
    }

    /// Reason to ask again about a card about which an official has decided, and which was corrected since.
    private static let partedReason = "parted"

    fileprivate struct Found {
        var reason: PersonQuestion
        var sides: [PersonGroup]
    }

    /// Replaces the questions about persons who have changed.
    ///
    /// - Parameters:
    ///   - numbers: numbers that persons had before.
    func update(
        about persons: [PersonGroup], numbers: Set<SubjectNumber>, _ finder: inout PersonFinder<SubjectRows>,
        by cause: PersonLinker.Cause?
    ) throws {
        let rows = apply.subjectRows(in: set)
        var numbers = numbers
        var found: [SubjectBonds.Bond: Found] = [:]
        for person in persons {
            guard let own = try number(of: person, rows) else { continue }
            numbers.insert(own)
            for other in try finder.related(to: person) {
                guard let reason = person.question(about: other), let theirs = try number(of: other, rows) else {
                    continue
                }
                found[SubjectBonds.Bond(own, theirs)] = Found(reason: reason, sides: [person, other])
            }
        }
        let former = try numbers.sorted().flatMap { try self.rows(about: $0) }.filter { $0.reason != Self.partedReason }
        var kept: Set<SubjectBonds.Bond> = []
        var ended: [Row] = []
        var new: [Row] = []
        for (pair, question) in found.sorted(by: { $0.key < $1.key }) {
            let before = former.first { $0.pair == pair } ?? former.first { question.isAbout($0.pair) }
            guard let record = try self.record(of: question, known: before?.record, &finder, by: cause) else {
                continue
            }
            if let before, before.pair == pair, before.reason == question.reason.rawValue, before.record == record {
                kept.insert(pair)
                continue
            }
            new.append(Row(pair: pair, reason: question.reason.rawValue, record: record, day: before?.day ?? today))
        }
        for row in former where !kept.contains(row.pair) && !ended.contains(where: { $0.pair == row.pair }) {
            try delete(row.pair)
            ended.append(row)
        }
        for row in new { try insert(row) }
        guard set == .present else { return }
        for row in ended { try withdrawFindings(row.code, of: row.record) }
        for row in new { try raise(row, by: cause) }
    }

    /// Returns the number of a person; nil if all data of the person are destroyed, because nobody can compare them.
    private func number(of person: PersonGroup, _ rows: SubjectRows) throws -> SubjectNumber? {
        for subject in person.subjects {
            if let place = try rows.place(of: subject), place.matter == nil { return place.person }
        }
        return nil
    }

    /// Returns the record whose sender is asked, because the sender can correct it. The wrong number is usually on a
    /// card of the person who has fewer cards.
    ///
    /// - Parameter known: record whose sender was asked before. It stays if no other is likelier to be wrong.
    private func record(
        of question: Found, known: Int64?, _ finder: inout PersonFinder<SubjectRows>, by cause: PersonLinker.Cause?
    ) throws -> Int64? {
        let counts = try question.sides.map { side in
            try side.subjects.prefix(Self.countedCards).reduce(0) { count, subject in
                try count + apply.records(of: subject, limit: Self.countedCards, in: set).count
            }
        }
        var subjects: [SubjectNumber] = []
        for (place, side) in question.sides.enumerated() where counts[place] == counts.min() {
            var contradicting: [SubjectNumber] = []
            for subject in side.subjects.suffix(Self.countedCards) {
                let reason = try finder.person([subject]).question(about: question.sides[1 - place])
                if reason == question.reason { contradicting.append(subject) }
            }
            subjects += contradicting.isEmpty ? side.subjects : contradicting
        }
        for record in [known, cause?.anchor].compactMap(\.self)
        where try apply.slots(of: record, in: set).values.contains(where: subjects.contains) {
            return record
        }
        return try subjects.max().flatMap { try apply.records(of: $0, limit: 1, in: set).first }
    }

    /// Number of a person's subjects, and of the cards of each, that are counted.
    private static let countedCards = 16

    // MARK: Rows

    private func rows(about number: SubjectNumber) throws -> [Row] {
        // With OR, SQLite would sort the rows in a table of their own, even if there are none.
        try connection.rows(
            """
            SELECT first, second, reason, record, day FROM question WHERE first = ?1
            UNION ALL SELECT first, second, reason, record, day FROM question WHERE second = ?1 ORDER BY 1, 2
            """, Int64(number.number), read: Self.row)
    }

    private static func row(_ select: Statement) -> Row {
        let pair = SubjectBonds.Bond(
            SubjectNumber(UInt64(select.integer(0))), SubjectNumber(UInt64(select.integer(1))))
        return Row(pair: pair, reason: select.text(2), record: select.integer(3), day: Day(Int32(select.integer(4))))
    }

    private func insert(_ row: Row) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO question(first, second, reason, record, day) VALUES(?, ?, ?, ?, ?)")
        try insert.run(
            Int64(row.pair.first.number), Int64(row.pair.second.number), row.reason, row.record,
            Int64(row.day.number))
    }

    private func delete(_ pair: SubjectBonds.Bond) throws {
        let delete = try connection.statement("DELETE FROM question WHERE first = ? AND second = ?")
        try delete.run(Int64(pair.first.number), Int64(pair.second.number))
    }

    /// Asks whether a decision about a card still holds after its correction.
    func insert(_ pair: SubjectBonds.Bond, by cause: PersonLinker.Cause) throws {
        let row = Row(pair: pair, reason: Self.partedReason, record: cause.anchor, day: today)
        try insert(row)
        try raise(row, by: cause)
    }

    /// Returns the corrected card about which an official is asked with these subjects; nil if there is none.
    func card(about pair: SubjectBonds.Bond) throws -> Serial? {
        let asked = try rows(about: pair.first).first { $0.pair == pair && $0.reason == Self.partedReason }
        return try asked.flatMap { try apply.standing($0.record)?.number }
    }

    /// Ends the question about two subjects that only an official can answer. Returns false if there is none.
    @discardableResult
    func answer(_ pair: SubjectBonds.Bond) throws -> Bool {
        try end(try rows(about: pair.first).filter { $0.pair == pair })
    }

    /// Ends the questions about a card that names its own person again.
    func endAboutParted(_ subject: SubjectNumber) throws { _ = try end(try rows(about: subject)) }

    private func end(_ rows: [Row]) throws -> Bool {
        let asked = rows.filter { $0.reason == Self.partedReason }
        for row in asked {
            try delete(row.pair)
            try withdrawFindings(row.code, of: row.record)
        }
        return !asked.isEmpty
    }

    // MARK: Findings

    private func raise(_ row: Row, by cause: PersonLinker.Cause?) throws {
        guard try !apply.judge.openFindings(of: row.record).contains(where: { $0.finding.code == row.code }) else {
            return
        }
        let at = cause.flatMap { $0.anchor == row.record ? $0.at : nil } ?? LogAddress(packed: row.record)
        let finding = Law.Finding(
            code: row.code, severity: .warning, path: try path(in: row.record, of: row.pair),
            other: try other(than: row))
        try apply.judge.raise(
            finding, of: row.record, body: try apply.placing.sender(of: row.record), at: at.packed, waits: [])
        apply.judging.reports.append(FindingReport(at: at, finding: finding, isWithdrawn: false))
    }

    /// Withdraws the findings of a rule on a record if no question with this rule is left.
    private func withdrawFindings(_ code: String, of anchor: Int64) throws {
        let asked = try connection.rows(
            "SELECT first, second, reason, record, day FROM question WHERE record = ? ORDER BY 1, 2", anchor,
            read: Self.row)
        guard !asked.contains(where: { $0.code == code }) else { return }
        for one in try apply.judge.openFindings(of: anchor) where one.finding.code == code {
            try apply.judge.withdraw(one, of: anchor, isTold: true)
        }
    }

    /// Returns the path of the field with the number of a person.
    private func path(in anchor: Int64, of pair: SubjectBonds.Bond) throws -> String {
        let persons = apply.persons()
        guard let code = try apply.standing(anchor)?.kind, let kind = law.find(on: today, { $0.kind(code) }) else {
            return ""
        }
        let slot = try apply.parties(of: anchor, in: set).first { party in
            let person = try persons.person(of: party.subject)
            return person == pair.first || person == pair.second
        }?.slot
        return slot.map { kind.numberPath(of: $0, isEntity: false) } ?? ""
    }

    /// Returns the number of a card about the other person, for the sender who must compare the two.
    private func other(than row: Row) throws -> String {
        let persons = apply.persons()
        let own = try apply.parties(of: row.record, in: set).map { try persons.person(of: $0.subject) }
        let other = own.contains(row.pair.first) ? row.pair.second : row.pair.first
        let record = try apply.records(of: other, limit: 2, in: set).first { $0 != row.record }
        return try record.flatMap { try apply.standing($0) }.map { ConfirmedNumber($0.number).text } ?? ""
    }

    /// Raises and withdraws findings on a range of records, so that they belong to the present questions. Called after
    /// the persons were derived by new rules.
    func compareFindings(from first: Int64, to last: Int64) throws {
        let rows = try connection.rows(
            """
            SELECT first, second, reason, record, day FROM question WHERE record BETWEEN ? AND ? ORDER BY record, 1, 2
            """, first, last, read: Self.row)
        let findings: [(record: Int64, code: String)] = try connection.rows(
            """
            SELECT DISTINCT record, code FROM finding
            WHERE record BETWEEN ? AND ? AND withdrawn IS NULL AND code IN (?, ?) ORDER BY record, code
            """,
            first, last, PersonQuestion.numberOfTwo.code, PersonQuestion.severalFit.code
        ) { ($0.integer(0), $0.text(1)) }
        for (record, code) in findings { try withdrawFindings(code, of: record) }
        for row in rows { try raise(row, by: nil) }
    }
}

extension PersonQuestion {
    /// Returns the code of the finding for a value of `question.reason`.
    static func code(ofReason reason: String) -> String { (PersonQuestion(rawValue: reason) ?? .severalFit).code }
}

extension IdentityConflicts.Found {
    /// True if the persons had these numbers before.
    fileprivate func isAbout(_ pair: SubjectBonds.Bond) -> Bool {
        let (one, other) = (sides[0].subjects, sides[1].subjects)
        return one.contains(pair.first) && other.contains(pair.second)
            || one.contains(pair.second) && other.contains(pair.first)
    }
}
