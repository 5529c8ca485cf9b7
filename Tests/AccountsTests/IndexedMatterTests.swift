import Accounts
import Law
import Records
import TestSupport
import Testing

/// Compares the index of a case with the rules on all its events.
struct IndexedMatterTests {
    private static let persons = (1...6).map { SubjectNumber($0) }

    private func event(of record: Int64, part: UInt16, _ type: AccountType, _ dice: inout Dice) -> AccountEvent {
        let effects = [.open, .open, .open, .open] + AccountEvent.Effect.allCases
        // Most events come in the order of their days, so that long entries continue their fold.
        let day = Day(20_000 + Int32(dice.below(8) == 0 ? dice.below(200) : Int(record)))
        return AccountEvent(
            scope: AccountScope(type: type.code, key: "#1"), effect: effects[dice.below(effects.count)],
            state: type.states[dice.below(type.states.count)].code,
            concerns: dice.below(8) == 0 ? .everyone : .subject(Self.persons[dice.below(Self.persons.count)]),
            day: day, until: nil, basis: Serial(year: 2026, serial: UInt32(record)), part: part,
            stamp: Stamp(milliseconds: UInt64(record)), isCancelled: dice.below(10) == 0,
            act: dice.below(5) == 0 ? day : nil)
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func answersEqualThoseFromAllEvents(seed: UInt64) throws {
        let types = try Catalogue.embedded().newest.accountTypes.filter { ["1", "2"].contains($0.code) }
        func type(_ code: String, _: Day) -> AccountType? { types.first { $0.code == code } }
        var dice = Dice(seed: seed)
        var matter = try #require(IndexedMatter([:], typeOn: type))
        var stored: [String: [Int64: [AccountEvent]]] = [:]
        var entries: [String: [AccountEntry]] = [:]
        for turn in 1...200 {
            let record = Int64(dice.below(10) == 0 ? 1 + dice.below(turn) : turn)
            var new: [String: [AccountEvent]] = [:]
            for one in types {
                new[one.code] = (0..<dice.below(3)).map { event(of: record, part: UInt16($0 + 1), one, &dice) }
                stored[one.code, default: [:]][record] = new[one.code]
            }
            let outcome = matter.replace(record, by: new, typeOn: type)
            if turn.isMultiple(of: 90) { matter = try #require(IndexedMatter(stored, typeOn: type)) }
            var persons = CasePersons()
            for one in types {
                let events = (stored[one.code] ?? [:]).flatMap(\.value)
                persons.add(events, type: one)
                let wanted = accountEntries(of: events, type: one)
                let found = Self.persons.compactMap { matter.entry(of: .subject($0), type: one.code) }
                #expect(found == wanted, "seed \(seed), turn \(turn)")
                let changed = Set(wanted).symmetricDifference(entries[one.code] ?? []).compactMap(\.subject)
                entries[one.code] = wanted
                guard case .limited(let change) = outcome else { continue }
                let listed = Set((change.entries[one.code] ?? []).compactMap(\.subject))
                #expect(listed.isSuperset(of: changed), "seed \(seed), turn \(turn)")
            }
            for one in types {
                let found = Self.persons.filter { matter.hasCandidates(for: $0, type: one.code) }
                let wanted = Self.persons.filter { !persons.candidates(for: $0, type: one.code).isEmpty }
                #expect(found == wanted, "seed \(seed), turn \(turn)")
            }
        }
    }
}
