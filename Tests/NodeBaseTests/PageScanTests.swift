import Contract
import Foundation
import Logging
import Storage
import Synchronization
import TestSupport
import Testing

@testable import NodeBase

/// Tests of the background scan, with files whose steps are one page each.
struct PageScanTests {
    private final class File: Sendable {
        let checked = Mutex<[Int]>([])
        let found = Mutex<StorageError?>(nil)

        func pages(_ name: String, count: Int, damaged: Int? = nil, hasChecksums: Bool = true) -> DatabasePages {
            DatabasePages(
                name: name, pageBytes: 4096, hasChecksums: hasChecksums, damage: { self.found.withLock { $0 } },
                check: { page, _ throws(StorageError) -> Int? in
                    self.checked.withLock { $0.append(page) }
                    guard page == damaged else { return page < count ? page + 1 : nil }
                    let error = StorageError.damaged(file: name, what: "page \(page)")
                    self.found.withLock { $0 = error }
                    throw error
                })
        }
    }

    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    private func start(_ databases: DatabasePages...) throws -> PageScan {
        let directory = NodeDirectory(folder.path("kz-75-1"))
        try FileManager.default.createDirectory(at: directory.root, withIntermediateDirectories: true)
        let configuration = NodeConfiguration(
            name: "kz-75-1", role: .territory, place: "KZ-75", cluster: "", author: 2, seat: 1, listen: nil, http: nil,
            centre: [])
        let scan = PageScan(
            directory, databases: databases, remedy: DamageRemedy(directory, configuration),
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        scan.checkSuspects()
        return scan
    }

    @Test func aPassResumesAfterARestartAndItsEndIsKept() throws {
        let count = PageScan.stepsPerNote + 5
        let first = try start(File().pages("store.sqlite", count: count))
        for _ in 0..<count - 2 { _ = first.step(now: 1) }
        #expect(first.lastPass == nil)
        let file = File()
        let second = try start(file.pages("store.sqlite", count: count))
        while second.step(now: 7_000) {}
        #expect(file.checked.withLock { $0 } == Array(count - 4...count))
        let kept = try start().lastPass
        #expect(NodeReportAnswer.milliseconds(kept?.completedAt) == 7_000 && kept?.uncheckedFiles == [])
    }

    @Test func aFileWithoutChecksumsIsNotClaimedAsChecked() throws {
        let scan = try start(
            File().pages("index.sqlite", count: 2), File().pages("store.sqlite", count: 2, hasChecksums: false))
        while scan.step(now: 1) {}
        #expect(scan.lastPass?.uncheckedFiles == ["store.sqlite"])
    }

    @Test func damageLeavesThePassIncompleteAndIsFoundAgainAtTheNextStart() throws {
        let later = File()
        let scan = try start(File().pages("store.sqlite", count: 9, damaged: 4), later.pages("index.sqlite", count: 2))
        while scan.step(now: 1) {}
        #expect(scan.lastPass == nil && later.checked.withLock { $0 } == [1, 2])
        let restarted = try start(File().pages("store.sqlite", count: 9, damaged: 4))
        let finding = try #require(restarted.findings.first)
        let warning = restarted.warning(about: finding)
        #expect(warning.hasPrefix("The file store.sqlite is damaged (page 4)."))
        #expect(warning.contains("esep territory reseat KZ-75 --node kz-75-1") && warning.contains("esep node adopt"))
        let repaired = try start(File().pages("store.sqlite", count: 9))
        while repaired.step(now: 1) {}
        #expect(repaired.findings.isEmpty && repaired.lastPass != nil)
    }
}
