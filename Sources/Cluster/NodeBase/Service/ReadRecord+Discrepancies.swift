package import Contract
package import Law
package import Records

/// Fields of a record with several different values.
extension ReadRecord {
    /// Act that blocks a person of the record; nil if there is none.
    private var block: RestrictionAnswer? {
        restrictionsOfPersons.first { $0.state == PersonalRegister.State.blocked.rawValue }
    }

    /// Fields with several different values. During a block there are none, because the values could tell who the
    /// person is.
    package var shownDiscrepancies: [FieldState] { block == nil ? merged.discrepancies : [] }

    /// True if the record has no discrepancy, and no key, restriction or destruction can reveal one.
    package var isUndisputed: Bool {
        guard restrictions.isEmpty, documents.count(where: \.entry.act.opens) == 1,
            documents.allSatisfy({ $0.opened.count == $0.entry.blocks.count }),
            // A retry is recognised by an encrypted digest.
            Set(documents.map(\.entry.document)).count == documents.count
        else { return false }
        // Hiding one of two corrections of an encrypted field can bring back the value that it replaced.
        let fields = documents.filter { !$0.entry.act.opens }.flatMap { Set($0.openedWrites.map(\.field)) }
            .filter { kind.field($0)?.isOfAct != true }
        return Set(fields).count == fields.count && merged.discrepancies.isEmpty
    }

    package func discrepancies(_ rendering: Rendering) -> [DiscrepancyAnswer] {
        shownDiscrepancies.map { discrepancy($0, rendering) }
    }

    private func discrepancy(_ field: FieldState, _ rendering: Rendering) -> DiscrepancyAnswer {
        let named = rendering.field(field.field, of: kind.code)
        let byAddress = Dictionary(documents.map { ($0.at, $0) }) { first, _ in first }
        var discrepancy = DiscrepancyAnswer(
            number: confirmed.map { ConfirmedNumber($0).text }, provisional: provisional(of: documents[0]),
            kind: kind.code, territory: place(of: documents[0].at.author), field: named.path,
            values: field.candidates.enumerated().map { position, one in
                candidate(
                    json(of: one, in: field, rendering), by: one.at, byAddress[one.at], one.stamp,
                    isSuspect: one.suspect,
                    isShown: field.isSet ? Set(one.values) == Set(field.distinctValues) : position == 0)
            })
        guard !field.isSet else { return discrepancy }
        discrepancy.former = formerValues(of: field).compactMap { written in
            byAddress[written.dot.at].map { document in
                candidate(
                    rendering.value(written.value, of: named.field), by: document.at, document, document.stamp,
                    isSuspect: document.isSuspect, isShown: false)
            }
        }
        return discrepancy
    }

    private func json(of candidate: FieldCandidate, in field: FieldState, _ rendering: Rendering) -> JSONValue {
        let values = candidate.values.map { rendering.value($0, of: rendering.field(field.field, of: kind.code).field) }
        return field.isSet ? .array(values) : values.first ?? .null
    }

    /// Returns a value with its writer.
    private func candidate(
        _ value: JSONValue, by entry: LogAddress, _ document: ReadDocument?, _ stamp: Stamp, isSuspect: Bool,
        isShown: Bool
    ) -> DiscrepancyAnswer.Candidate {
        var candidate = DiscrepancyAnswer.Candidate(
            value: value, isShown: isShown, author: place(of: entry.author), sender: document?.entry.sender ?? "",
            document: document.map(provisional) ?? "", at: Moments.text(milliseconds: stamp.milliseconds),
            isClockSuspect: isSuspect)
        candidate.official = document.map(official) ?? ""
        candidate.documentDate = document.flatMap { AmendmentMarks(in: $0.entry.writes) }?.day.text ?? ""
        return candidate
    }

    /// Returns the officer who answers for a document; empty if the document names none, or if the text is hidden.
    private func official(of document: ReadDocument) -> String {
        let writes = document.entry.writes + document.openedWrites
        return writes.first { kind.field($0.field)?.role == .official }?.value?.plainText ?? ""
    }

    /// Returns the different values that documents have replaced, without the present ones.
    private func formerValues(of field: FieldState) -> [RecordState.Written] {
        let writes = documents.flatMap { $0.entry.writes + $0.openedWrites }.filter { $0.field == field.field }
        let gone = Set(writes.flatMap(\.replaces))
        var known = Set(field.versions.map(\.value))
        return state.written.filter {
            $0.field == field.field && gone.contains($0.dot) && known.insert($0.value).inserted
        }
    }

    /// Returns the discrepancy of the field with this dotted path.
    package func discrepancy(path: String, _ rendering: Rendering) throws(NodeError) -> DiscrepancyAnswer {
        if let block {
            throw .blocked(by: block.act, confirmed.map { ConfirmedNumber($0).text } ?? provisional(of: documents[0]))
        }
        return discrepancy(try disputed(path), rendering)
    }

    private func disputed(_ path: String) throws(NodeError) -> FieldState {
        guard let field = kind.field(path: path) else {
            throw NodeError(
                .invalid, "A \(kind.code) has no field \(path).",
                remedy: "See `esep catalogue show \(kind.code)`.", field: "field")
        }
        guard let state = merged.discrepancies.first(where: { $0.field == field.number }) else {
            throw NodeError(
                .notFound, "Field \(path) of this record has no discrepancy.",
                remedy: "See `esep discrepancy list`; a value is changed by `esep record correct`.", field: "field",
                words: .noDiscrepancy)
        }
        return state
    }

    /// The amendment that resolves a discrepancy.
    package enum Resolving {
        /// A correction with this JSON object, which needs validation.
        case document([UInt8])
        /// A correction with stored values.
        case changes([FieldChange])
        case cancellation
        case restoration
    }

    /// Returns the candidate that a resolution selects by number or by value; nil for a new value. An empty array
    /// selects the candidate without a value.
    package func candidate(of resolution: Resolution, _ rendering: Rendering) throws(NodeError) -> FieldCandidate? {
        let field = try disputed(resolution.field)
        switch resolution.choice {
        case .value(let value):
            return field.candidates.first { one in
                value == (one.values.isEmpty ? .array([]) : json(of: one, in: field, rendering)).bytes()
            }
        case .candidate(let number):
            guard (1...field.candidates.count).contains(number) else {
                throw NodeError(
                    .invalid, "There is no candidate \(number).",
                    remedy: "Give a number from 1 to \(field.candidates.count), as `esep discrepancy show` lists them.",
                    field: "candidate")
            }
            return field.candidates[number - 1]
        }
    }

    /// - Parameter chosen: the result of `candidate(of:_:)`.
    package func resolving(_ resolution: Resolution, chosen: FieldCandidate?) throws(NodeError) -> Resolving {
        let field = try disputed(resolution.field)
        var json: [UInt8] = []
        if let chosen {
            if field == merged.disputedCancellation {
                return chosen.values == [field.shown] ? .cancellation : .restoration
            }
            guard !field.isSet, let value = chosen.values.first else {
                return .changes([.clear(field.field)] + chosen.values.map { .add(field.field, $0) })
            }
            json = Array(value.json.utf8)
        } else if case .value(let value) = resolution.choice {
            json = value
        }
        var bytes: [UInt8] = []
        let names = resolution.field.split(separator: ".")
        for name in names { bytes += Array("{\"\(name)\":".utf8) }
        bytes += json
        bytes += [UInt8](repeating: UInt8(ascii: "}"), count: names.count)
        return .document(bytes)
    }
}

extension NodeError {
    package static func blocked(by act: String, _ number: String) -> NodeError {
        NodeError(
            .refused, "Act \(act) blocks a person of record \(number). Nothing was shown.",
            remedy: "Wait until the block is lifted.", field: "number")
    }
}
