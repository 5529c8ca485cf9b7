import Law
import Records
import Roles
import Storage
import StoreBase
import Vault

/// Reads the cards of one proceeding, and computes its state.
struct ProceedingReading {
    let reading: CentreReading
    let preparer: CentrePreparer
    /// Returns the records that a search term leads to.
    let values: (Token) throws -> [UInt64]
    let known: (RecordID) throws -> KnownDocument?

    /// Greatest number of steps of one proceeding. A case that is issued and returned each week reaches it in ten
    /// years.
    static let stepLimit = 1_024

    struct ReadProceeding {
        var state: ProceedingState
        var opening: DescribedRecord
        var stored: CentreReading.Record
        /// Anchors of the steps by the names of their cards.
        var steps: [String: (anchor: Int64, sender: String)] = [:]

        /// Anchor of the step that gives its values to the opening card; nil before the first.
        var last: Int64? { state.decision.flatMap { steps[$0.name]?.anchor } }
    }

    /// Returns nil if the record opens no proceeding. A cancelled card keeps its steps.
    func found(_ opened: CentreReading.Record) throws -> ReadProceeding? {
        guard let opening = preparer.merge(opened), opening.isCase,
            let proceeding = opening.edition.proceeding(openedBy: opening.kind.code)
        else { return nil }
        var steps: [String: (anchor: Int64, sender: String)] = [:]
        var cards: [ProceedingCard] = []
        var basis: StepBasis?
        for kind in proceeding.stepKinds {
            let reference = proceeding.steps.first { $0.kind == kind }?.reference
            for (card, stored) in try self.cards(of: kind, naming: opening, at: opened.anchor, in: reference) {
                steps[card.name] = (stored.anchor, card.sender)
                var step = ProceedingCard(card, stored, values: card.writtenWithoutHeld)
                if step.basis != nil, basis == nil { basis = try self.basis(of: opening, opened, proceeding) }
                step.isOutdated = basis?.outdates(step, own: .init(of: stored.documents)) ?? false
                cards.append(step)
            }
        }
        let later = try proceeding.validityCards.flatMap {
            try self.cards(of: $0.kind, naming: opening, at: opened.anchor, in: $0.reference)
        }
        .map { ProceedingCard($0.card, $0.stored, values: $0.card.writtenWithoutHeld) }
        guard
            let state = proceeding.state(
                of: ProceedingCard(opening, opened, values: opening.written), after: cards, later: later,
                in: opening.edition)
        else { return nil }
        return ReadProceeding(state: state, opening: opening, stored: opened, steps: steps)
    }

    private func cards(
        of kind: String, naming opening: DescribedRecord, at anchor: Int64, in reference: FieldNumber?
    ) throws -> [(card: DescribedRecord, stored: CentreReading.Record)] {
        guard let reference, let path = opening.edition.kind(kind)?.field(reference)?.path else { return [] }
        let token = preparer.blind.token(kind + "." + path, opening.name)
        let anchors = try values(token).prefix(Self.stepLimit)
        let memory = reading.sharedMemory(forCardsNaming: anchor, count: anchors.count)
        return try anchors.compactMap { value in
            guard let stored = try reading.record(Int64(value), sharing: memory), stored.kind == kind,
                let card = preparer.merge(stored), card.isCase, !card.isCancelled,
                !card.holds.holdsCard, !card.heldTargets.contains(opening.name),
                // The index also keeps former values.
                card.values.text(reference) == opening.name
            else { return nil }
            return (card, stored)
        }
    }

    /// Returns the present versions of an opening card and of the cards that it names.
    private func basis(
        of opening: DescribedRecord, _ stored: CentreReading.Record, _ proceeding: Proceeding
    ) throws -> StepBasis {
        var basis = StepBasis(opening: .init(of: stored.documents))
        for field in proceeding.namingFields(in: opening.edition) {
            guard let name = opening.values.text(field.number), let known = try known(RecordID(name: name)),
                let named = try reading.record(known.opening.packed), field.canName(named.kind),
                let card = preparer.merge(named), card.isOpened
            else { continue }
            basis.add(.init(of: named.documents), name: card.name, namedBy: field.number)
        }
        return basis
    }
}

extension DescribedRecord {
    /// True if the opening document has arrived and registers a case.
    fileprivate var isCase: Bool { isCounted && isOpened }

    fileprivate var writtenWithoutHeld: Values { kind.values(written, without: holds, in: edition) }

    /// Returns the values that the record, as the last step of a proceeding, gives to its opening card.
    func stepValues(for opening: String) -> [FieldValue] {
        edition.kind(opening)?.values(from: effective, of: kind) ?? []
    }
}

extension ProceedingCard {
    fileprivate init(_ card: DescribedRecord, _ stored: CentreReading.Record, values: Values) {
        // A card that arrived through two territories has two openings. Their order of arrival must not matter.
        let first = stored.documents.filter(\.entry.act.opens).min { $0.rank < $1.rank } ?? stored.documents[0]
        self.init(
            name: card.name, kind: card.kind, values: values, accepted: stored.day,
            earlierDay: card.counted == stored.day ? nil : card.counted,
            order: .init(isSuspect: first.isSuspect, stamp: first.stamp.bits, address: first.at.packed))
    }
}

extension CentreReading {
    /// Returns the values that the last step of a proceeding gives to its opening card.
    func stepValues(of anchor: Int64, kind: String, _ preparer: CentrePreparer) throws -> [FieldValue] {
        guard preparer.law.openings.contains(kind) else { return [] }
        let select = try connection.statement("SELECT last FROM proceeding WHERE record = ? AND last <> record")
        select.bind(anchor)
        guard try select.next() else { return [] }
        let last = select.integer(0)
        select.reset()
        guard let stored = try record(last) else { return [] }
        return preparer.merge(stored)?.stepValues(for: kind) ?? []
    }

    /// Merges a stored record and derives all that the store keeps.
    func describe(_ record: Record, _ preparer: CentrePreparer) throws -> DescribedRecord? {
        preparer.describe(record, stepValues: try stepValues(of: record.anchor, kind: record.kind, preparer))
    }
}
