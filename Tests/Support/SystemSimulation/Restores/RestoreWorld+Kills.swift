import Foundation
import Simulation

/// Kills of nodes in the middle of later steps. A killed node has closed no file, and sent nothing of its last turn.
extension RestoreWorld {
    /// Kill that a step has drawn.
    struct Kill {
        /// Place of the node in `machines`. A node that replaces another one takes its place.
        var place: Int
        var ticksLeft: Int
    }

    /// Lets a tick pass for all drawn kills, and carries out those that are due.
    func passKills() throws {
        for place in kills.indices { kills[place].ticksLeft -= 1 }
        let due = kills.filter { $0.ticksLeft <= 0 }
        kills.removeAll { $0.ticksLeft <= 0 }
        for kill in due { try self.kill(machines[kill.place]) }
    }

    private func kill(_ machine: any Machine) throws {
        say("\(machine.label) is killed")
        let territory = machine as? TerritoryMachine
        if let territory { _ = try territory.turn(at: moment) } else { _ = try centre.turn(at: moment) }
        let written = try Self.files(in: machine.path)
        try stop(machine)
        try Self.putBack(written, in: machine.path)
        if let territory { try territory.start() } else { try startCentre() }
    }

    /// Returns the content of all files by their paths. SQLite makes its shared memory again.
    private static func files(in folder: String) throws -> [String: Data] {
        var files: [String: Data] = [:]
        for name in try FileManager.default.subpathsOfDirectory(atPath: folder) where !name.hasSuffix("-shm") {
            let path = folder + "/" + name
            let type = try FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType
            if type == .typeRegular { files[path] = try Data(contentsOf: URL(fileURLWithPath: path)) }
        }
        return files
    }

    /// Undoes what the closing of the files has written. Each file keeps its inode, or the node would count as a copy.
    private static func putBack(_ written: [String: Data], in folder: String) throws {
        let closed = try files(in: folder)
        for path in closed.keys where written[path] == nil { try FileManager.default.removeItem(atPath: path) }
        for (path, bytes) in written where closed[path] != bytes { try bytes.write(to: URL(fileURLWithPath: path)) }
    }
}
