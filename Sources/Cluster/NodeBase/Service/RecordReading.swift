import Accounts
package import Contract
import JSON
package import Law
package import Records
package import StoreBase

/// Document of a record, decoded and with opened blocks. Views and histories are made of these.
package struct ReadDocument: OpenedDocument, Sendable {
    package var at: LogAddress
    package var stamp: Stamp
    package var isSuspect: Bool
    package var entry: DocumentEntry
    package var opened: [OpenedBlock]
    /// True if a block did not open, although no act has closed it.
    package var isUnread: Bool
    package var memory: RecordMemory?

    package init(
        at: LogAddress, stamp: Stamp, isSuspect: Bool, entry: DocumentEntry, opened: [OpenedBlock],
        isUnread: Bool = false, memory: RecordMemory? = nil
    ) {
        self.memory = memory
        self.isUnread = isUnread
        self.at = at
        self.stamp = stamp
        self.isSuspect = isSuspect
        self.entry = entry
        self.opened = opened
    }

    package var openedWrites: [Write] { opened.flatMap(\.writes) }

    /// Returns the values of sealed fields. Stored entries can have some free texts in clear.
    package func sealedWrites(of kind: CardKind) -> [Write] {
        entry.writes.filter { $0.value != nil && kind.placement(of: $0.field) == .text } + openedWrites
    }

    /// Removes those free texts, so that answers hide them together with the sealed ones.
    mutating func hideClearTexts(of kind: CardKind) {
        entry.writes.removeAll { $0.value != nil && kind.placement(of: $0.field) == .text }
    }
}

/// Values of one field. A set field has several. Any other field has one, even during a discrepancy.
package struct ShownField {
    package var field: FieldNumber
    package var values: [Value]

    package init(field: FieldNumber, values: [Value]) {
        self.field = field
        self.values = values
    }
}

/// State of a record in answers.
package enum ShownState: String {
    /// Stored at the territory. This node does not know a confirmed number yet.
    case registered
    case accounted
    case cancelled
}

/// Name of an author: place and seat.
package struct AuthorName: Sendable {
    /// Code of the territory, or `centre`.
    package var place: String
    package var seat: UInt32

    package init(place: String, seat: UInt32) {
        self.place = place
        self.seat = seat
    }

    package static let centreNumber: UInt32 = AuthorNumber.centre.number
    package static let centre = AuthorName(place: NationLaw.centreCode, seat: 1)
}

/// Record that was read from its entries. Merges them and describes the record for answers.
package struct ReadRecord {
    package var documents: [ReadDocument]
    package var confirmed: Serial?
    package var findings: [Problem]
    var names: [AuthorNumber: AuthorName]
    package var kind: CardKind
    /// Sender that opened the record, if no act has registered this sender; otherwise nil.
    let unregisteredSender: String?
    /// Hold that the centre will raise because of the sender, if the card has not reached it yet.
    let senderHold: Hold?
    package let edition: Edition
    let catalogue: Catalogue
    /// Day on which the centre accounted the record; nil at a territory.
    package var accounted: Day?
    /// True at a territory that holds another record with the same sender and document id.
    package var sharesID = false
    /// True at a territory while the centre has not confirmed all documents, so that `findings` can lack holds.
    package var hasUnjudgedDocuments = false
    /// Acts that hide personal data of the record.
    package private(set) var restrictions: [RestrictionAnswer]
    /// Those of them that hide a person, and not only values before a correction.
    package let restrictionsOfPersons: [RestrictionAnswer]
    /// A block that hides present values, and so forbids amendments; nil if there is none.
    package let blockOfValues: RestrictionAnswer?
    /// Slots that are destroyed in all documents, including later ones.
    let destroyedSlots: Set<UInt16>
    /// Lists in which an order has destroyed a person.
    let listsWithDestroyed: [FieldNumber]
    /// The documents with the hidden data; nil if nothing is hidden.
    private var whole: [ReadDocument]?

    /// Returns nil if no entry opens a record, or if no edition known here has its kind.
    ///
    /// - Parameter isApart: true if an earlier record of the centre has the same id.
    package init?(
        documents: [ReadDocument], confirmed: Serial?, findings: [Problem],
        names: [AuthorNumber: AuthorName], law: NationLaw, isApart: Bool = false
    ) {
        let documents = documents.resolvingNames
        guard let first = documents.first else { return nil }
        let edition = law.catalogue.edition(on: first.entry.edition)
        guard let kind = edition.kind(first.entry.kind) else { return nil }
        self.edition = edition
        catalogue = law.catalogue
        // An act can name single entries, because other records have the same id.
        let closures = law.personal.closures(of: first.entry.record, isApart: isApart).filter { closure in
            closure.parts.contains { part in
                part.record == first.entry.record
                    && documents.contains { part.scope.includes($0.at, opens: $0.entry.act.opens) }
            }
        }
        restrictions = closures.map(RestrictionAnswer.init)
        // Those entries can be all that have the text or a person.
        func wholeSlots(_ closure: PersonalRegister.Matter) -> [UInt16] {
            let own = closure.parts.filter { $0.record == first.entry.record }
            return own.filter { part in
                guard part.scope != .record else { return true }
                let stating = documents.filter { $0.entry.blocks.contains { $0.slot == part.slot } }
                let closed = own.filter { $0.slot == part.slot && $0.former == nil }.map(\.scope)
                return !part.hidesPerson(of: kind) && stating.contains(where: \.entry.act.opens)
                    && stating.allSatisfy { closed.contains(.entry($0.at)) }
            }.map(\.slot)
        }
        restrictionsOfPersons = closures.filter { closure in
            closure.parts.contains { $0.record == first.entry.record && $0.hidesPerson(of: kind) }
                || wholeSlots(closure).contains { $0 > 0 }
        }.map { closure in
            var restriction = RestrictionAnswer(closure)
            // The public list says when it has withdrawn an entry.
            restriction.date = closure.act.date.text
            return restriction
        }
        var (blocks, destroyed): ([RestrictionAnswer], Set<UInt16>) = (restrictionsOfPersons, [])
        for closure in closures {
            let slots = wholeSlots(closure)
            let restriction = RestrictionAnswer(closure)
            // A joined record has several openings, and each can have a restriction of its own.
            let hidesOpening = closure.parts.contains { part in
                part.slot == 0 && documents.contains { $0.entry.act.opens && part.scope == .entry($0.at) }
            }
            if !slots.isEmpty || hidesOpening { blocks.append(restriction) }
            if restriction.state == PersonalRegister.State.destroyed.rawValue { destroyed.formUnion(slots) }
        }
        blockOfValues = blocks.first { $0.state == PersonalRegister.State.blocked.rawValue }
        if Self.isLeftByAll(documents, closures.filter { $0.state == .destroyed }, kind) {
            destroyed.insert(SealedBlock.numbersSlot)
        }
        destroyedSlots = destroyed
        listsWithDestroyed = Self.lists(of: kind, in: documents, with: closures.filter { $0.state == .destroyed })
        whole = closures.isEmpty ? nil : documents
        self.documents = Self.open(documents, closures, kind)
        self.confirmed = confirmed
        self.findings = findings
        self.names = names
        self.kind = kind
        let sender = first.entry.sender
        let isKnown = law.senders.sender(sender) != nil || names.values.contains { $0.place == sender }
        unregisteredSender = isKnown ? nil : sender
        senderHold = isKnown || confirmed != nil ? nil : law.senderHold(of: sender, on: kind)
        // The documents prove this finding and its end, also while the centre is out of reach.
        self.findings.removeAll { $0.code == HeldCancellation.code }
        if !heldCancellations.isEmpty { self.findings.append(.heldCancellation(of: kind, in: edition)) }
    }

    /// The record without the content of its blocks, except for numbers of cases and acts.
    package var inClear: ReadRecord {
        var record = self
        for place in record.documents.indices {
            record.documents[place].opened.removeAll { $0.slot != SealedBlock.numbersSlot }
            record.documents[place].hideClearTexts(of: kind)
        }
        record.whole = nil
        return record
    }

    /// The record with blocked data, which no answer shows. A correction of other fields must not lose them.
    package var unrestricted: ReadRecord {
        var record = self
        if let whole { record.documents = whole }
        return record
    }

    var state: RecordState {
        documents.reduce(into: RecordState()) { state, document in
            state.apply(
                document.entry, at: document.at, stamp: document.stamp, suspect: document.isSuspect,
                opened: document.openedWrites)
        }
    }

    /// Merged record with current and shown values. Corrections refer to these.
    package var merged: Records.RecordView {
        guard documents.count > 1 else { return state.view(isSet: kind.accumulates) }
        return documents.merged(as: kind, isSuspect: \.isSuspect)
    }

    package func provisional(of document: ReadDocument) -> String {
        let author = names[document.at.author] ?? AuthorName(place: "author \(document.at.author.number)", seat: 1)
        return ProvisionalNumber(
            territory: author.place, kind: document.entry.kind, number: document.entry.number, seat: author.seat
        ).text
    }

    func place(of author: AuthorNumber) -> String {
        names[author]?.place ?? "author \(author.number)"
    }

    // MARK: Answers

    package func answer(_ rendering: Rendering, after step: ReadRecord? = nil) -> RecordAnswer {
        let merged = merged
        let state: ShownState = merged.isCancelled ? .cancelled : confirmed == nil ? .registered : .accounted
        let fields = fields(after: step)
        let holds = holds
        let problems = (findings + (merged.isCancelled ? [] : doubts(about: fields))).map { problem in
            var problem = problem
            // A doubt stays after a confirmation, and then holds nothing.
            problem.holds = holds.first { $0.code == problem.code && $0.path == problem.path }?.kind
            return problem.answer(in: .en)
        }
        var answer = RecordAnswer(
            number: confirmed.map { ConfirmedNumber($0).text }, provisional: provisional(of: documents[0]),
            kind: kind.code, territory: place(of: documents[0].at.author), state: state.rawValue,
            fields: rendering.fields(withLastDays(fields), kind: kind.code), discrepancies: discrepancies(rendering),
            findings: problems,
            unregisteredSender: unregisteredSender, restrictions: restrictions)
        answer.accountedOn = accounted?.text
        answer.holds = holdMarks(rendering)
        let unread = (documents + (step?.documents ?? [])).count(where: \.isUnread)
        if unread > 0 { answer.unreadDocuments = UInt64(unread) }
        return answer
    }

    /// Gives a term the last day that the accounts show, such as that of a ban that begins after prison.
    private func withLastDays(_ fields: [ShownField]) -> [ShownField] {
        let received = Day(milliseconds: documents[0].stamp.milliseconds)
        let days = edition.lastDays(of: kind.code, Self.values(of: fields), received: accounted ?? received)
        return fields.compactMap { shown -> ShownField? in
            guard let last = days[shown.field] else { return shown }
            return last.map { ShownField(field: shown.field, values: [.day($0)]) }
        }
    }

    /// Returns the fields in the order of the catalogue.
    ///
    /// - Parameter step: last step of the proceeding that the record opened; nil if there is none. It gives values to
    ///   the opening card, as it does for reports.
    func fields(after step: ReadRecord?) -> [ShownField] {
        guard step != nil else { return shownFields(merged) }
        return Self.grouped(computedValues(after: step).all.map { ($0.field, $0.value) })
    }

    /// The record after each of its documents.
    package var versions: some Collection<ReadRecord> {
        // Each version extends the merge of the one before it.
        let memory = RecordMemory()
        return documents.indices.lazy.map { last in
            var version = self
            version.documents = Array(documents[...last])
            version.documents[0].memory = memory
            return version
        }
    }

    /// Present values, with derived fields computed again after corrections.
    package var computedValues: Values { Self.values(of: shownFields(merged)) }

    /// Returns `computedValues` with those that the last step of the proceeding gives to the opening card.
    package func computedValues(after step: ReadRecord?) -> Values {
        let given = step.map { kind.values(from: $0.computedValues, of: $0.kind) } ?? []
        return computedValues.replacing(by: given)
    }

    /// Returns true if these values fulfil a condition on this day.
    package func fulfils(_ condition: Condition, after step: ReadRecord? = nil, on today: Day) -> Bool {
        condition.holds(over: computedValues(after: step), in: ConditionContext(edition: edition, received: today))
    }

    private func shownFields(_ merged: Records.RecordView) -> [ShownField] {
        computedAnew(
            merged.fields.map { field in
                ShownField(field: field.field, values: field.isSet ? field.distinctValues : [field.shown])
            })
    }

    private static func values(of fields: [ShownField]) -> Values {
        Values(fields.flatMap { one in one.values.map { FieldValue(field: one.field, value: $0) } })
    }

    /// Returns doubtful values that no finding names.
    private func doubts(about fields: [ShownField]) -> [Problem] {
        guard documents[0].entry.act != .zero else { return [] }
        let values = Self.values(of: fields)
        let day = Day(milliseconds: documents[0].stamp.milliseconds)
        return edition.doubts(about: values, kind: kind, accounted: day)
            .filter { doubt in !findings.contains { $0.code == doubt.code && $0.path == doubt.path } }
    }

    /// Computes derived fields again if a later document changed one of their sources.
    private func computedAnew(_ fields: [ShownField]) -> [ShownField] {
        guard documents.count > 1 else { return fields }
        var changed: Set<FieldNumber> = []
        for document in documents.dropFirst() {
            for write in document.entry.writes + document.openedWrites { changed.insert(write.field) }
        }
        let values = Self.values(of: fields)
        return Self.grouped(kind.recomputed(values, changed: changed, in: edition).all.map { ($0.field, $0.value) })
    }

    package func history(_ rendering: Rendering) -> [HistoryAnswer] {
        let byDot = documents.count > 1 ? Dictionary(grouping: state.written, by: \.dot) : [:]
        return documents.map { document in
            let writes = document.entry.writes + document.openedWrites
            func values(replacedBy isIncluded: (Write) -> Bool) -> [RecordState.Written] {
                Set(writes.filter(isIncluded).flatMap(\.replaces)).sorted().flatMap { byDot[$0] ?? [] }
            }
            let removed = values { $0.value == nil }.filter { $0.field != RecordField.cancelled }
            let reason = writes.first { kind.field($0.field)?.role == .correctionReason }?.value
            var line = HistoryAnswer(
                act: (document.entry.asksForCancellation ? DocumentAct.cancel : document.entry.act).word,
                number: provisional(of: document), author: place(of: document.at.author),
                sender: document.entry.sender, document: document.entry.document,
                at: Moments.text(milliseconds: document.stamp.milliseconds), isClockSuspect: document.isSuspect,
                reason: reason?.plainText ?? "",
                written: rendering.fields(Self.written(writes), kind: document.entry.kind),
                removed: rendering.fields(Self.grouped(removed.map { ($0.field, $0.value) }), kind: document.entry.kind)
            )
            line.replaced = replaced(values { $0.value != nil }, rendering)
            return line
        }
    }

    /// Renders the values that a document replaced by others; null if there are none. Sets have no replaced values.
    private func replaced(_ gone: [RecordState.Written], _ rendering: Rendering) -> JSONValue {
        let values = gone.filter { kind.field($0.field)?.accumulates == false }
        let fields = Self.grouped(values.map { ($0.field, $0.value) }).map { shown -> JSONValue.Member in
            let (field, path) = rendering.field(shown.field, of: kind.code)
            let values = shown.values.map { rendering.value($0, of: field) }
            return .init(path, values.count == 1 ? values[0] : .array(values))
        }
        return fields.isEmpty ? .null : .object(fields)
    }

    private static func written(_ writes: [Write]) -> [ShownField] {
        grouped(writes.compactMap { write in write.value.map { (write.field, $0) } })
    }

    static func grouped(_ values: [(FieldNumber, Value)]) -> [ShownField] {
        var fields: [ShownField] = []
        for (field, value) in values.enumerated().sorted(by: { ($0.1.0, $0.0) < ($1.1.0, $1.0) }).map(\.1) {
            if fields.last?.field == field {
                fields[fields.count - 1].values.append(value)
            } else {
                fields.append(ShownField(field: field, values: [value]))
            }
        }
        return fields
    }
}

extension DocumentAct {
    /// Name of the act in answers.
    package var word: String {
        switch self {
        case .register: "register"
        case .correct: "correct"
        case .cancel: "cancel"
        case .zero: "zero"
        }
    }
}

extension Value {
    /// Content of a text value; nil for any other value.
    package var plainText: String? {
        if case .text(let text) = self { text } else { nil }
    }

    /// JSON of the value, as in a document.
    package var json: String {
        switch self {
        case .text(let text): JSONWriting.quoted(text)
        case .integer(let integer): String(integer)
        case .decimal(let unscaled, let scale): "\"" + Decimals.text(unscaled: unscaled, scale: scale) + "\""
        case .day(let day): "\"\(day.text)\""
        case .time(let milliseconds): "\"" + Moments.value(milliseconds: milliseconds) + "\""
        case .flag(let flag): flag ? "true" : "false"
        case .unknown: "\"unknown\""
        // Only sets contain groups, and their discrepancies are resolved without JSON.
        case .group: preconditionFailure("a group is no register's value")
        }
    }
}

extension ReadRecord {
    /// Present values of the record, as far as the node can open them.
    package var values: Values { Values(merged.shownValues) }
}
