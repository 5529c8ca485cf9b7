package import Contract
package import Law
import Records
import StoreBase

/// Parts of a record that do not count.
extension ReadRecord {
    /// The holds of the open findings. Until the centre has all documents, also those that it will raise.
    package var holds: [Hold] {
        let open = findings.filter { finding in
            catalogue.editions.contains { $0.holdingCodes.contains(finding.code) }
                || Hold.senderCodes.contains(finding.code)
        }
        guard !open.isEmpty || hasUnjudgedDocuments, documents[0].entry.act != .zero, !merged.isCancelled else {
            return []
        }
        let values = kind.datingArticles(computedValues, in: self.edition, isAboutPerson: false)
        let received = Day(milliseconds: documents.map(\.stamp.milliseconds).max() ?? 0)
        let edition = catalogue.edition(judging: kind, on: kind.documentDay(in: values) ?? received, after: edition)
        let kind = edition.kind(kind.code) ?? kind
        let raised = open.compactMap {
            edition.hold(code: $0.code, path: $0.path, in: values, of: kind, received: received)
                ?? Hold(senderCode: $0.code, on: kind)
        }
        var expected = hasUnjudgedDocuments ? edition.holds(in: values, of: kind, received: received) : []
        if hasUnjudgedDocuments, let senderHold { expected.append(senderHold) }
        return (raised + expected).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    /// The officers' cancellations that wait for a supervisor.
    package var heldCancellations: [ReadDocument] {
        let requests = documents.cancellationRequests
        return requests.isEmpty || merged.isCancelled ? [] : requests
    }

    /// Returns values of this record without the held ones. A hold of the card or of a reference removes none.
    package func withoutHeld(_ values: Values) -> Values {
        let holds = holds
        guard !holds.isEmpty else { return values }
        // A hold names an article in the Code that applied.
        return kind.values(kind.datingArticles(values, in: edition, isAboutPerson: false), without: holds, in: edition)
    }

    /// True if the card has no effect on the record that this field names.
    package func isHeld(at reference: FieldNumber) -> Bool {
        let holds = holds
        guard !holds.isEmpty else { return false }
        let tests = edition.nationPlan(of: kind.code).presence.filter { $0.reference == reference }
        return holds.contains { hold in
            // The finding can name the compared field in place of the reference.
            let isOfField =
                hold.path == kind.field(reference)?.path
                || tests.contains { $0.code == hold.code && $0.path == hold.path }
            return hold.extent == .card || hold.extent == .reference && isOfField
        }
    }

    package func holdMarks(_ rendering: Rendering) -> [HoldMark] { holds.map { mark(of: $0, rendering) } }

    private func mark(of hold: Hold, _ rendering: Rendering) -> HoldMark {
        var mark = HoldMark(
            kind: kind.code, code: hold.code, holds: hold.kind,
            fields: hold.heldFields.compactMap { kind.field($0)?.path })
        if case .values(let values) = hold.extent, !values.isEmpty {
            mark.values = rendering.fields(Self.grouped(values.map { ($0.field, $0.value) }), kind: kind.code)
        }
        return mark
    }
}

extension Problem {
    static func heldCancellation(of kind: CardKind, in edition: Edition) -> Problem {
        var problem = edition.problem(
            HeldCancellation.code, path: kind.field(role: .act)?.path ?? "", severity: .warning)
        problem.holds = .value
        return problem
    }
}
