package import Basics

/// The merge of a record's documents (design, "Merge"). In addition to the union in `RecordState`, it counts a retried
/// document once and detects the conflicts that involve a removal or a cancellation.
///
/// The merge folds the documents in causal order. `init` and `append` share the step, so their results are equal.
package struct RecordMerge: Sendable {
    package struct Document: Sendable {
        package var source: RecordState.Source
        /// Sender and document id.
        package var name: String
        /// Digest of the submitted document; nil if its block cannot be decrypted.
        package var digest: [UInt8]?
        package var writes: [Write]
        let marks: AmendmentMarks?

        package init(
            at: LogAddress, act: DocumentAct, stamp: Stamp, isSuspect: Bool = false, name: String,
            digest: [UInt8]? = nil, writes: [Write]
        ) {
            marks = act.opens ? nil : AmendmentMarks(in: writes)
            source = RecordState.Source(
                at: at, act: act, stamp: stamp, suspect: isSuspect, isLate: marks?.isLate == true)
            self.name = name
            self.digest = digest
            self.writes = writes
        }

        var sender: Substring { name[..<(name.lastIndex(of: "/") ?? name.endIndex)] }

        func dot(_ write: Write) -> Dot { Dot(at: source.at, place: write.place) }

        func version(_ value: Value, place: UInt16) -> FieldVersion {
            FieldVersion(
                dot: Dot(at: source.at, place: place), value: value, stamp: source.stamp, suspect: source.suspect,
                isLate: source.isLate)
        }
    }

    /// The merge rule of a field.
    package enum Shape: Sendable {
        case single
        case list
        /// A list that shows the elements of all candidates during a conflict, so that searches and orders on personal
        /// data reach each element.
        case encryptedList
        /// A field that describes a document and not the record, such as the reason of a correction.
        case note
    }

    /// The documents without retries. Each follows the documents whose values it replaces.
    private(set) var documents: [Document] = []
    let shape: @Sendable (FieldNumber) -> Shape
    /// The senders that have opened the record.
    let openers: Set<Substring>
    private let openingCount: Int
    private var retries: Retries
    private var current: CurrentValues
    private var forks = FieldForks()
    private(set) var statements = OpenStatements()
    private(set) var corrections = CorrectionSequence()

    package init(_ documents: [Document], shape: @escaping @Sendable (FieldNumber) -> Shape) {
        var retries = Retries()
        let counted = retries.removed(from: documents) { shape($0) == .note }
        let openings = counted.prefix(while: \.source.opens)
        self.shape = shape
        self.retries = retries
        openers = Set(openings.map(\.sender))
        openingCount = openings.count
        current = CurrentValues(openings: openings)
        for document in counted { fold(document) }
    }

    /// Adds an amendment that follows all documents, at a cost that does not depend on their number.
    ///
    /// - Returns: false if the document can change the order or the meaning of others. The merge is then unchanged,
    ///   and the caller must make a new one.
    package mutating func append(_ document: Document) -> Bool {
        guard let counted = retries.append(document) else { return false }
        fold(counted)
        return true
    }

    private mutating func fold(_ document: Document) {
        let position = documents.count
        documents.append(document)
        forks.add(document, at: position)
        if document.source.opens { return }
        current.apply(document)
        statements.add(document, at: position, isOfOpener: openers.contains(document.sender), shape: shape)
        if document.source.act == .correct { corrections.add(document, changesRecord: changesRecord(document)) }
    }

    package var view: RecordView {
        var view = current.view { shape($0) != .single }
        for place in view.fields.indices where documents.count > openingCount + 1 {
            let field = view.fields[place].field
            guard let amendments = forks.amendments(of: field) else { continue }
            let edits = FieldEdits(of: field, in: Array(documents[..<openingCount]) + amendments.map { documents[$0] })
            view.fields[place] = edits.marking(view.fields[place], as: shape(field))
        }
        markStatements(in: &view)
        return view
    }

    /// Returns the shown values, with only the first values of each note field. Each correction adds notes.
    package func shownValues(notes limit: Int) -> [FieldValue] {
        var view = view
        for place in view.fields.indices where view.fields[place].versions.count > limit {
            guard shape(view.fields[place].field) == .note else { continue }
            view.fields[place].versions = Array(view.fields[place].versions.prefix(limit))
        }
        return view.shownValues
    }

    /// Returns false for the fields that describe a document.
    func isOfRecord(_ field: FieldNumber) -> Bool { field != RecordField.cancelled && shape(field) != .note }

    /// Returns the last correction that none of these cancellations has seen. Nil if there is none, or if a
    /// cancellation does not list the entries that its author saw.
    ///
    /// - Parameter value: the value that represents the correction in a discrepancy.
    package func correction(unseenBy cancellations: [FieldVersion], as value: Value) -> FieldVersion? {
        let seen = documents.filter { one in cancellations.contains { $0.dot.at == one.source.at } }
            .map(\.writes.seenEntries)
        guard !seen.isEmpty, !seen.contains([]) else { return nil }
        let all = Set(seen.joined())
        return documents.last { $0.source.act == .correct && !all.contains($0.source.at) && changesRecord($0) }?
            .version(value, place: .max)
    }

    func changesRecord(_ correction: Document) -> Bool {
        let marks = correction.writes.filter { $0.field == RecordField.cancelled }.flatMap(\.replaces)
        return !marks.contains { $0.place == Dot.placeOfCleaning }
    }
}

extension [RecordMerge.Document] {
    var valuesByDot: [Dot: Value] {
        var values: [Dot: Value] = [:]
        for document in self {
            for write in document.writes { values[document.dot(write)] = write.value }
        }
        return values
    }
}

extension Dot {
    /// Sentinel place, used by no value. A correction replaces it in the opening entry to state that it only cleans
    /// texts, or has no effect.
    package static let placeOfCleaning = UInt16.max - 1
    /// Sentinel place, used by no value. An amendment replaces it in an entry to state that its author saw the entry.
    package static let placeOfSeen = UInt16.max - 2
    /// Sentinel place, used by no value. A correction replaces it in the opening or last statement to mark itself as a
    /// *statement*: a write of the whole content of a field. Two concurrent statements replace the same dot, so they
    /// conflict if they differ.
    package static let placeOfStatement = UInt16.max - 3
    /// Sentinel place that such a statement also replaces if its sender did not know the list that it
    /// overwrites. That list stays as the candidate of a conflict.
    package static let placeOfOverwriting = UInt16.max - 4
}

extension Write {
    package var isStatementMark: Bool { value == nil && replaces.contains { $0.place == Dot.placeOfStatement } }
}

extension [Write] {
    /// Entries that an amendment lists as seen: the record's openings and corrections. A correction omits older
    /// ones that it reaches through others. A stored amendment can list none, or only the openings.
    package var seenEntries: [LogAddress] {
        filter { $0.field == RecordField.cancelled }.flatMap(\.replaces).filter { $0.place == Dot.placeOfSeen }
            .map(\.at)
    }
}
