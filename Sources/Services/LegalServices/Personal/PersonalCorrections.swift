import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Corrections after which older blocks can be destroyed: of wrong values, and of texts that name several persons.
struct PersonalCorrections {
    let store: CentreStore
    let law: LawInForce
    let queries: RecordQueries
    let cards: any DocumentService
    let scope: PersonalScope

    /// Reason of a correction, from the list `correction_reason`.
    private static let reason = "CLAIM"

    /// Stores corrections one after another.
    func store(_ corrections: [RewrittenParts]) async throws(NodeError) {
        for (place, correction) in corrections.enumerated() {
            do throws(NodeError) {
                try await cards.store(correction)
            } catch {
                throw place == 0 ? error : .halfDone(error)
            }
        }
    }

    /// Drafts a correction for each record whose text stays without the person. Returns them by the record's anchor.
    /// Throws if data of others would go on naming the person.
    func keptTexts(
        _ request: PersonalChangeRequest, _ lines: [CentrePersonalData.Line], about person: NamedPerson?,
        _ caller: Caller
    ) async throws(NodeError) -> [Int64: RewrittenParts] {
        var numbers: [Int64: String] = [:]
        for number in request.keptTexts {
            let anchor = try NodeError.translating { () throws(StorageError) in try store.records.find(number)?.anchor }
            guard let anchor, lines.contains(where: { $0.anchor == anchor }) else {
                throw NodeError(
                    .notFound, "The act does not concern the record \(number). Nothing was changed.",
                    remedy: "Give numbers as `esep personal plan` prints them.", field: "keep_texts")
            }
            numbers[anchor] = number
        }
        let texts = try PersonalTexts(store, queries, about: person)
        var kept: [Int64: RewrittenParts] = [:]
        var naming: [String] = []
        // An act can concern thousands of records, so only one at a time is in memory.
        for line in lines where person != nil || numbers[line.anchor] != nil {
            guard let source = try texts.sources([line]).first else { continue }
            guard let number = numbers[line.anchor] else {
                if texts.texts(of: source).contains(where: \.isOfOthers) {
                    naming.append(ConfirmedNumber(line.confirmed).text)
                }
                continue
            }
            let amendment = try await cards.amendment(of: number, caller)
            let bytes = try amendment.correction(reason: Self.reason, changes: Array("{}".utf8))
            let rewriting = texts.rewriting(of: source, in: amendment.record)
            kept[line.anchor] = try cards.draft(amendment, with: bytes, rewriting, caller)
        }
        guard naming.isEmpty else {
            throw NodeError(
                .refused,
                "Texts in the data of others name the person: \(naming.joined(separator: ", ")). Nothing was changed.",
                remedy:
                    "Read them with `esep personal plan`. Then repeat the command with --keep-text for each record.",
                field: "keep_texts")
        }
        return kept
    }

    /// Brings back the texts that ended blocks have kept without a person, unless another matter hides them. Throws at
    /// the end if fields have several values, because only one of them would stay.
    func restoreTexts(of matter: PersonalRegister.Matter, _ caller: Caller) async throws(NodeError) {
        let register = law.current.personal
        var disputed: [String] = []
        for line in try scope.lines(of: matter) where register.hasEndedBlock(ofTextsIn: line.record) {
            let stored = try NodeError.translating { () throws(StorageError) in
                try store.records.record(at: line.anchor)
            }
            guard let open = stored.flatMap(queries.read) else { continue }
            let number = ConfirmedNumber(line.confirmed).text
            let amendment = try await cards.amendment(of: number, caller)
            let (changes, fields) = open.changesRestoringTexts(in: amendment.record.merged)
            disputed += fields.map { "\(number) \($0)" }
            guard !changes.isEmpty else { continue }
            let rewriting = PartRewriting(record: amendment.record, slots: [], restored: changes) { value, _ in value }
            let bytes = try amendment.correction(reason: Self.reason, changes: Array("{}".utf8))
            try await cards.store(try cards.draft(amendment, with: bytes, rewriting, caller))
        }
        guard disputed.isEmpty else {
            throw NodeError(
                .conflict, "These fields have several values: \(disputed.joined(separator: ", ")).",
                remedy: "Choose one first: `esep discrepancy resolve`.")
        }
    }

    /// Drafts the correction that a request states. Nothing is stored yet.
    func draft(_ request: PersonalChangeRequest, _ caller: Caller) async throws(NodeError) -> RewrittenParts {
        guard request.records.count == 1, let correction = request.correction else {
            throw NodeError(
                .invalid, "The request does not say what to correct in which record. Nothing was changed.",
                remedy: "Name one record in `records`, and its new values in `correction`.", field: "correction")
        }
        let changes = try Nesting.bytes(of: correction.fields)
        let amendment = try await cards.amendment(of: request.records[0], caller)
        let bytes = try amendment.correction(reason: correction.reason, changes: changes)
        let rewriting = PartRewriting(record: amendment.record, slots: nil) { value, _ in value }
        return try cards.draft(amendment, with: bytes, rewriting, caller)
    }
}

extension PersonalRegister {
    /// Returns true if a block has ended that closed only former texts of a record.
    fileprivate func hasEndedBlock(ofTextsIn record: RecordID) -> Bool {
        matters(of: record).contains { matter in
            matter.state == .unblocked
                && matter.parts.contains { $0.record == record && $0.slot == 0 && $0.scope != .record }
        }
    }
}

extension ReadRecord {
    /// Returns the changes that bring back texts from before corrections that took the names of a person out, also in
    /// the data of others. Also returns the paths of fields with several values, which stay as they are.
    ///
    /// - Parameter merged: the record with the data that this one hides. They stay as they are.
    func changesRestoringTexts(in merged: Records.RecordView) -> (changes: [FieldChange], disputed: [String]) {
        let texts = TextsBeforeCleaning(documents, kind)
        var changes: [FieldChange] = []
        var disputed: [String] = []
        for state in merged.fields {
            for value in state.distinctValues {
                let former = texts.values(before: state.versions.filter { $0.value == value }.map(\.dot))
                guard let first = former.first, former != [value] else { continue }
                guard !state.isSet else {
                    changes.append(.remove(state.field, value))
                    for one in former where !changes.contains(.add(state.field, one)) {
                        changes.append(.add(state.field, one))
                    }
                    continue
                }
                guard !state.isDiscrepancy else {
                    disputed.append(kind.field(state.field)?.path ?? "")
                    break
                }
                changes.append(.set(state.field, first))
            }
        }
        return (changes, disputed)
    }
}

/// Values of a record from before corrections that took the names of a person out.
private struct TextsBeforeCleaning {
    private var writes: [Dot: Write] = [:]
    /// Values that each document wrote, and the dots that it replaced.
    private var written: [LogAddress: Set<FieldValue>] = [:]
    private var replaced: [LogAddress: [Dot]] = [:]

    init(_ documents: [ReadDocument], _ kind: CardKind) {
        for document in documents {
            let sealed = document.sealedWrites(of: kind)
            for write in sealed { writes[Dot(at: document.at, place: write.place)] = write }
            written[document.at] = Set(sealed.values.all)
            replaced[document.at] = (document.entry.writes + document.openedWrites).flatMap(\.replaces)
        }
    }

    /// Returns the values that a present value had before all such corrections: itself if there was none, and nothing
    /// if this node cannot read it. Two elements of a set can have become one.
    func values(before versions: [Dot]) -> [Value] {
        var left = versions
        var seen = Set(versions)
        var found: [Value] = []
        while let dot = left.popLast() {
            guard let write = writes[dot], let value = write.value else { continue }
            let former = (replaced[dot.at] ?? []).filter { isFormer($0, of: value, in: write.field, at: dot.at) }
            if former.isEmpty, !found.contains(value) { found.append(value) }
            left += former.filter { seen.insert($0).inserted }
        }
        return found
    }

    /// Returns true if a replaced value was the same as a written one, or had names that this one lacks.
    private func isFormer(_ dot: Dot, of value: Value, in field: FieldNumber, at: LogAddress) -> Bool {
        guard let former = writes[dot], former.field == field, let earlier = former.value else { return false }
        if earlier == value { return true }
        // Other elements of a set stay, and were written again.
        let stays = written[at]?.contains(FieldValue(field: field, value: earlier)) ?? false
        return !stays && value.isCleaned(from: earlier)
    }
}

extension Value {
    /// Returns true if this value is another one without some names.
    fileprivate func isCleaned(from former: Value) -> Bool {
        switch (self, former) {
        case (.text(let text), .text(let former)):
            guard text.contains("***") else { return false }
            var rest = former[...]
            for piece in text.split(separator: "***") {
                guard let range = rest.firstRange(of: piece) else { return false }
                rest = rest[range.upperBound...]
            }
            return true
        case (.group(let members), .group(let former)):
            return members.map(\.field) == former.map(\.field)
                && zip(members, former).contains { $0.value.isCleaned(from: $1.value) }
                && zip(members, former).allSatisfy { $0.value == $1.value || $0.value.isCleaned(from: $1.value) }
        default: return false
        }
    }
}

extension NodeError {
    /// The data are shown again, but a text is not as it was.
    static func textsNotRestored(_ error: NodeError) -> NodeError {
        var error = error
        error.sentence = "The data are unblocked, but a text still lacks the person: \(error.sentence)"
        error.remedy = "Correct the text with `esep record correct`. \(error.remedy)"
        error.isDefinite = false
        return error
    }

    /// A record was corrected, but the act after it failed.
    static func halfDone(_ error: NodeError) -> NodeError {
        var error = error
        error.sentence = "Records were corrected, but nothing is hidden yet: \(error.sentence)"
        error.remedy = "Repeat the command. \(error.remedy)"
        error.isDefinite = false
        return error
    }
}
