import Contract
import Foundation
import Logging
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Uplink
import Vault

@testable import Node
@testable import NodeBase

/// Refusals of `esep node adopt`, by the configurations of the two directories.
struct AdoptingTests {
    private let folder: TemporaryFolder
    private let house = LocalNodeFactory(logger: Logger(label: "test"))

    init() throws {
        folder = try TemporaryFolder()
    }

    /// Creates the directory of a territory's node that never started. Returns its path.
    private func node(
        _ author: UInt32, formers: [UInt32] = [], omitted: [UInt32]? = nil, seat: UInt32? = nil
    ) throws -> String {
        let directory = NodeDirectory(folder.path("author-\(author)"))
        try directory.create()
        var configuration = NodeConfiguration(
            name: "kz-75-\(author)", role: .territory, place: "KZ-75", cluster: String(repeating: "0c", count: 16),
            author: author, seat: seat ?? author, listen: nil, http: nil, centre: [])
        configuration.formers = formers.map { FormerLog(author: $0, seat: $0, last: 0, told: 0) }
        configuration.omittedAuthors = omitted
        try OpenedFiles.makeKeyring(
            directory, configuration: configuration, seed: Secret([UInt8](repeating: UInt8(author), count: 32))
        ).close()
        try TerritoryStore(
            path: directory.store, seat: configuration.territorySeat, formers: configuration.logs
        ).close()
        try configuration.save(directory)
        return directory.root.path
    }

    private func adopt(_ copy: String, at directory: String) async throws -> AdoptReport {
        try await house.adopt(OpenOptions(directory: directory), from: copy, isTrial: false)
    }

    /// The centre knows the first seat and has lost the second one.
    @Test func aNodeWithoutTheEarlierLogsOfALostSeatAdoptsNothingAndNamesTheCommand() async throws {
        let lost = try node(3, formers: [2])
        let heir = try node(70, omitted: [2])
        let error = await #expect(throws: NodeError.self) { try await adopt(lost, at: heir) }
        #expect(error?.remedy.contains("`esep node join --replace ") == true)

        let rebuilt = try node(71, formers: [2, 70])
        #expect(try await adopt(lost, at: rebuilt).entries == 0)
    }

    @Test func aNodeWithTheSeatNumberOfALostNodeAdoptsNothing() async throws {
        let (lost, heir) = (try node(3), try node(70, seat: 3))
        let error = await #expect(throws: NodeError.self) { try await adopt(lost, at: heir) }
        #expect(error?.sentence.contains("the same provisional numbers") == true)
        #expect(try await adopt(lost, at: try node(71, formers: [70], seat: 4)).entries == 0)
    }

    @Test func aDryRunOfAnAdoptionHasTheResultOfTheAdoption() async throws {
        let copies = [try node(3), try node(4, formers: [2]), try node(72, formers: [70]), folder.path("none")]
        for heir in [try node(70, omitted: [2]), try node(71, seat: 3)] {
            for copy in copies {
                var results: [String] = []
                for isTrial in [true, false] {
                    do throws(NodeError) {
                        let report = try await house.adopt(OpenOptions(directory: heir), from: copy, isTrial: isTrial)
                        results.append("\(report)")
                    } catch {
                        results.append("\(error.code) \(error.sentence)")
                    }
                }
                #expect(results[0] == results[1], "\(copy) at \(heir)")
            }
        }
    }

    /// The other seats belong to nodes that run beside this one.
    @Test func aNodeAdoptsALostSeatThatContinuedNoLogOfTheCentre() async throws {
        #expect(try await adopt(try node(3), at: try node(70, omitted: [2])).entries == 0)
    }
}
