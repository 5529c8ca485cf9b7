import CentreState
import Foundation
import Law
import Logging
import Node
import NodeBase
import Records
import Replication
import Roles
import Simulation
import Storage
import StoreBase
import Uplink
import Vault

/// Changes of officers, and a centre that is reset to the image of its machine.
extension RestoreWorld {
    /// Adds, resets and disables officers, and switches whether they are required. All territories receive this.
    func changeAccess(_ dice: inout SplitMix) throws {
        try rest()
        access.informed = []
        for _ in 0..<dice.next(in: 1...4) {
            let login = dice.pick(["first", "second"])
            let known = try centre.law.officers.officer(login)
            var officer =
                known
                ?? Officer(login: login, name: login, post: "", body: "", role: "analyst", territory: "", from: today)
            officer.revision = (known?.revision ?? 0) + 1
            officer.isDisabled = known?.isDisabled == false && dice.next(below: 2) == 0
            officer.credential = officer.isDisabled ? [] : bigEndianBytes(nextNumber()) + bigEndianBytes(now)
            if !officer.isDisabled {
                try centre.running.files.keyring.store([1], name: OfficerSecretName.credential(officer.credential))
            }
            let verb: OfficerChange.Verb = known == nil ? .added : officer.isDisabled ? .disabled : .reset
            try require(.officer(OfficerChange(verb, officer)))
            access.officers[login] = officer
        }
        access.areRequired = dice.next(below: 3) > 0
        try require(.setting(.requiresOfficers, isOn: access.areRequired))
        try rest()
        access.informed = Set(territories.map(\.label))
    }

    var checkpoints: Checkpoints { get throws { try Checkpoints(store: centre.store, centre.running.authority) } }

    /// Checks a hello as `RollbackWatch` does. In every seed, a proof without a reset is a violation.
    func admits(_ message: UplinkMessage, of territory: TerritoryMachine) throws -> Bool {
        guard case .hello(let hello) = message else { return true }
        if try centre.store.rollback() == nil {
            var forged = hello.checkpoint
            if !forged.isEmpty { forged[4] ^= 1 }
            guard try checkpoints.evidence(in: forged, from: territory.label) == nil else {
                throw Violation("no false alarm", "the centre believes a forged checkpoint")
            }
            guard let entry = try checkpoints.evidence(in: hello.checkpoint, from: territory.label) else { return true }
            guard isRolledBack else { throw Violation("no false alarm", "\(territory.label) proves a rollback") }
            _ = try commit(.control(entry))
        }
        close(territory)
        return false
    }

    /// Takes an image, lets the cluster work, and resets the centre. All confirmed numbers must survive the recovery.
    func rollBackCentre(_ dice: inout SplitMix) throws {
        try rest()
        let image = "\(folder)/image-\(nextNumber())"
        try stop(centre)
        try FileManager.default.copyItem(atPath: centre.path, toPath: image)
        try startCentre()
        try changeAccess(&dice)
        for _ in 0..<3 { try register(at: dice.pick(territories), &dice) }
        try rest()
        if dice.next(below: 2) == 0 { try destroy(&dice) }
        try rest()
        let numbers = try persons.numbers(at: centre.store)
        try reset(to: image)
        let kept = try persons.cards(at: centre.store)
        // The new history can be longer than the lost one before the first territory connects.
        for _ in 0..<dice.pick([0, 2, 30]) { try require(.setting(.answersLooksWithoutBasis, isOn: true)) }
        try register(at: dice.pick(territories), &dice)
        for _ in 0..<2 {
            for _ in 0..<40 { try passTick() }
            try restartCentre()
            guard try centre.store.rollback() != nil, try persons.cards(at: centre.store) == kept else {
                throw Violation("I11", "the centre assigns numbers after its reset")
            }
        }
        try recoverCentre()
        try rest()
        guard try persons.numbers(at: centre.store).starts(with: numbers) else {
            throw Violation("I11", "confirmed numbers have changed after the reset")
        }
        say("the centre has noticed its reset, and all numbers are back")
    }

    private func reset(to image: String) throws {
        say("the centre is reset to its image")
        try stop(centre)
        try FileManager.default.removeItem(atPath: centre.path)
        try FileManager.default.moveItem(atPath: image, toPath: centre.path)
        // An image keeps the inodes, so the files do not look like a copy.
        let directory = NodeDirectory(centre.path)
        try CentreDirectoryTrust(directory: directory, configuration: NodeConfiguration.load(directory)).take()
        now += 1_000_000
        isRolledBack = true
        try startCentre()
    }

    /// Runs both steps of `esep centre recover apply`.
    private func recoverCentre() throws {
        try stop(centre)
        try CallingThread.run { [path = centre.path, time = moment.wallMilliseconds] in
            let factory = LocalNodeFactory(logger: .silent)
            let options = RecoveryOptions(
                directories: [path], summaries: [], going: nil, secretFile: nil, isWhole: false)
            let sentence = try await factory.prepareRecovery(options, officer: "operator", at: time).sentence
            let (order, files) = try factory.prepared(OpenOptions(directory: path), sentence: sentence)
            _ = try factory.complete(order, files, at: time)
        }
        isRolledBack = false
        try startCentre()
        try noteGeneration()
    }
}
