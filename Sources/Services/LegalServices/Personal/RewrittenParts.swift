import Accounts
import Contract
import Law
import NodeBase
import Records
import StoreBase
import TerritoryShard

/// Correction that writes sealed parts of a record as a whole. The blocks before it hold nothing that the record still
/// needs, so they can be destroyed.
struct RewrittenParts {
    /// Blocks that the correction makes superfluous.
    let replaced: [PersonalAct.Part]
    /// The correction, ready to be stored.
    let drafted: Drafter.Drafted
    /// The blocks of `replaced` that the record's last correction has written, if this correction changes no value.
    /// They hold only present values. Nil if a value changes.
    let unchanged: [PersonalAct.Part]?
}

/// Maker of such corrections.
struct PartRewriting {
    let record: ReadRecord
    /// Slots to write as a whole; nil for those that the officer's correction changes.
    let slots: Set<UInt16>?
    /// Changes besides those of the officer's correction.
    var restored: [FieldChange] = []
    /// Returns the value that replaces a value of these slots.
    let rewrite: (Value, Field) -> Value

    /// Returns the slot of a field that has one slot in all documents; nil for clear fields and lists of persons.
    static func slot(of field: Field) -> UInt16? {
        switch field.placement {
        case .text: 0
        case .person(let slot): slot
        case .clear, .eachPerson: nil
        }
    }

    /// Returns the slots to write, or throws if the changes replace no personal data.
    private func wanted(_ changes: [FieldChange]) throws(NodeError) -> Set<UInt16> {
        if let slots { return slots }
        let slots = Set(changes.compactMap { record.kind.field($0.field) }.compactMap(Self.slot))
        guard !slots.isEmpty || !removedPersons(changes).isEmpty else {
            throw NodeError(
                .refused,
                "The correction replaces no personal data and no text, so there is nothing to destroy. "
                    + "Nothing was changed.", remedy: "Correct the record without --erase-old.")
        }
        // Block 0 has a digest of the whole document, which could confirm the guess of a former value.
        return slots.union([0])
    }

    /// Appends all values of the slots to the changes of a correction. Returns the changes and the slots.
    func complete(_ changes: [FieldChange]) throws(NodeError) -> (changes: [FieldChange], slots: Set<UInt16>) {
        let slots = try wanted(changes)
        var whole = changes + restored
        for state in record.merged.fields {
            let isList = record.kind.isListOfPersons(state.field)
            // Fields of the act describe one document, so they belong to no other.
            guard let field = record.kind.field(state.field), !field.isOfAct,
                isList || Self.slot(of: field).map(slots.contains) ?? false
            else { continue }
            let own = changes.filter { $0.field == state.field }
            if field.isSet {
                // Writing all elements again would resolve the conflict.
                if state.isDiscrepancy, !isList, own.isEmpty { throw .severalValues(field.path) }
                for value in state.distinctValues where !own.contains(.remove(state.field, value)) {
                    let written = rewrite(value, field)
                    // Each person of a list has a block of their own.
                    if isList, written == value { continue }
                    whole.append(.remove(state.field, value))
                    whole.append(.add(state.field, written))
                }
            } else if own.isEmpty {
                guard !state.isDiscrepancy else { throw .severalValues(field.path) }
                whole.append(.set(state.field, rewrite(state.shown, field)))
            }
        }
        return (whole, slots)
    }

    /// Returns true if the record has the values that a correction would give it.
    func isInEffect(_ correction: CheckedDocument) -> Bool {
        let shown = record.merged
        let values = shown.shownValues
        return Set(correction.applied(to: values)) == Set(values)
            && !correction.changes.contains { shown[$0.field]?.isDiscrepancy == true }
    }

    /// Returns the changes of a correction without the replacements in sets that an interrupted request has stored. The
    /// removal of an absent element would be refused, and the former element could then never be blocked.
    func outstandingChanges(of correction: CheckedDocument) -> [FieldChange] {
        guard isInEffect(correction) else { return correction.changes }
        let present = Set(record.merged.shownValues)
        let written = record.documents.flatMap { $0.entry.writes + $0.openedWrites }
        var fields: Set<FieldNumber> = []
        for case .remove(let field, let value) in correction.changes {
            guard !present.contains(FieldValue(field: field, value: value)),
                written.contains(where: { $0.field == field && $0.value == value })
            else { return correction.changes }
            fields.insert(field)
        }
        return correction.changes.filter { !fields.contains($0.field) }
    }

    /// Elements that each person of a list has replaced.
    var replacedPersons: [Dot: [Dot]] {
        let persons = record.documents.listedPersons(record.kind).map { block in
            (Dot(at: block.at, place: block.person.place), block.person.replaces)
        }
        return Dictionary(persons) { first, _ in first }
    }

    /// Returns the persons that a correction takes out of lists. It also adds each of them that stays, with all data.
    private func removedPersons(_ changes: [FieldChange]) -> [(list: FieldNumber, person: Value)] {
        changes.compactMap { change in
            guard case .remove(let list, let person) = change, record.kind.isListOfPersons(list) else { return nil }
            return (list, person)
        }
    }

    /// Returns the blocks of these slots and of replaced persons in the documents that the author of the correction
    /// saw. A copy of the opening document that arrives later belongs to them.
    func replaced(_ slots: Set<UInt16>, by changes: [FieldChange]) -> [PersonalAct.Part] {
        let removed = removedPersons(changes)
        let shown = removed.isEmpty ? nil : record.merged
        var parts: [PersonalAct.Part] = []
        for (list, person) in removed {
            let others = (shown?.elements(of: list) ?? []).filter { one in
                !removed.contains { $0.list == list && $0.person == one }
            }
            let former = ListedPerson(person, beside: others, in: list, of: record.kind)
            for part in former.parts(in: record.documents, areFormer: true) where !parts.contains(part) {
                parts.append(part)
            }
        }
        for slot in slots.sorted() {
            for document in record.documents where document.entry.blocks.contains(where: { $0.slot == slot }) {
                let part = PersonalAct.Part(
                    record: document.entry.record, slot: slot,
                    scope: document.entry.act.opens ? .openings : .entry(document.at))
                if !parts.contains(part) { parts.append(part) }
            }
        }
        return parts
    }
}

extension DocumentService {
    /// Drafts a correction that also writes all other values of its sealed parts. Nothing is stored yet.
    ///
    /// - Parameter bytes: the officer's correction, as `Amendment.correction` makes it.
    func draft(
        _ amendment: Amendment, with bytes: [UInt8], _ rewriting: PartRewriting, _ caller: Caller
    ) throws(NodeError) -> RewrittenParts {
        if let problem = try problemOfChange(amendment.record, bySender: nil) { throw .refusedCorrection([problem]) }
        let now = now()
        let record = ShownRecord(amendment.target, amendment.record)
        return try drafters.using { drafter throws(NodeError) -> RewrittenParts in
            let checked = bytes.withUnsafeBufferPointer {
                drafter.check(
                    $0, kind: nil, sender: caller.sender, region: amendment.region, receivedMilliseconds: now)
            }
            switch checked {
            case .failure(let refusal): throw .refusedCorrection(refusal.problems)
            case .success(let checked):
                var document = checked.resolvingLists(in: record.view)
                let (changes, slots) = try rewriting.complete(document.changes)
                document.changes = rewriting.outstandingChanges(of: document) + changes[document.changes.count...]
                let drafted = drafter.correct(
                    document, target: amendment.target, record: record, earlier: rewriting.replacedPersons,
                    opening: amendment.record.documents[0].at, onlyNames: rewriting.slots != nil)
                if case .refused(let problems) = drafted { throw .refusedCorrection(problems) }
                let replaced = rewriting.replaced(slots, by: changes)
                let last = amendment.record.documents.last.flatMap { $0.entry.act.opens ? nil : $0.at }
                let latest = last.map { at in replaced.filter { $0.scope == .entry(at) } } ?? []
                return RewrittenParts(
                    replaced: replaced, drafted: drafted, unchanged: rewriting.isInEffect(document) ? latest : nil)
            }
        }
    }

    /// Stores a drafted correction.
    func store(_ parts: RewrittenParts) async throws(NodeError) {
        if case .refused(let problems) = try await store(parts.drafted) { throw .refusedCorrection(problems) }
    }
}

extension NodeError {
    /// A correction would resolve a discrepancy without a decision of an official.
    static func severalValues(_ field: String) -> NodeError {
        NodeError(
            .conflict, "\(field) has several values, and only one would stay. Nothing was changed.",
            remedy: "Choose one first: `esep discrepancy resolve`.", field: field)
    }

    fileprivate static func refusedCorrection(_ problems: [Problem]) -> NodeError {
        let first = problems.first
        let rule: Sentence = first.map { " \($0.code): \($0.message.en)." } ?? ""
        return NodeError(
            .refused, "The correction of the record is refused, and nothing was changed." + rule,
            remedy: Sentence(first?.remedy.en ?? ""), field: first?.path ?? "")
    }
}
