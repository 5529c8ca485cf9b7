import Foundation
import Glibc
import Storage

extension NodeConfiguration {
    /// Maximum number of former addresses that a territory keeps.
    private static let formerLimit = 4
    /// Maximum number of addresses of other nodes that a node of the centre keeps.
    private static let centreLimit = 16

    /// Reads `node.json`, changes the content, and writes the file if the content differs. A lock prevents the node and
    /// its operator from overwriting each other's changes.
    @discardableResult
    package static func change(
        _ directory: NodeDirectory, _ body: (inout NodeConfiguration) throws -> Void
    ) throws -> NodeConfiguration {
        let folder = open(directory.root.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard folder >= 0 else { throw SmallFile.failure(directory.root.path) }
        // Closing the folder releases the lock.
        defer { close(folder) }
        guard flock(folder, LOCK_EX) == 0 else { throw SmallFile.failure(directory.root.path) }
        var configuration = try load(directory)
        let before = configuration
        try body(&configuration)
        if configuration != before { try configuration.save(directory) }
        return configuration
    }

    /// Sets new addresses of the centre. The previous addresses are kept as a fallback in case the new ones are wrong.
    package mutating func move(centreTo addresses: [String]) {
        let known = centre + (formerCentre ?? [])
        centre = addresses
        let former = known.filter { !addresses.contains($0) }
        formerCentre = former.isEmpty ? nil : Array(former.prefix(Self.formerLimit))
    }

    /// Adds new addresses of the centre's other nodes. A node of the centre dials all known ones until it is connected.
    package mutating func add(centre addresses: [String]) {
        centre = Array((addresses + centre.filter { !addresses.contains($0) }).prefix(Self.centreLimit))
    }
}
