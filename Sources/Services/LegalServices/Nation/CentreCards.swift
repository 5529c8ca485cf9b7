package import CentreState
package import Contract
package import Law
package import NodeBase
package import Records
package import Replication
package import Roles
import Storage
package import StoreBase
import TerritoryShard

/// Cards as the centre holds them, and the registration of the centre's own documents: steps and amendments.
package struct CentreCards: DocumentService {
    let store: CentreStore
    package let law: LawInForce
    let node: CentreNode
    package let drafters: DrafterPool
    package let forms: UnsentFormRows
    package let steps: SerialAccess
    let queries: RecordQueries

    package init(
        store: CentreStore, law: LawInForce, node: CentreNode, drafters: DrafterPool, forms: UnsentFormRows,
        steps: SerialAccess, queries: RecordQueries
    ) {
        self.store = store
        self.law = law
        self.node = node
        self.drafters = drafters
        self.forms = forms
        self.steps = steps
        self.queries = queries
    }

    package var judgingNode: StepJudgement.Node { .centre }

    package func now() -> UInt64 { SystemClock.wallMilliseconds }

    // MARK: Registration

    package func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome
    {
        // The centre decides in proceedings, and its decisions are cards.
        let form = (try? JSONFields(JSONReader.read(document)))?.value(Self.formField)
        guard case .string(let code)? = form, catalogue.findLast({ $0.proceeding(withStep: code) }) != nil else {
            throw Self.onlyTerritoriesRegister
        }
        return try await take(document, kind: kind, caller: caller)
    }

    /// Member of a document that names its card kind.
    private static let formField = "form_code"

    package static let onlyTerritoriesRegister = NodeError(
        .wrongRole, "Only territories register documents, not the centre (Art. 12, 14). Nothing was registered.",
        remedy: "Submit the document at the territory's node: `esep register --data DIR`.")

    package func amendment(of number: String, _ caller: Caller) async throws(NodeError) -> Amendment {
        Amendment(
            record: try await queries.found(number, caller).record.unrestricted, body: AuthorName.centre.place,
            officer: caller.officer,
            today: SystemClock.today)
    }

    package func submit(_ drafts: [Draft]) -> Reply<[SubmitOutcome]> {
        let reply = Reply<[SubmitOutcome]>()
        if let reason = reasonToAssignNoNumber {
            reply.give(drafts.map { _ in .unavailable(.readOnly(reason)) })
            return reply
        }
        let outcomes = node.act(drafts.map { OwnAct.document($0) })
        Task {
            reply.give(await outcomes.value().map(SubmitOutcome.init))
        }
        return reply
    }

    private var reasonToAssignNoNumber: String? {
        do throws(StorageError) {
            return try store.rollback() == nil ? nil : Rollback.reason
        } catch {
            return error.description
        }
    }

    package func provisional(kind: String, number: Serial, by author: AuthorNumber) -> String {
        ProvisionalNumber(territory: AuthorName.centre.place, kind: kind, number: number, seat: 1).text
    }

    /// Refutes nothing. At the centre, national rules are checked when the entry is applied.
    package func refuted(_ documents: [CheckedDocument]) async throws(NodeError) -> [[ReferenceContradiction]] {
        documents.map { _ in [] }
    }

    package func numberIfRepeated(_ document: CheckedDocument) throws(NodeError) -> String? {
        let identity = Drafter.identity(sender: document.sender, document: document.document)
        // Hidden data were sent, too.
        guard let record = try record(of: identity)?.unrestricted,
            let before = record.documents.first(where: {
                $0.entry.sender == document.sender && $0.entry.document == document.document
            })
        else { return nil }
        return try isRepeat(document, of: before) ? record.provisional(of: before) : nil
    }

    package func unmetNeed(
        of step: CheckedDocument, in found: FoundProceeding, by judgement: StepJudgement
    ) throws(NodeError) -> Problem? {
        try StepNeeds(cards: self, queries: queries, found: found, today: SystemClock.today).problem(
            of: step, by: judgement)
    }

    // MARK: Records

    package func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer {
        let look = try await queries.look(at: number, as: "record.show", caller)
        var answer = look.shown.answer(Rendering(catalogue: catalogue), after: try lastStep(of: look.record))
        answer.references = try references(of: look.shown)
        answer.personsLeftOut = UInt64(look.personsLeftOut)
        return try await queries.numbered(answer, asked: number, caller)
    }

    package func descriptions(
        of numbers: [String], caller: Caller
    ) async throws(NodeError) -> [RecordDescriptionAnswer] {
        var records: [(number: String, record: ReadRecord)] = []
        var anchors: [LogAddress: Int64] = [:]
        for number in numbers {
            do throws(NodeError) {
                let (record, stored) = try await queries.found(number, caller)
                records.append((number, record))
                anchors[record.documents[0].at] = stored.anchor
            } catch {
                guard error.code == .damaged, let skipped = SkippedRecords.current else { throw error }
                skipped.add(number)
            }
        }
        return try await described(records) { shown throws(NodeError) in
            try await queries.journal(list: shown.compactMap { anchors[$0.documents[0].at] }, caller)
            return shown
        }
    }

    package func shown(_ document: RecordID) async throws(NodeError) -> ShownRecord? {
        let stored = try NodeError.translating { () throws(StorageError) in try store.records.find(document) }
        guard let stored, let read = queries.read(stored) else { return nil }
        return ShownRecord(stored.id, read)
    }

    package func record(of document: RecordID) throws(NodeError) -> ReadRecord? {
        try NodeError.translated(store.records.find(document))
            .flatMap(queries.read)
    }

    package func record(numbered number: String) throws(NodeError) -> ReadRecord? {
        try NodeError.translated(store.records.find(number)).flatMap(queries.read)
    }

    package func named(_ record: ReadRecord) -> ReadRecord {
        guard store.records.hasSharedNames, let anchor = record.documents.first?.at else { return record }
        func name(_ document: String, _ sender: String) -> String {
            store.records.document(document, of: sender, inCardAt: anchor)
        }
        func named(_ write: Write) -> Write {
            guard record.kind.field(write.field)?.namesRecord == true, case .text(let text)? = write.value,
                let slash = text.lastIndex(of: "/")
            else { return write }
            var write = write
            let sender = String(text[..<slash])
            write.value = .text(sender + "/" + name(String(text[slash...].dropFirst()), sender))
            return write
        }
        var record = record
        record.documents = record.documents.map { document in
            var document = document
            document.entry.document = name(document.entry.document, document.entry.sender)
            document.entry.writes = document.entry.writes.map(named)
            for place in document.opened.indices {
                document.opened[place].writes = document.opened[place].writes.map(named)
            }
            return document
        }
        return record
    }

    package func records(kind: String, path: String, text: String) throws(NodeError) -> [ReadRecord] {
        try NodeError.translated(store.records.records(kind: kind, path: path, text: text, limit: 1_024)).compactMap(
            queries.read)
    }
}

extension SubmitOutcome {
    fileprivate init(_ outcome: OwnOutcome) {
        switch outcome {
        case .document(let at, let provisional, _): self = .registered(at: at, number: provisional)
        case .refused(OwnOutcome.diskFull, _): self = .unavailable(.diskFull)
        case .refused(OwnOutcome.unreadable, let reason): self = .unreadable(reason)
        case .refused(let code, _):
            self = outcome.unavailability.map { .unavailable($0) } ?? .refused(code: code, field: "")
        case .indefinite(let reason): self = .unavailable(.indefinite(reason))
        case .recorded, .seated: preconditionFailure("a document was answered as an act of another kind")
        }
    }
}
