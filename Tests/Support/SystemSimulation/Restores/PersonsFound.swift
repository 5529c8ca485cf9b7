import Accounts
import CentreState
import Generator
import Law
import Node
import NodeBase
import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard

/// Check that every person who was acknowledged and not destroyed is found, and that no destroyed person is shown.
///
/// A restore excuses only what no remaining disk and no restored backup had.
struct PersonsFound {
    private struct Card {
        enum State {
            /// Submitted without an acknowledgement, or lost with a disk. A later restore can bring it back.
            case uncertain
            case acknowledged
            case destroyed
            /// Destroyed by an act that was lost with a disk.
            case perhapsDestroyed
        }

        var person: Person
        var record: RecordID
        var kind: String
        var territory: String
        var state = State.uncertain

        var label: String { "the \(kind) about person \(person.number)" }
    }

    /// Kind of the card that starts a search.
    static let search = "WN-1"

    private var cards: [Card] = []
    /// Cards that wait for an answer, by ticket.
    private var waiting: [UInt64: Int] = [:]
    private var drawn = 0
    private(set) var acknowledged = 0

    // MARK: Events

    /// Returns a new person, or sometimes one who has a card and whose data were never destroyed.
    mutating func draw(_ dice: inout SplitMix) -> Person {
        let known = cards.filter { $0.state == .acknowledged }
        if !known.isEmpty, dice.next(below: 4) == 0 { return dice.pick(known).person }
        drawn += 1
        return People.person(600_000 + drawn)
    }

    mutating func submits(_ draft: Draft, about person: Person, at territory: String, _ ticket: Ticket) {
        waiting[ticket.number] = cards.count
        cards.append(Card(person: person, record: draft.record, kind: draft.kind, territory: territory))
    }

    /// - Parameter machines: those whose disks the answer promises.
    mutating func answered(_ ticket: Ticket, _ outcomes: [SubmitOutcome], on machines: [TerritoryMachine]) {
        guard let place = waiting.removeValue(forKey: ticket.number), case .registered? = outcomes.first else { return }
        cards[place].state = .acknowledged
        for machine in machines { machine.cards.insert(place) }
        acknowledged += 1
    }

    /// Returns the persons whose cards are all at the centre, and if possible those with a card of an added kind. An
    /// open search bars a destruction.
    func destroyable(at store: CentreStore) throws -> [Person] {
        let held = try cards(at: store)
        let all = cards.filter { card in
            cards.indices.filter { cards[$0].person == card.person }.allSatisfy { place in
                held.contains(place) && cards[place].state == .acknowledged && cards[place].kind != Self.search
            }
        }
        let added = all.filter { $0.kind != EditionDraft.model }
        return (added.isEmpty ? all : added).map(\.person)
    }

    mutating func destroyed(_ person: Person) {
        for place in cards.indices where cards[place].person == person { cards[place].state = .destroyed }
    }

    /// Returns the cards whose entries the centre has, whether their blocks open or not.
    func cards(at store: CentreStore) throws -> Set<Int> {
        let known = try store.index.known(cards.map(\.record))
        return Set(cards.indices.filter { known[cards[$0].record] != nil })
    }

    /// Returns the confirmed number of each card; nil for a card that the centre lacks.
    func numbers(at store: CentreStore) throws -> [Serial?] {
        try cards.map { try store.records.find($0.record)?.confirmed }
    }

    /// Excuses the cards and destructions that only a lost disk had.
    ///
    /// - Parameter centreCards: cards of the backup from which the centre was just restored.
    mutating func noteLoss(
        _ centre: CentreMachine, _ territories: [TerritoryMachine], centreCards: Set<Int>? = nil
    ) throws {
        let held = territories.reduce(try centreCards ?? cards(at: centre.store)) { $0.union($1.cards) }
        let registers = try [centre.law.personal] + territories.map { try $0.running.parts.law.current.personal }
        for (place, card) in cards.enumerated() {
            let isDestroyed = registers.contains { $0.closures(of: card.record).contains { $0.state == .destroyed } }
            if card.state == .acknowledged, !held.contains(place) { cards[place].state = .uncertain }
            if card.state == .destroyed, !isDestroyed { cards[place].state = .perhapsDestroyed }
        }
    }

    // MARK: Check

    /// Checks a cluster at rest.
    func check(_ centre: CentreMachine, _ territories: [TerritoryMachine]) throws {
        let store = try centre.store
        for (place, card) in cards.enumerated() {
            let record = try store.records.find(card.record)
            let nodes = territories.filter { $0.territory == card.territory }
            let isShown = (
                atCentre: Self.names(card.person, in: record?.documents.flatMap(\.openedWrites) ?? []),
                atNodes: try nodes.map { Self.names(card.person, in: try writes(of: card, at: $0)) }
            )
            switch card.state {
            case .acknowledged:
                guard let record else { throw Violation("persons", "the centre lacks \(card.label)") }
                try requireFound(card, anchor: record.anchor, store)
                guard isShown.atCentre, Set(isShown.atNodes) == [true] else {
                    let node = isShown.atCentre ? card.territory : "the centre"
                    throw Violation("persons", "\(node) shows \(card.label) without the person")
                }
                for node in nodes { node.cards.insert(place) }
            case .destroyed where isShown.atCentre || isShown.atNodes.contains(true):
                let node = isShown.atCentre ? "the centre" : card.territory
                throw Violation("persons", "\(node) shows \(card.label), whose data were destroyed")
            default: break
            }
        }
    }

    /// Asks as officers do: by the IIN, and by names and birth date.
    private func requireFound(_ card: Card, anchor: Int64, _ store: CentreStore) throws {
        let person = card.person
        let queries: [(SubjectQuery, String)] = [
            (.iin("\(person.iin)"), "IIN"),
            (.name(surname: person.surname, name: person.name, birth: person.born), "name"),
        ]
        for (query, way) in queries {
            let found = try store.subjects.find(query).first { $0.records.contains { $0.anchor == anchor } }
            guard let found else { throw Violation("persons", "the \(way) does not lead to \(card.label)") }
            guard card.kind != Self.search || !found.accounts.isEmpty else {
                throw Violation("persons", "person \(person.number) is found without the search")
            }
        }
    }

    private func writes(of card: Card, at territory: TerritoryMachine) throws -> [Write] {
        let parts = try territory.running.parts
        guard let known = try parts.index.known([card.record])[card.record], let row = try parts.store.entry(known.at),
            let entry = ReadEntry(row.at, bytes: row.bytes)
        else { return [] }
        return parts.opener.open(entry.document, at: row.at, salt: row.nonceSalt ?? 0).flatMap(\.writes)
    }

    private static func names(_ person: Person, in writes: [Write]) -> Bool {
        writes.contains { $0.value == .text(person.surname) }
    }
}
