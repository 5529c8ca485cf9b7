import Accounts
import Consensus
import Law
package import Storage
import Synchronization

/// Keeps the possible matches over a restart. The file has subject numbers, and no names.
///
/// It is valid under the conditions of `ColumnFiles`, and only for the program version that wrote it. Without a valid
/// file, all watched persons are compared in the background.
struct SavedMatches {
    let store: CentreStore

    /// Change this number whenever the content changes its meaning.
    private static let format = 1
    private static let name = "matches"

    static func folder(ofStore path: String) -> String { path + ".matches" }

    private var folder: String { Self.folder(ofStore: store.file.path) }
    private var shared: PossibleMatches { store.possibleMatches }

    private func files(_ connection: Connection) throws -> ColumnFiles? {
        try ColumnFiles(at: folder, format: "\(Self.format), program \(shared.program)", of: store, connection)
    }

    // MARK: Loading

    /// Call it before the first commit.
    func load(_ connection: Connection) throws {
        let applied = try CentreStore.applied(connection).number
        let ledger = SmallFile.exists(folder) ? try ledger(at: applied, connection) : nil
        shared.state.withLock { state in
            (state.applied, state.isFileUnchecked) = (applied, true)
            if let ledger { (state.ledger, state.saved) = (ledger, .now) }
        }
    }

    private func ledger(at applied: UInt64, _ connection: Connection) throws -> MatchLedger? {
        guard let file = try files(connection)?.read(Self.name),
            let results = Self.results(in: ColumnEncoding.integers(in: file.content)[...])
        else { return nil }
        var ledger = MatchLedger(saved: results)
        guard file.position.index < applied else { return ledger }
        guard let changed = try file.position.changedRecords(in: "party", limit: MatchLedger.maxArrived, connection)
        else { return nil }
        for anchor in Set(changed) {
            let subjects = try connection.rows(
                "SELECT subject FROM party WHERE record = ?1 UNION SELECT subject FROM former WHERE record = ?1", anchor
            ) { SubjectNumber(UInt64($0.integer(0))) }
            _ = ledger.note(Set(subjects))
        }
        // A ruling changes no record.
        ledger.outdate(results.filter { !$0.value.related.isEmpty }.keys)
        return ledger
    }

    // MARK: Saving

    /// Deletes a file that a destruction has outdated.
    func removeIfOutdated() throws(StorageError) {
        guard shared.state.withLock({ exchange(&$0.isFileUnchecked, with: false) }), SmallFile.exists(folder) else {
            return
        }
        do throws(StorageError) {
            guard try store.file.read({ try files($0)?.areCurrent != true }) else { return }
            try remove()
        } catch {
            shared.state.withLock { $0.isFileUnchecked = true }
            throw error
        }
    }

    private func remove() throws(StorageError) {
        try SmallFile.removeFolder(folder)
        shared.state.withLock { ($0.saved, $0.isUnsaved) = (nil, true) }
    }

    /// Saves the results that are not due. It saves nothing while arrived subjects wait, because the former file and
    /// the store tell which those are.
    func save(ifOlderThan age: Duration) throws(StorageError) {
        guard shared.state.withLock({ $0.isUnsaved && $0.saved.map { $0 + age <= .now } ?? true }) else { return }
        try shared.work.withLock { _ throws(StorageError) in
            var new: ColumnFiles.File?
            do throws(StorageError) {
                new = try store.file.read(file)
                try new?.write()
            } catch {
                // The store can need the space. A failed read, as of a closed store, leaves the former file valid.
                if new != nil { try? SmallFile.removeFolder(folder) }
                shared.state.withLock { $0.isUnsaved = true }
                throw error
            }
        }
    }

    private func file(_ connection: Connection) throws -> ColumnFiles.File? {
        let applied = try CentreStore.applied(connection).number
        let ledger = shared.state.withLock { state -> MatchLedger? in
            guard state.applied == applied, state.ledger.isListed, state.ledger.arrived.isEmpty else { return nil }
            if state.ledger.results.isEmpty, state.saved == nil { return nil }
            (state.isUnsaved, state.saved) = (false, .now)
            return state.ledger
        }
        guard let ledger, let files = try files(connection) else { return nil }
        let rows = store.subjectRows(connection)
        var numbers: [Int64] = []
        for (person, result) in ledger.results where !ledger.isDue(person) {
            // The file must not link destroyed data to anybody.
            if store.hasClosures.withLock({ $0 }),
                try (result.own + result.related).contains(where: { try rows.place(of: $0)?.matter != nil })
            {
                continue
            }
            Self.append(result, of: person, to: &numbers)
        }
        try files.makeCurrent()
        return try files.file(Self.name) { ColumnEncoding.append(numbers, to: &$0) }
    }

    // MARK: Content

    private static func append(_ result: PersonMatches, of person: SubjectNumber, to numbers: inout [Int64]) {
        func list(_ subjects: [SubjectNumber]) -> [Int64] {
            [Int64(subjects.count)] + subjects.map { Int64($0.number) }
        }
        numbers += [Int64(person.number), result.isCut ? 1 : 0, Int64(result.matches.count)]
        numbers += list(result.own) + list(result.related)
        for match in result.matches {
            numbers += [Int64(match.person.number), Int64(match.kind.rawValue)] + list(match.subjects)
        }
    }

    /// Returns nil unless `append` has written the numbers.
    private static func results(in numbers: ArraySlice<Int64>) -> [SubjectNumber: PersonMatches]? {
        var rest = numbers
        func next() -> UInt64? { rest.popFirst().flatMap(UInt64.init(exactly:)) }
        func list() -> [SubjectNumber]? {
            guard let count = next(), count <= rest.count else { return nil }
            return (0..<count).compactMap { _ in next().map { SubjectNumber($0) } }
        }
        var results: [SubjectNumber: PersonMatches] = [:]
        while !rest.isEmpty {
            guard let person = next(), let isCut = next(), let count = next(), let own = list(), let related = list()
            else { return nil }
            var result = PersonMatches()
            (result.own, result.related, result.isCut) = (own, related, isCut != 0)
            for _ in 0..<count {
                guard let other = next(),
                    let kind = next().flatMap({ PersonMatch.Kind(rawValue: UInt8(clamping: $0)) }),
                    let subjects = list()
                else { return nil }
                result.matches.append(PersonMatch(person: SubjectNumber(other), kind: kind, subjects: subjects))
            }
            results[SubjectNumber(person)] = result
        }
        return results
    }
}

extension CentreSubjects {
    func loadMatches() throws(StorageError) { try store.file.read(SavedMatches(store: store).load) }

    /// Deletes outdated saved matches, and saves changed ones unless the file is younger than `age`.
    package func saveMatches(ifOlderThan age: Duration = .zero) throws(StorageError) {
        let saved = SavedMatches(store: store)
        try saved.removeIfOutdated()
        try saved.save(ifOlderThan: age)
    }
}
