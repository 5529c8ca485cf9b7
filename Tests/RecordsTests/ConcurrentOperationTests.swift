import Basics
import Records
import TestSupport
import Testing

/// Checks the table of concurrent operations in `ops/docs/design/merge.md` against a model that knows no dots.
struct ConcurrentOperationTests {
    private enum Operation: Hashable {
        case register, cancel, restore
        case set(Int64?)
        case list(remove: Set<Int64>, add: Set<Int64>)
    }

    private static let operations: [Operation] =
        [.register, .cancel, .set(nil), .set(1), .set(2), .set(3)]
        + [[], [1], [2], [1, 2]].flatMap { (remove: Set<Int64>) in
            [[], [3], [4], [3, 4]].map { Operation.list(remove: remove, add: $0) }
        }

    /// The choices that an officer sees for each field. A field with one choice has no conflict.
    private struct Outcome: Equatable {
        var value: Set<Set<Int64>> = [[1]]
        var list: Set<Set<Int64>> = [[1, 2]]
        var isCancelled = false
        var isCancellationDisputed = false
    }

    private static func model(_ pair: [Operation], wasCancelled: Bool) -> Outcome {
        var outcome = Outcome()
        var values: Set<Set<Int64>> = []
        var edits: [(remove: Set<Int64>, add: Set<Int64>)] = []
        for case .set(let value) in pair { values.insert(value.map { [$0] } ?? []) }
        for case .list(let remove, let add) in pair { edits.append((remove, add)) }
        if !values.isEmpty { outcome.value = values }
        let base: Set<Int64> = [1, 2]
        if edits.count == 2, !edits[0].remove.isDisjoint(with: edits[1].remove), edits[0].add != edits[1].add {
            outcome.list = Set(edits.map { base.subtracting($0.remove).union($0.add) })
        } else {
            outcome.list = [edits.reduce(base) { $0.subtracting($1.remove).union($1.add) }]
        }
        outcome.isCancelled = pair.contains(.cancel) || wasCancelled && !pair.contains(.restore)
        outcome.isCancellationDisputed = outcome.isCancelled && pair.contains { $0 != .cancel && $0 != .register }
        return outcome
    }

    /// Writes documents with random clocks. Field 1 has a single value, and field 2 is a list.
    private struct Authors {
        var dice: Dice
        var count: EntryIndex = 0

        mutating func write(
            _ operation: Operation, _ name: String, seeing seen: [RecordMerge.Document], resolves: Bool = false
        ) throws -> RecordMerge.Document {
            var act = DocumentAct.correct
            var changes: [Change] = []
            switch operation {
            case .register:
                (act, changes) = (.register, [.add(1, .integer(1)), .add(2, .integer(1)), .add(2, .integer(2))])
            case .cancel: act = .cancel
            case .restore: changes = [.restore]
            case .set(let value): changes = [.set(1, value.map(Value.integer))]
            case .list(let remove, let add):
                changes = remove.sorted().map { .remove(2, .integer($0)) }
                changes += add.sorted().map { .add(2, .integer($0)) }
            }
            var writes = try merge(seen).view.correction(changes, wholeLists: resolves ? [2] : [])
            if act == .cancel {
                let dots = seen.map { Dot(at: $0.source.at, place: Dot.placeOfSeen) }
                writes = [Write(field: RecordField.cancelled, place: 0, value: nil, replaces: dots)]
            }
            count += 1
            return RecordMerge.Document(
                at: LogAddress(author: AuthorNumber(UInt32(2 + dice.below(5))), index: count), act: act,
                stamp: Stamp(milliseconds: UInt64(1 + dice.below(9))), name: act.opens ? "card" : name,
                digest: Array(name.utf8), writes: writes)
        }
    }

    private static func merge(_ documents: [RecordMerge.Document]) -> RecordMerge {
        RecordMerge(documents) { $0 == 2 ? .list : .single }
    }

    private static func numbers(_ values: [Value]) -> Set<Int64> {
        Set(values.compactMap { if case .integer(let number) = $0 { number } else { nil } })
    }

    private static func outcome(_ documents: [RecordMerge.Document]) -> Outcome {
        let merge = merge(documents)
        let view = merge.view
        func choices(_ field: FieldNumber) -> Set<Set<Int64>> {
            guard let state = view[field], state.isDiscrepancy else { return [numbers(view.elements(of: field))] }
            return Set(state.candidates.map { numbers($0.values) })
        }
        return Outcome(
            value: choices(1), list: choices(2), isCancelled: view.isCancelled,
            isCancellationDisputed: merge.correction(unseenBy: view.cancellations, as: .unknown) != nil)
    }

    @Test(arguments: 0..<UInt64(4), [false, true])
    func everyPairHoldsOrIsAConflictThatAnOfficerCanResolve(seed: UInt64, wasCancelled: Bool) throws {
        var authors = Authors(dice: Dice(seed: seed))
        let operations = Self.operations + (wasCancelled ? [.restore] : [])
        for pair in operations.flatMap({ one in operations.map { [one, $0] } }) {
            // Each author has its own copy of the card.
            var all = try (0..<2).map { _ in try authors.write(.register, "card", seeing: []) }
            let earlier = wasCancelled ? [try authors.write(.cancel, "earlier", seeing: all)] : []
            all += earlier
            for (place, operation) in pair.enumerated() {
                for copy in 0...authors.dice.below(2) {
                    all.append(try authors.write(operation, "c\(place)", seeing: [all[(place + copy) % 2]] + earlier))
                }
            }
            let expected = Self.model(pair, wasCancelled: wasCancelled)
            let view = Self.merge(all).view
            try #require(Self.outcome(all) == expected, "\(pair)")
            #expect(Self.merge(all.shuffled(using: &authors.dice)).view == view, "\(pair)")
            let shown = Self.numbers(view.elements(of: 2))
            #expect(expected.list.contains(shown), "\(pair)")

            for choice in expected.value {
                let resolution = try authors.write(.set(choice.first), "r", seeing: all)
                #expect(Self.outcome(all + [resolution]).value == [choice], "\(pair)")
            }
            let resolutions = try expected.list.map { choice in
                let one = try authors.write(.list(remove: shown, add: choice), "\(choice)", seeing: all, resolves: true)
                #expect(Self.outcome(all + [one]).list == [choice], "\(pair)")
                return one
            }
            #expect(Self.outcome(all + resolutions).list == expected.list, "two officers disagree: \(pair)")
            for decision in [Operation.cancel, .restore] where expected.isCancellationDisputed {
                let after = Self.outcome(all + [try authors.write(decision, "r", seeing: all)])
                #expect(!after.isCancellationDisputed && after.isCancelled == (decision == .cancel), "\(pair)")
            }
        }
    }

    @Test(arguments: [false, true])
    func aRetryUndoesNoLaterCorrectionWhateverTheClocksSay(retrySeesIt: Bool) throws {
        var authors = Authors(dice: Dice(seed: 1))
        for _ in 0..<50 {
            let card = try authors.write(.register, "card", seeing: [])
            let first = try authors.write(.set(36), "c1", seeing: [card])
            let later = try authors.write(.set(12), "c2", seeing: [card, first])
            let retry = try authors.write(.set(36), "c1", seeing: retrySeesIt ? [card, later] : [card])
            #expect(Self.outcome([card, first, later, retry].shuffled(using: &authors.dice)).value == [[12]])
        }
    }

    @Test func correctionsWithOneIdAndDifferentContentBothCount() throws {
        var authors = Authors(dice: Dice(seed: 1))
        let card = try authors.write(.register, "card", seeing: [])
        var other = try authors.write(.set(3), "c2", seeing: [card])
        other.name = "c1"
        #expect(Self.outcome([card, other, try authors.write(.set(2), "c1", seeing: [card])]).value == [[2], [3]])
    }

    @Test func aFurtherEditOnOneSideKeepsTheConflict() throws {
        var authors = Authors(dice: Dice(seed: 1))
        let card = try authors.write(.register, "card", seeing: [])
        let one = try authors.write(.list(remove: [1], add: [3]), "c1", seeing: [card])
        let next = try authors.write(.list(remove: [3], add: [5]), "c2", seeing: [card, one])
        let other = try authors.write(.list(remove: [1], add: [4]), "c3", seeing: [card])
        #expect(Self.outcome([card, one, next, other]).list == [[2, 5], [2, 4]])
    }
}
