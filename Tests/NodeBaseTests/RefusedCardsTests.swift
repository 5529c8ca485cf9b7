import Foundation
import Law
import Logging
import Synchronization
import TestSupport
import Testing
import Wire

@testable import NodeBase

/// Numbers of refused cards while their file fails.
struct RefusedCardsTests {
    private final class Lines: Sendable {
        let errors = Mutex<[String]>([])
    }

    private struct Handler: LogHandler {
        let lines: Lines
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.error

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) { lines.errors.withLock { $0.append("\(event.message)") } }
    }

    /// A folder in place of a file fails for root, too.
    @Test(arguments: ["", ".new"])
    func aFailedReadOrWriteIsLoggedOnceAndLosesNoNumber(blocked: String) throws {
        let folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.path("kz-75-1"))
        try directory.create()
        let lines = Lines()
        let logger = Logger(label: "test") { _ in Handler(lines: lines) }
        let stored = Array("2026-11 5 POLICE-75".utf8)
        if !blocked.isEmpty { try directory.write(stored, to: directory.refusedCards) }
        let obstacle = directory.refusedCards + blocked
        try FileManager.default.createDirectory(atPath: obstacle, withIntermediateDirectories: false)
        let cards = RefusedCards(directory, logger: logger)
        cards.note(2, of: "POLICE-75", on: Day(year: 2026, month: 11, day: 30))
        for _ in 0..<3 { cards.save() }
        let errors = lines.errors.withLock { $0 }
        #expect(errors.count == 1 && errors.allSatisfy { $0.contains("refused-cards") }, "\(errors)")
        try FileManager.default.removeItem(atPath: obstacle)
        try directory.write(stored, to: directory.refusedCards)
        cards.save()
        #expect(RefusedCards(directory, logger: logger).rows.map(\.count) == [7])
        withExtendedLifetime(folder) {}
    }
}
