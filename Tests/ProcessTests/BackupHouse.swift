import Foundation
import TestSupport
import Testing

/// Centre and territory with a key pair for backups. Keys and data are backed up to folders of their own.
final class BackupHouse {
    let cluster: TestCluster
    let seat: Seat
    private var clerk = Clerk(territory: "KZ-75")

    init() throws {
        cluster = try TestCluster()
        seat = try cluster.join("KZ-75")
        let made = try Program.run(["backup", "key", "--to", cluster.folder.path("backup.key")])
        guard made.status == 0 else { throw Child.Failure(description: "\(made)") }
        try TestFile.write(made.bytes, to: cluster.folder.path("backup.pub"))
    }

    func registers(_ count: Int, seed: Int, at other: Seat? = nil) throws {
        let file = try cluster.generate("KZ-75", count: count, seed: seed)
        let node = other ?? seat
        try untilTrue("the documents are taken", tries: 60) { try node.run(Clerk.words(file, attempt: 0)).status == 0 }
        try clerk.take(file, attempt: 0)
    }

    func backups(of node: Seat) -> String { cluster.folder.path(node.name + "-backups") }

    func keys(of node: Seat) -> String { cluster.folder.path("keys-" + node.name) }

    func backupWords(_ node: Seat, withKeys: Bool = true) -> [String] {
        ["backup", "create", "--to", backups(of: node), "--key", cluster.folder.path("backup.pub"), "--keep", "2"]
            + (withKeys ? ["--keys-to", keys(of: node)] : ["--without-keys"])
    }

    func backUp(_ node: Seat) throws -> Reading { try node.json(backupWords(node)) }

    /// Makes a backup while the territory registers documents.
    func backsUpUnderLoad(_ node: Seat, seed: Int) throws -> Reading {
        let file = try cluster.generate("KZ-75", count: Sweep.of(1_000, long: 3_000), seed: seed)
        let load = try Program.start(Clerk.arguments(seat, file, attempt: 0))
        let answer = try backUp(node)
        #expect(answer["state"].text == "done", "\(answer)")
        let taken = try load.finish()
        #expect(taken.status == 0, "\(taken)")
        try clerk.take(file, attempt: 0)
        return answer
    }

    /// Kills a node, deletes its directory, and restores it to another one.
    func isLostAndRestored(_ node: Seat) throws -> Seat {
        let (restored, words) = try isLost(node)
        let trial = try restored.run(words + ["--dry-run"])
        #expect(trial.status == 0 && !FileManager.default.fileExists(atPath: restored.directory), "\(trial)")
        _ = try restored.done(words)
        #expect(try restored.done(words).errors.contains("restored there already"))
        // A restored node answers at once, because it need not make its search index again.
        #expect(FileManager.default.fileExists(atPath: restored.directory + "/index.sqlite"))
        return restored
    }

    /// Kills a node and deletes its directory. Returns a node in a new directory, and the command that restores it. The
    /// keys come from another folder.
    func isLost(_ node: Seat) throws -> (restored: Seat, words: [String]) {
        node.kill()
        try FileManager.default.removeItem(atPath: node.directory)
        let (keys, brought) = (cluster.folder.path("keys-" + node.name), cluster.folder.path("brought-" + node.name))
        try FileManager.default.moveItem(atPath: keys, toPath: brought)
        let restored = Seat(name: node.name, directory: cluster.folder.path("new-" + node.name))
        let words = [
            "backup", "restore", cluster.folder.path(node.name + "-backups"), "--key",
            cluster.folder.path("backup.key"), "--keys", brought,
        ]
        return (restored, words)
    }

    /// Joins a new node of a territory. The name begins with the territory's code.
    func joins(_ name: String, at centre: Seat, _ options: [String] = []) throws -> Seat {
        let territory = name.prefix(5).uppercased()
        let token = try centre.done(["cluster", "token", "--role", "territory", "--territory", territory]).output
        let node = Seat(name: name, directory: cluster.folder.path(name))
        let word = token.split(separator: "\n").first.map(String.init) ?? ""
        _ = try node.done(["node", "join", "--name", name, "--token", word] + options)
        return node
    }

    /// Checks that both nodes have every number that the clerk received, each once.
    func everyNumberIsThereOnce(at territory: Seat, _ centre: Seat) throws {
        try untilTrue("all numbers are confirmed", tries: 600) {
            try territory.confirmedCount() >= clerk.acknowledged.count
        }
        let comparison = try Confirmed(centre: centre, seat: territory, territory: "KZ-75")
        #expect(comparison.missing(from: clerk.acknowledged) == [])
        #expect(comparison.faults == [])
        #expect(comparison.atCentre.count == clerk.acknowledged.count)
        #expect(clerk.faults == [])
    }
}
