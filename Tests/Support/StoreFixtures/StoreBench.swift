import Foundation
import Law
package import Records
package import Roles
import Storage
import Synchronization
package import TerritoryShard
package import Uplink
import Vault
import Wire

/// Territory's role with a real store. A dictionary replaces the index.
package struct StoreBench {
    package let store: TerritoryStore
    package var role: Territory
    package var index: [RecordID: KnownDocument] = [:]
    package var steady: UInt64 = 0

    package init(_ scratch: Scratch, seat: TerritorySeat = Fixture.seat, formers: [FormerLog] = []) throws {
        store = try TerritoryStore(path: scratch.file("store.sqlite"), seat: seat, formers: formers)
        role = Territory(seat: seat, state: store.recovered, told: store.toldIndex)
    }

    package mutating func run(_ inputs: [TerritoryInput]) throws -> TerritoryTurn {
        var rows = TerritoryRows()
        for identity in role.reads(for: inputs) { rows.documents[identity] = index[identity] }
        let before = role
        steady += 1
        let moment = Moment(wallMilliseconds: 1_772_348_400_000 + steady, steadyMilliseconds: steady)
        let turn = role.step(inputs, rows: rows, at: moment)
        do {
            try store.commit(turn)
        } catch {
            role = before
            throw error
        }
        for entry in turn.appended { index[entry.indexed?.identity ?? Fixture.identity(-1)] = entry.indexed?.document }
        return turn
    }

    package mutating func submit(_ drafts: [Draft]) throws -> [SubmitOutcome] {
        let turn = try run([.submit(Ticket(1), drafts)])
        for case .answer(_, let outcomes) in turn.effectsAfterCommit { return outcomes }
        return []
    }
}
