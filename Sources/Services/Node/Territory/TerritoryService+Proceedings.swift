import Contract
import Law
import LegalServices
import Logging
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Vault
import Wire

/// Proceedings whose cards are in a territory's shard. All of this works without a line to the centre.
extension TerritoryService {
    var judgingNode: StepJudgement.Node { .holder }

    func record(of document: RecordID) throws(NodeError) -> ReadRecord? {
        let known = try NodeError.translated(node.index.known([document]))
        return try known[document].flatMap { known throws(NodeError) in
            try records(linkedTo: known.opening).containing(known.at)
        }
    }

    /// Follows the centre's rule: the id means the first such card in the author's log, or else the first one that the
    /// centre has confirmed.
    func record(withIDOf record: ReadRecord, meantBy author: AuthorNumber?) throws(NodeError) -> ReadRecord {
        guard record.sharesID, let opening = record.documents.first else { return record }
        let author = author ?? node.seat.author
        func rank(_ one: ReadRecord) -> (EntryIndex, Int64) {
            let own = one.documents.filter { $0.entry.act.opens && $0.at.author == author }
            return (own.map(\.at.index).min() ?? .max, one.confirmed?.packed ?? .max)
        }
        return try records(linkedTo: NodeError.translated(node.store.opening(of: opening.at)))
            .filter { $0.documents[0].entry.record == opening.entry.record }.min { rank($0) < rank($1) } ?? record
    }

    func records(kind: String, path: String, text: String) throws(NodeError) -> [ReadRecord] {
        var records: [ReadRecord] = []
        for opening in try openings(kind: kind, path: path, text: text) {
            records += try self.records(linkedTo: opening).filter { $0.kind.code == kind }
        }
        return records
    }

    func openings(kind: String, path: String, text: String) throws(NodeError) -> [LogAddress] {
        try openings(found: SearchTerm(domain: kind + "." + path, text: text))
    }

    func openings(found term: SearchTerm) throws(NodeError) -> [LogAddress] {
        try openings(found: term, after: 0, limit: Self.stepLimit)
    }

    /// Greatest number of steps of one proceeding that the node reads.
    private static let stepLimit = 1_024

    private func openings(
        found term: SearchTerm, after place: UInt64, limit: Int
    ) throws(NodeError) -> [LogAddress] {
        let token = files.blind.token(term.domain, term.text)
        let values = try NodeError.translated(node.index.values(of: [token], from: place, limit: limit))
        return (values.first ?? []).map { LogAddress(packed: Int64($0)) }
    }

    // MARK: Answers

    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        guard filter.reach.includesShard(of: node.seat.territory) else {
            return ProceedingListAnswer(proceedings: [], next: nil)
        }
        let today = Day(milliseconds: now())
        let lines = try await openProceedings.lines(
            after: try filter.after.map { text throws(NodeError) in try ProceedingCursor(text: text) },
            codes: filter.codes, lateOn: filter.isLate ? today : nil, limit: filter.limit, self)
        let rendering = ProceedingRendering(language: filter.language, today: today)
        var found: [(entries: [LogAddress], line: ProceedingListAnswer.Line)] = []
        noteUnindexed(and: openProceedings.damaged)
        for opening in lines.map({ LogAddress(packed: $0.place.opening) }) {
            let one = try skippingDamage(in: opening) { () throws(NodeError) in
                try read(opening: opening).flatMap(proceeding(openedBy:))
            }
            // An officer can have closed it since the list was read.
            guard let one, !one.state.isClosed else { continue }
            let documents = one.opening.documents + one.record(of: one.state.last).documents
            found.append((documents.map(\.at), rendering.line(one)))
        }
        let isShowable = try await node.replicatedEntryFilter()
        let last = lines.count < filter.limit ? nil : lines.last
        return ProceedingListAnswer(
            proceedings: found.filter { $0.entries.allSatisfy(isShowable) }.map(\.line), next: last?.place.text)
    }

    /// Returns the work that this node counts itself. The centre counts the rest.
    func waitingWork(for caller: Caller) async throws(NodeError) -> DeskAnswer {
        guard DeskAnswer.Work.lateProceedings.isWork(of: caller.role),
            caller.reach.includesShard(of: node.seat.territory)
        else { return DeskAnswer(lines: []) }
        let today = Day(milliseconds: now())
        let codes = catalogue.proceedings(decidedBy: caller.stepRole)
        func lines(after place: ProceedingCursor?, lateOn day: Day) async throws(NodeError) -> [OpenProceedings.Line] {
            try await openProceedings.lines(
                after: place, codes: codes, lateOn: day, limit: DeskAnswer.Line.most + 1, self,
                patience: .milliseconds(100))
        }
        do throws(NodeError) {
            let late = try await lines(after: nil, lateOn: today)
            let first = ProceedingCursor(until: today, opening: LogAddress(packed: 0))
            let due = try await lines(after: first, lateOn: WaitingWork.endOfDue(from: today, catalogue))
            noteUnindexed(and: openProceedings.damaged)
            let since = late.first.map { Day(Int32(clamping: $0.place.until)).text }
            return DeskAnswer(lines: [
                .init(.lateProceedings, count: late.count, since: since),
                .init(.dueProceedings, count: due.count, since: nil),
            ])
        } catch {
            // The node is still reading its cards.
            guard error.code == .busy else { throw error }
            return DeskAnswer(lines: [])
        }
    }

    func proceeding(
        _ number: String, language: Language, caller: Caller
    ) async throws(NodeError) -> ProceedingAnswer {
        let found = try openProceeding(number, caller)
        try await node.requireReplicated(
            [found.opening, found.record(of: found.state.last)].flatMap(\.documents).map(\.at))
        var answer = ProceedingRendering(language: language, today: Day(milliseconds: now())).proceeding(found)
        answer.facts = found.facts(for: caller, rendering)
        answer.heading = try heading(of: found, on: Day(milliseconds: now()), in: language)
        return answer
    }

    private func openProceeding(_ number: String, _ caller: Caller) throws(NodeError) -> FoundProceeding {
        guard let found = try proceeding(concerning: try found(number, caller)) else { throw .noProceeding(number) }
        return found
    }

    func openProceeding(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        let isOnlyChecked = try call.isOnlyChecked()
        if !isOnlyChecked { await settled() }
        return try await open(call.body, of: node.seat.territory, isOnlyChecked: isOnlyChecked, caller: call.caller)
    }

    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        await settled()
        let request: StepRequest = try call.request()
        let found = try openProceeding(call.name("number"), call.caller)
        try found.requireLast(request.after)
        let document = StepDocument(
            found: found, request: request, body: node.seat.territory, officer: call.caller.officer,
            today: Day(milliseconds: now()))
        return try await take(step: try document.bytes(), seen: request.restsOn, caller: call.caller)
    }

    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        let found = try openProceeding(number, caller)
        try found.requireDecided(by: caller)
        let shown = try await ownJournal.shown(
            [found.opening, found.record(of: found.state.last)], as: "letter.show", caller)
        return LetterAnswer(
            text: try ProceedingRendering(language: language, today: Day(milliseconds: now()))
                .letter(
                    found, step: shown[1], opening: shown[0], from: law.current.officers.officer(of: shown[1]),
                    names: PaperNames(law.current), for: caller))
    }
}

extension TerritoryService: OpenProceedings.Cards {
    var proceedingCodes: [String] { Set(catalogue.editions.flatMap(\.proceedings).map(\.code)).sorted() }

    func openings(of code: String, from place: UInt64, limit: Int) throws(NodeError) -> [LogAddress] {
        try openings(found: SearchTerm(domain: SearchTerm.proceeding, text: code), after: place, limit: limit)
    }

    func standing(of record: LogAddress) throws(NodeError) -> OpenProceedings.Standing? {
        guard let card = try read(opening: record) else { return nil }
        var standing = OpenProceedings.Standing(opening: record)
        if let found = try proceeding(concerning: card) {
            let opening = found.opening.documents[0].at
            let place = ProceedingCursor(until: found.state.until, opening: opening)
            let line = OpenProceedings.Line(place: place, code: found.state.proceeding.code)
            standing = .init(opening: opening, line: found.state.isClosed ? nil : line)
        }
        if card.documents.count > 1 { standing.resting = try openings(restingOn: card) }
        return standing
    }

    private func openings(restingOn card: ReadRecord) throws(NodeError) -> [LogAddress] {
        let first = card.documents[0]
        let names = [first.entry.sender + "/" + first.entry.document] + card.numbers
        var found: [LogAddress] = []
        // A corrected card can have reopened another proceeding before.
        if card.edition.validityReference(of: card.kind.code) != nil {
            for version in card.versions {
                if let former = try proceeding(concerning: version) { found.append(former.opening.documents[0].at) }
            }
        }
        for (kind, path) in card.edition.fieldsResting(on: card.kind.code) {
            for name in names { found += try openings(kind: kind, path: path, text: name) }
        }
        return found
    }
}

extension TerritoryService {
    /// Also names the author, because a new one begins a new log, and counts the editions, because a new one can move
    /// last days.
    var proceedingRules: String {
        let editions = law.current.enacted.count
        return "\(node.seat.author.number) \(Release.software) \(editions)"
    }

    func saved() throws(NodeError) -> (lines: [OpenProceedings.Line], changed: [LogAddress])? {
        guard let saved = SavedProceedings(path: files.directory.proceedings, rules: proceedingRules).read() else {
            return nil
        }
        let (last, downlink) = (node.store.recovered.last, node.store.recovered.downlink)
        // An older copy of the store can lack cards that the list has.
        guard saved.position.last <= last, saved.position.downlink <= downlink else { return nil }
        // The list does not say how much of a partner's log it includes.
        let withOthers = saved.position.downlink < downlink || node.store.formers.contains { $0.kind != .continued }
        let changed = try NodeError.translated(
            node.store.records(changedAfter: saved.position.last, withOthers: withOthers) {
                catalogue.isInProceeding($0)
            })
        return (saved.lines, changed)
    }

    /// Saves the list of open proceedings if it is complete.
    func saveProceedings() {
        guard let (lines, rules, position) = openProceedings.complete() else { return }
        do throws(StorageError) {
            try SavedProceedings(path: files.directory.proceedings, rules: rules).write(lines, position)
        } catch {
            logger.warning("the list of open proceedings was not saved, so the next start takes longer: \(error)")
        }
    }

    /// Saves the list from time to time, for a start after a crash.
    func tendProceedings() async {
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: .seconds(600))
            } catch {
                return
            }
            saveProceedings()
        }
    }
}
