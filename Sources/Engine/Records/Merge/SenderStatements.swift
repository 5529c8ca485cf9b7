package import Basics

/// Finds the conflicts about content that a sender states without writing it (`merge.md`, "Whole cards").
///
/// A whole card writes only its changes. It also states the values that it repeats, and the absence of those that it
/// omits. A complete list does the same for its elements.
extension RecordMerge {
    /// Returns the values that some documents state, without the changes of all other documents.
    package func version(statedBy isIncluded: (LogAddress) -> Bool) -> [FieldNumber: [FieldVersion]] {
        let values = documents.valuesByDot
        let included = documents.filter { isIncluded($0.source.at) }
        var stated: [FieldNumber: [FieldVersion]] = [:]
        for (place, document) in included.enumerated() {
            // A late correction is not the sender's last word on a field that a newer one states.
            let seen = document.source.isLate ? entries(seenBy: document) : nil
            let newer = seen.map { seen in included[..<place].filter { !seen.contains($0.source.at) } } ?? []
            func counts(_ field: FieldNumber) -> Bool {
                !newer.contains { $0.statesAll(of: field) || $0.changes(field) }
            }
            let writes = document.writes.filter { counts($0.field) }
            for field in document.marks?.omitted ?? [] where counts(field) { stated[field] = [] }
            for write in writes {
                let removed = write.replaces.compactMap { values[$0] }
                let isWhole = shape(write.field) == .single || write.isStatementMark
                guard isWhole || !removed.isEmpty else { continue }
                stated[write.field]?.removeAll { isWhole || removed.contains($0.value) }
            }
            for write in writes {
                guard let value = write.value else { continue }
                stated[write.field, default: []].append(document.version(value, place: write.place))
            }
        }
        return stated
    }

    /// Adds the omissions and the contradicted repetitions that no later correction has settled.
    func markStatements(in view: inout RecordView) {
        let isSequential = corrections.isSequential
        for position in statements.positions(isSequential: isSequential) {
            let statement = documents[position]
            guard let marks = statement.marks else { continue }
            let mayHaveRivals = !isSequential && (marks.isWholeCard || !marks.lists.isEmpty)
            let following = entries(following: [statement])
            let later = documents.filter { following.contains($0.source.at) && $0.source.at != statement.source.at }
            var contents = Dictionary(marks.omitted.map { ($0, [FieldVersion]()) }) { first, _ in first }
            if mayHaveRivals, !later.contains(where: { $0.sender == statement.sender && $0.marks?.isWholeCard == true })
            {
                contents.merge(contradicted(statement, following: following)) { omitted, _ in omitted }
            }
            for (field, versions) in contents where !later.contains(where: { $0.settles(field, as: shape(field)) }) {
                add(versions, statedBy: statement, to: field, in: &view)
            }
        }
    }

    /// Returns a statement's content of the fields in which a concurrent correction of its sender differs.
    ///
    /// Corrections of others do not count, because a repeated value undoes no officer's correction.
    private func contradicted(_ statement: Document, following: Set<LogAddress>) -> [FieldNumber: [FieldVersion]] {
        let seen = entries(seenBy: statement)
        let own = documents.filter { $0.sender == statement.sender }
        let others = Set(own.map(\.source.at)).subtracting(following)
        let rivals = own.filter { others.contains($0.source.at) && !seen.contains($0.source.at) }
        let fields = Set(rivals.flatMap(\.writes).map(\.field)).filter { isOfRecord($0) && statement.statesAll(of: $0) }
        guard !fields.isEmpty else { return [:] }
        let stated = version(statedBy: seen.intersection(own.map(\.source.at)).contains)
        let rivalling = version(statedBy: others.contains)
        var contents: [FieldNumber: [FieldVersion]] = [:]
        for field in fields {
            let versions = stated[field] ?? []
            if Set(versions.map(\.value)) != Set((rivalling[field] ?? []).map(\.value)) { contents[field] = versions }
        }
        return contents
    }

    /// Adds the stated content as a candidate, unless the field has it already.
    private func add(
        _ versions: [FieldVersion], statedBy statement: Document, to field: FieldNumber, in view: inout RecordView
    ) {
        let editors = documents.filter { $0.changes(field) }
        guard let last = editors.last(where: { $0.source.at != statement.source.at })?.source else { return }
        var state = view[field] ?? FieldState(field: field, isSet: shape(field) != .single, versions: [])
        let present = state.isDiscrepancy ? state.candidates : [FieldCandidate(state.distinctValues, by: last)]
        let stated = FieldCandidate(
            FieldState(field: field, isSet: true, versions: versions).distinctValues, by: statement.source)
        guard !present.contains(where: { Set($0.values) == Set(stated.values) }) else { return }
        let isShown =
            !versions.isEmpty && (state.versions.isEmpty || !state.isDiscrepancy && statement.source.precedes(last))
        state.conflict = isShown ? [stated] + present : present + [stated]
        let added = versions.filter { one in !state.versions.contains { $0.dot == one.dot } }
        switch shape(field) {
        case .single: state.versions = isShown ? added + state.versions : state.versions + added
        case .encryptedList: state.versions = (state.versions + added).sorted { $0.dot < $1.dot }
        case .list, .note: if isShown { state.versions = versions.sorted { $0.dot < $1.dot } }
        }
        let writes = editors.flatMap { editor in editor.writes.filter { $0.field == field }.map { (editor, $0) } }
        state.hiddenDots = Set(writes.map { $0.dot($1) }).subtracting(writes.flatMap(\.1.replaces))
            .subtracting(state.versions.map(\.dot)).sorted()
        view.set(state)
    }
}

extension RecordMerge.Document {
    /// Returns true if this correction gives a field its whole content.
    func settles(_ field: FieldNumber, as shape: RecordMerge.Shape) -> Bool {
        guard shape != .single else { return changes(field) }
        return marks?.lists.contains(field) == true || writes.contains { $0.field == field && $0.isStatementMark }
    }

    fileprivate func changes(_ field: FieldNumber) -> Bool { writes.contains { $0.field == field } }

    fileprivate func statesAll(of field: FieldNumber) -> Bool {
        marks.map { $0.isWholeCard || $0.lists.contains(field) } ?? false
    }
}
