import CentreState
import Contract
import Logging
import Node
import NodeBase
import Replication
import Simulation
import Storage

/// Backups, rehearsals and restores, by the product's own code. Operators combine data and keys of any two ages.
extension RestoreWorld {
    /// Data and keys that an operator takes from the shelf.
    private struct Pair: Sendable, CustomStringConvertible {
        var data: String
        var head: BackupHead
        var keys: String
        var privateKey: String

        var description: String { "data \(head.number) with \(Self.name(of: keys))" }

        static func name(of path: String) -> Substring { path.split(separator: "/").last ?? "" }

        func open() throws(NodeError) -> BackupRestore {
            try BackupRestore(from: data, key: privateKey, keys: keys, limit: .moment(head.moment))
        }
    }

    /// Virtual microseconds that a restore takes.
    private static let restoreTime: UInt64 = 1_000_000

    private var privateKey: String { folder + "/backup.key" }
    private var publicKey: String { folder + "/backup.pub" }

    func makeBackupKey() throws {
        let key = BackupKey.draw()
        try SmallFile.replace(privateKey, with: Array(key.text.utf8))
        try SmallFile.replace(publicKey, with: Array(key.publicHalf.text.utf8))
    }

    // MARK: Backups

    /// The medium for the keys is often locked away.
    func backUp(_ machine: any Machine, _ dice: inout SplitMix) throws {
        try backUp(machine, withKeys: dice.next(below: 2) == 0, keep: dice.pick([nil, nil, 1, 2]))
    }

    func backUp(_ machine: any Machine, withKeys: Bool, keep: UInt64?) throws {
        // Files of keys are named by the second, so one folder would make the run depend on the machine's speed.
        let keys = withKeys ? "\(folder)/keys-\(nextNumber())" : nil
        try machine.backUp(BackupRequest(to: machine.shelf.data, keyFile: publicKey, keysTo: keys, keep: keep))
        if let keys { machine.shelf.keys.append(keys) }
        let heads = try BackupFolder(machine.shelf.data).content().backups
        guard let last = heads.last else { throw Violation("backups", "\(machine.label) has no backup after one") }
        machine.shelf.cards[last.number] = try (machine as? TerritoryMachine)?.cards ?? persons.cards(at: centre.store)
        say("\(machine.label) has the data \(heads.map(\.number))\(keys.map { " and \(Pair.name(of: $0))" } ?? "")")
        guard try pairs(of: machine).isEmpty || pairs(of: machine).contains(where: { (try? $0.open()) != nil }) else {
            throw Violation("backups", "no keys of \(machine.label) open any of its remaining data")
        }
    }

    /// Returns all pairs, the newest first.
    private func pairs(of machine: any Machine) throws -> [Pair] {
        let shelf = machine.shelf
        guard !shelf.keys.isEmpty else { return [] }
        return try BackupFolder(shelf.data).content().backups.reversed().flatMap { head in
            shelf.keys.reversed().map { Pair(data: shelf.data, head: head, keys: $0, privateKey: privateKey) }
        }
    }

    /// Draws a pair. If the product refuses it, the operator tries the others.
    private func choose(for machine: any Machine, _ dice: inout SplitMix) throws -> (Pair, BackupRestore)? {
        let all = try pairs(of: machine)
        guard !all.isEmpty else { return nil }
        for pair in [dice.next(below: 3) == 0 ? all[0] : dice.pick(all)] + all {
            do throws(NodeError) {
                return (pair, try pair.open())
            } catch {
                guard error.code == .refused else { throw error }
                say("\(pair) is refused: \(error.sentence)")
            }
        }
        return nil
    }

    // MARK: Restores

    /// A backup that a restore accepts without a warning must pass its rehearsal.
    func rehearse(_ machine: any Machine, _ dice: inout SplitMix) throws {
        guard let (pair, restore) = try choose(for: machine, &dice) else { return }
        let fault = try CallingThread.run { [place = "\(folder)/rehearsal-\(nextNumber())"] in
            try await BackupRehearsal(try pair.open(), from: pair.data, node: nil)
                .run(in: place, by: LocalNodeFactory(logger: .silent)) { _, _ in }.fault
        }
        say("the rehearsal of \(machine.label), \(pair), finds \(fault ?? "no fault")")
        guard let fault, restore.choice.lacks.isEmpty else { return }
        throw Violation("backups", "a restore of \(machine.label) accepts \(pair), but the rehearsal finds \(fault)")
    }

    /// A territory ignores a centre of an earlier generation than it knows.
    func noteGeneration() throws {
        let generation = try centre.store.generation()
        guard generation > lastGeneration else {
            throw Violation("numbers", "the restored centre has generation \(generation), after \(lastGeneration)")
        }
        lastGeneration = generation
    }

    /// Loses the disk of a node, and restores the node as the manual says.
    func restore(_ machine: any Machine, _ dice: inout SplitMix) throws {
        guard let (pair, restore) = try choose(for: machine, &dice) else { return }
        say("\(machine.label) is lost, and restored from \(pair)")
        try stop(machine)
        let path = "\(folder)/restored-\(nextNumber())"
        _ = try restore.run(to: path, secretFile: nil)
        now += Self.restoreTime
        try machine.move(to: path, at: moment)
        let cards = machine.shelf.cards[pair.head.number] ?? []
        guard let territory = machine as? TerritoryMachine else {
            try startCentre()
            try noteGeneration()
            return try persons.noteLoss(centre, territories, centreCards: cards)
        }
        territory.cards = cards
        try territory.start()
        try persons.noteLoss(centre, territories)
    }
}
