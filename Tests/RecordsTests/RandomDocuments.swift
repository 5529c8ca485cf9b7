import Basics
import Records
import TestSupport

/// Draws the documents of one record: concurrent corrections, whole cards, retries, cancellations and restorations.
/// Fields 1 and 2 have a single value, 3 and 4 are lists, and 5 is a note.
struct RandomDocuments {
    private(set) var all: [RecordMerge.Document] = []
    private var dice: Dice
    /// Mean distance between documents that are concurrent, are retries, or have a wrong clock.
    private let rarity: Int

    init(seed: UInt64, count: Int) throws {
        dice = Dice(seed: seed)
        rarity = [3, 8, 30][dice.below(3)]
        for _ in 0...dice.below(2) { open() }
        while all.count < count { try amend() }
    }

    static func merge(_ documents: [RecordMerge.Document]) -> RecordMerge {
        RecordMerge(documents) { field in
            switch field {
            case 3: .list
            case 4: .encryptedList
            case 5: .note
            default: .single
            }
        }
    }

    private mutating func isRare() -> Bool { dice.below(rarity) == 0 }

    private mutating func value() -> Value { .integer(Int64(dice.below(4))) }

    private mutating func open() {
        let fields: [FieldNumber] = [1, 2, 3, 3, 4]
        let writes = fields.enumerated().map { Write(field: $1, place: UInt16($0), value: value()) }
        add(.register, name: "A/card", writes)
    }

    private mutating func amend() throws {
        if isRare(), dice.below(4) == 0 { return open() }
        let seen = isRare() ? Array(all.prefix(1 + dice.below(all.count))) : all
        let view = Self.merge(seen).view
        let cancels = !view.isCancelled && dice.below(12) == 0
        var marks = AmendmentMarks(day: Day(Int32(all.count)))
        (marks.isWholeCard, marks.isLate) = (dice.below(2) == 0, isRare())
        if dice.below(4) == 0 { marks.lists = [FieldNumber(3 + dice.below(2))] }
        if marks.isWholeCard, dice.below(5) == 0 { marks.omitted = [FieldNumber(1 + dice.below(4))] }
        var writes = cancels ? [] : try view.correction(changes(to: view), wholeLists: marks.lists)
        if !cancels, dice.below(6) == 0 {
            let places = isRare() ? [Dot.placeOfOverwriting, Dot.placeOfStatement] : [Dot.placeOfStatement]
            let followed = seen[dice.below(seen.count)].source.at
            let dots = places.map { Dot(at: followed, place: $0) }
            writes.append(Write(field: 3, place: UInt16(writes.count), value: nil, replaces: dots))
        }
        if !isRare() {
            let dots = seen.suffix(1 + dice.below(3)).map { Dot(at: $0.source.at, place: Dot.placeOfSeen) }
            let place = UInt16(writes.count)
            writes += [Write(field: RecordField.cancelled, place: place, value: nil, replaces: dots)]
            writes += [marks.write(at: place + 1)]
        }
        let own = (dice.below(4) == 0 ? "B/" : "A/") + String(all.count)
        let name = isRare() ? all[dice.below(all.count)].name : own
        add(cancels ? .cancel : .correct, name: name, writes)
    }

    private mutating func changes(to view: RecordView) -> [Change] {
        var changes: [Change] = view.isCancelled && dice.below(2) == 0 ? [.restore] : []
        changes.append(.add(5, value()))
        for field: FieldNumber in 1...2 where dice.below(2) == 0 {
            changes.append(.set(field, dice.below(4) == 0 ? nil : value()))
        }
        for field: FieldNumber in 3...4 where dice.below(3) == 0 {
            if let element = view.elements(of: field).first { changes.append(.remove(field, element)) }
            if dice.below(3) > 0 { changes.append(.add(field, value())) }
        }
        return changes
    }

    private mutating func add(_ act: DocumentAct, name: String, _ writes: [Write]) {
        let time = 1 + (isRare() ? dice.below(all.count + 5) : all.count)
        let at = LogAddress(author: AuthorNumber(UInt32(2 + dice.below(3))), index: EntryIndex(all.count + 1))
        let document = RecordMerge.Document(
            at: at, act: act, stamp: Stamp(milliseconds: UInt64(time)), isSuspect: isRare(), name: name,
            digest: Array(name.utf8), writes: writes)
        all.append(document)
    }
}
