package import Accounts
import Law
package import Records
package import Storage
import Synchronization

/// Finds the places of a person's data, for acts that block or destroy them.
package struct CentrePersonalData {
    let store: CentreStore

    /// Data of a person in one record.
    package struct Line: Sendable {
        package var record: RecordID
        package var anchor: Int64
        package var kind: String
        package var territory: String
        package var confirmed: Serial
        package var subjects: [SubjectNumber]
        /// Blocks of the person, and the free text of the card.
        package var parts: [PersonalAct.Part]
        /// True if the card also describes others.
        package var namesOthers: Bool
        /// True if the card does not describe the person, so only its free text can name the person.
        package var isTextOnly = false
    }

    /// Returns the records of these subjects, ascending by number.
    package func lines(of subjects: [SubjectNumber]) throws(StorageError) -> [Line] {
        try store.file.read { connection in
            let select = try connection.statement("SELECT record FROM link WHERE subject = ?")
            var anchors: Set<Int64> = []
            for subject in subjects {
                select.bind(Int64(subject.number))
                while try select.next() { anchors.insert(select.integer(0)) }
            }
            return try anchors.compactMap { try line($0, connection) { subjects.contains($0) } }
                .sorted { $0.confirmed.packed < $1.confirmed.packed }
        }
    }

    /// Returns the data of all persons in one record.
    package func line(of anchor: Int64) throws(StorageError) -> Line? {
        try store.file.read { try line(anchor, $0) { _ in true } }
    }

    /// Returns the free text of one record, without the data of the persons whom the record describes.
    package func text(of anchor: Int64) throws(StorageError) -> Line? {
        var line: Line? = try store.file.read { try self.line(anchor, $0) { _ in false } }
        line?.isTextOnly = true
        return line
    }

    /// Returns the data that these parts of an act name, by record.
    package func lines(of parts: [PersonalAct.Part]) throws(StorageError) -> [Line] {
        var lines: [Line] = []
        for (anchor, own) in try records(of: parts) {
            let found = try store.file.read { connection -> Line? in
                let subjects = try CentreReading(store: store, connection: connection).subjects(of: anchor)
                let named = try subjects.filter { slot, _ in
                    try line(anchor, connection, slots: [slot])?.parts.contains { $0.slot > 0 && own.contains($0) }
                        ?? false
                }
                return try line(anchor, connection, isWanted: Set(named.values).contains)
            }
            if let found { lines.append(found) }
        }
        return lines
    }

    /// Returns numbers of other records in which an account entry of the same person rests on the same case. If only
    /// some of them were destroyed, an ending could disappear while its opening stays.
    package func omitted(from lines: [Line]) throws(StorageError) -> [Serial] {
        try bound(to: lines).values.sorted { $0.packed < $1.packed }
    }

    /// Returns the numbers of these other records by their anchors.
    func bound(to lines: [Line]) throws(StorageError) -> [Int64: Serial] {
        let anchors = Set(lines.map(\.anchor))
        return try store.file.read { connection in
            let persons = try store.persons(connection)
            let reading = CentreReading(store: store, connection: connection)
            // The events of a scope are found by its key. To search them by record would read the whole table.
            let select = try connection.statement(
                """
                SELECT DISTINCT record.at, record.year, record.serial FROM account_event AS own
                JOIN account_event AS other ON other.type = own.type AND other.scope = own.scope
                    AND other.subject = own.subject
                JOIN record ON record.at = other.record
                WHERE own.type = ? AND own.scope = ? AND own.record = ? AND own.subject = ?
                """)
            var bound: [Int64: Serial] = [:]
            for line in lines {
                let record = try reading.record(line.anchor).flatMap(store.describe)
                let scopes = Set(record?.claims.map { $0.scope.sealed(by: store.blind) } ?? [])
                for (scope, subject) in scopes.flatMap({ scope in line.subjects.map { (scope, $0) } }) {
                    select.bind(scope.type, scope.key, line.anchor, Int64(try persons.person(of: subject).number))
                    while try select.next() {
                        guard !anchors.contains(select.integer(0)) else { continue }
                        bound[select.integer(0)] = Serial(
                            year: UInt16(select.integer(1)), serial: UInt32(select.integer(2)))
                    }
                }
                for (anchor, number) in try followUps(line, persons, connection) where !anchors.contains(anchor) {
                    bound[anchor] = number
                }
            }
            return bound
        }
    }

    /// Returns the records about the same person on which an account entry of this record rests, or the other way
    /// round. Rules that look for the next card about a person need all of them.
    private func followUps(
        _ line: Line, _ persons: PersonNumbers, _ connection: Connection
    ) throws -> [Int64: Serial] {
        let reading = CentreReading(store: store, connection: connection)
        let select = try connection.statement("SELECT year, serial FROM account_event WHERE type = ? AND scope = ?")
        /// Returns the numbers of the cards on which the entries of a record rest.
        func bases(of record: CentreReading.Record) throws -> Set<Serial> {
            var bases: Set<Serial> = []
            for scope in Set(store.describe(record)?.claims.map { $0.scope.sealed(by: store.blind) } ?? []) {
                select.bind(scope.type, scope.key)
                while try select.next() {
                    bases.insert(Serial(year: UInt16(select.integer(0)), serial: UInt32(select.integer(1))))
                }
            }
            return bases
        }
        var found: [Int64: Serial] = [:]
        for (kind, slot, endsTogether) in kindsAboutOnePerson(as: line.kind) {
            guard let own = try reading.record(line.anchor) else { continue }
            let members = try persons.members(of: line.subjects).sorted()
            for anchor in try reading.records(of: kind, about: members, in: slot) where anchor != line.anchor {
                guard let other = try reading.record(anchor) else { continue }
                let (ours, theirs) = (try bases(of: own), try bases(of: other))
                let isBound = ours.contains(other.number) || theirs.contains(own.number)
                if isBound || endsTogether && !ours.isDisjoint(with: theirs) { found[anchor] = other.number }
            }
        }
        return found
    }

    /// Returns the kinds of cards on which an entry of this kind can rest, or the other way round, because both are
    /// about one person. Also returns the slot of the person, and true if a third card can end the entries of both.
    private func kindsAboutOnePerson(as kind: String) -> [(kind: String, slot: UInt16, endsTogether: Bool)] {
        var kinds: [(kind: String, slot: UInt16, endsTogether: Bool)] = []
        for rule in store.rules.followUps.values.joined() {
            let pair: (earlier: String, slot: UInt16)
            switch rule.link {
            case .person(let slot, _): pair = (rule.kind, slot)
            case .alike(let alike) where alike.reference != nil:
                if alike.kind == kind, !kinds.contains(where: { $0.endsTogether }) {
                    kinds.append((kind, alike.slot, true))
                }
                continue
            case .alike(let alike): pair = (alike.kind, alike.slot)
            // The card about the new number of a case also ends the entry under the former one, so `bound` finds both.
            case .reference, .common, .moved: continue
            }
            for other in [rule.kind == kind ? pair.earlier : nil, pair.earlier == kind ? rule.kind : nil] {
                guard let other, !kinds.contains(where: { $0.kind == other && $0.slot == pair.slot }) else { continue }
                kinds.append((other, pair.slot, false))
            }
        }
        return kinds
    }

    /// Returns the confirmed numbers of the records that these parts concern, ascending.
    package func numbers(of parts: [PersonalAct.Part]) throws(StorageError) -> [Serial] {
        let anchors = Set(try records(of: parts).map(\.anchor))
        return try store.file.read { connection in
            let select = try connection.statement("SELECT year, serial FROM record WHERE at = ?")
            var numbers: [Serial] = []
            for anchor in anchors {
                select.bind(anchor)
                while try select.next() {
                    numbers.append(Serial(year: UInt16(select.integer(0)), serial: UInt32(select.integer(1))))
                }
            }
            return numbers.sorted { $0.packed < $1.packed }
        }
    }

    // MARK: One record

    func line(
        _ anchor: Int64, _ connection: Connection, isWanted: (SubjectNumber) -> Bool
    ) throws -> Line? {
        let subjects = try CentreReading(store: store, connection: connection).subjects(of: anchor)
        return try line(anchor, connection, slots: subjects.filter { isWanted($0.value) }.keys.sorted())
    }

    private func line(_ anchor: Int64, _ connection: Connection, slots: [UInt16]) throws -> Line? {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor), let first = stored.documents.first,
            let kind = stored.kind(in: store.catalogue)
        else { return nil }
        let record = first.entry.record
        let subjects = try reading.subjects(of: anchor)
        var parts = [PersonalAct.Part(record: record, slot: 0)]
        for slot in slots {
            parts +=
                PersonListBlocks(slot, in: stored, kind, store.law.nation)?.parts ?? [.init(record: record, slot: slot)]
        }
        if store.names.withLock({ $0.shared.contains(record) }) {
            parts = parts.flatMap { $0.apart(in: stored.documents) }
        }
        return Line(
            record: record, anchor: anchor, kind: stored.kind, territory: stored.territory, confirmed: stored.number,
            subjects: Set(slots.compactMap { subjects[$0] }).sorted(), parts: parts,
            namesOthers: subjects.keys.contains { !slots.contains($0) })
    }
}

/// Territories whose nodes have data of a matter.
extension CentrePersonalData {
    /// Returns the territories that ever had a record of these parts: they opened, changed or received it.
    package func territories(thatHad parts: [PersonalAct.Part]) throws(StorageError) -> Set<String> {
        let anchors = try records(of: parts).map(\.anchor)
        return try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT territory FROM author WHERE number = ?1 >> 40
                UNION SELECT territory FROM amendment JOIN author ON author.number = amendment.at >> 40
                    WHERE amendment.record = ?1
                UNION SELECT territory FROM holding WHERE record = ?1
                """)
            var territories: Set<String> = []
            for anchor in anchors {
                select.bind(anchor)
                while try select.next() { territories.insert(select.text(0)) }
            }
            return territories
        }
    }

    /// Returns the territories whose nodes have not taken the act that began a matter.
    ///
    /// - Parameter positions: position up to which each territory's node has taken its downlink.
    package func territories(
        awaiting matter: PersonalRegister.Matter, after positions: [(territory: String, taken: DownlinkPosition)]
    ) throws(StorageError) -> Set<String> {
        guard let act = try beginning(of: matter) else { return Set(positions.map(\.territory)) }
        return try store.file.read { connection in
            // Every downlink has all decisions in their order, so the next one is enough.
            let next = try connection.statement(
                """
                SELECT decision.at FROM downlink CROSS JOIN decision ON decision.at = downlink.at
                WHERE downlink.territory = ? AND downlink.position > ? ORDER BY downlink.position LIMIT 1
                """)
            var awaiting: Set<String> = []
            for one in positions {
                next.bind(one.territory, Int64(one.taken))
                defer { next.reset() }
                if try next.next(), next.integer(0) <= act.packed { awaiting.insert(one.territory) }
            }
            return awaiting
        }
    }
}
