import Contract
import Foundation
import Logging
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

/// Refusals of the steps that recover a centre, by the files in the directory of a stopped node.
struct RecoveryStepTests {
    private let folder: TemporaryFolder
    private let directory: NodeDirectory
    private let house = LocalNodeFactory(logger: Logger(label: "test"))

    init() throws {
        folder = try TemporaryFolder()
        directory = NodeDirectory(folder.path("node"))
        try directory.create()
    }

    private func configure(_ role: NodeConfiguration.Role, _ place: String) throws -> NodeConfiguration {
        let configuration = NodeConfiguration(
            name: "\(place.lowercased())-1", role: role, place: place, cluster: String(repeating: "0c", count: 16),
            author: 4, seat: 1, listen: nil, http: nil, centre: [])
        try configuration.save(directory)
        return configuration
    }

    /// Machines are often set up alike, each with its node at the same path.
    @Test func aNodeOfAnotherMachineIsNotTakenForTheOneAtTheSamePathHere() async throws {
        let own = try configure(.territory, "KZ-75")
        try TerritoryStore(path: directory.store, seat: own.territorySeat, formers: own.logs).close()
        var other = RecoveryPlanTests.centre("centre-2", 2, terms: [1, 1])
        (other.cluster, other.directory) = (own.cluster, directory.root.path)
        let options = RecoveryOptions(
            directories: [directory.root.path], summaries: [other], going: nil, secretFile: nil, isWhole: false)
        let error = await #expect(throws: NodeError.self) {
            try await house.prepareRecovery(options, officer: "operator")
        }
        #expect(error?.sentence.contains("is not on this machine") == true)
    }

    @Test func anInterruptedMoveNamesTheCommandThatCompletesIt() async throws {
        _ = try configure(.centre, "centre")
        let order = RecoveryOrder(
            cluster: "c", name: "centre-1", formerNumber: 1, number: 70, generation: 1, term: 2, last: 9, lastTerm: 1,
            applied: 9, officer: "operator", sentence: "centre-1 goes on", copy: "", isBegun: true)
        try order.save(directory)
        for sentence in [nil, order.sentence] {
            let error = await #expect(throws: NodeError.self) {
                try await house.declareMoved(OpenOptions(directory: directory.root.path), sentence: sentence)
            }
            #expect(error?.remedy.contains("recover apply --sentence \"centre-1 goes on\"") == true)
        }
    }
}
