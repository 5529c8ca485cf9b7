import Contract
import Foundation
import Storage
import TerritoryShard
import TestSupport
import Testing

@testable import NodeBase

/// Directories that another release has used.
struct UsedVersionTests {
    private let folder: TemporaryFolder
    private let directory: NodeDirectory

    init() throws {
        folder = try TemporaryFolder()
        directory = NodeDirectory(folder.path("node"))
        try directory.create()
    }

    private func store(program: String) throws -> UsedVersions {
        let text = """
            {"author":4,"catalogueLevel":3,"centre":[],"centreLevel":6,"cluster":"0303","decidedLevel":5,\
            "name":"kz-75-1","place":"KZ-75","program":"\(program)","role":"territory","seat":1}
            """
        try directory.write(Array(text.utf8), to: directory.configuration)
        return UsedVersions(directory: directory, configuration: try NodeConfiguration.load(directory))
    }

    /// Without its level, the earlier release would register cards in the formats of level 1.
    @Test func aStartThatFailsKeepsTheMembersOfAnEarlierRelease() throws {
        let versions = try store(program: "esep 7.0.0")
        try versions.check()
        versions.noteProgram()
        let text = String(decoding: try directory.read(directory.configuration), as: UTF8.self)
        for member in [Release.software, #""centreLevel" : 6"#, #""catalogueLevel" : 3"#] {
            #expect(text.contains(member))
        }
    }

    @Test func aShardOfALaterReleaseIsRefusedWithTheProgramToInstall() throws {
        let versions = try store(program: "esep 99.0.0")
        var schema = TerritorySchema.schema
        schema.steps.append("-- A later release.")
        try DatabaseFile(
            path: directory.store, schema: schema, owner: versions.configuration.owner, durability: .durable
        ).close()
        let refusal = #expect(throws: NodeError.self) { try versions.check() }
        #expect(refusal?.remedy.text.hasPrefix("Install esep 99.0.0") == true)
    }

    /// Release 7 knows ten steps.
    @Test func eachMajorReleaseAddsAStepThatThePreviousOneRefuses() {
        #expect(TerritorySchema.schema.steps.count >= 10 + Int(Release.level) - 7)
    }
}
