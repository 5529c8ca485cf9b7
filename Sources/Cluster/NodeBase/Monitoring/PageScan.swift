package import Contract
import Foundation
import Law
package import Logging
package import Storage
import Synchronization

/// Slow background scan that verifies every page of a node's databases, so that damage is found before a query needs
/// the page. It also reports the damage that queries have met. Repairs are the job of each file's owner.
package final class PageScan: Sendable {
    /// Bytes of one step, and the pause after it: 4 MiB in a second.
    private static let stepBytes = 512 << 10
    private static let stepPause = Duration.milliseconds(125)
    /// Time between the beginnings of two passes.
    private static let period = Duration.seconds(86_400)
    private static let pauseAfterFault = Duration.seconds(3_600)
    /// Steps between two saved positions, which take a minute. A shorter pass is repeated in full by each start.
    static let stepsPerNote = 480
    private static let thread = BlockingThread("esep.scan", qos: .background)

    private struct State {
        var progress: PageScanProgress
        var steps = 0
        /// Time at which the damage of each file was first seen, in Unix milliseconds.
        var found: [String: UInt64] = [:]
    }

    private let databases: [DatabasePages]
    private let remedy: DamageRemedy
    private let note: NoteFile
    private let logger: Logger
    private let state: Mutex<State>

    /// - Parameter databases: open files, in the order of a pass.
    init(
        _ directory: NodeDirectory, databases: [DatabasePages], remedy: DamageRemedy, logger: Logger
    ) {
        self.databases = databases
        self.remedy = remedy
        self.logger = logger
        let note = NoteFile(directory.pageScan, loss: "the page scan begins again after a restart", logger: logger)
        self.note = note
        let saved = note.read().flatMap { try? JSONDecoder().decode(PageScanProgress.self, from: Data($0.utf8)) }
        state = Mutex(State(progress: saved ?? PageScanProgress()))
    }

    package convenience init(
        _ files: OpenedFiles, store: DatabasePages, index: DatabasePages, forms: UnsentFormRows, logger: Logger
    ) {
        // The store comes last, because it is by far the largest file.
        let databases = [files.keyring.pages] + forms.pages + [index, store]
        self.init(
            files.directory, databases: databases, remedy: DamageRemedy(files.directory, files.configuration),
            logger: logger)
    }

    // MARK: Scanning

    /// Scans until the task is cancelled.
    package func run() async {
        await withTaskExecutorPreference(Self.thread) {
            guard await wait(until: .now + .seconds(1)) else { return }
            checkSuspects()
            while true {
                let begun = ContinuousClock.now
                while step(now: SystemClock.wallMilliseconds) {
                    guard await wait(until: .now + Self.stepPause) else { return }
                }
                let hasFault = state.withLock { $0.progress.hasFault }
                guard await wait(until: hasFault ? .now + Self.pauseAfterFault : begun + Self.period) else { return }
            }
        }
    }

    /// Waits, and logs new findings meanwhile. Returns false if the task is cancelled.
    private func wait(until end: ContinuousClock.Instant) async -> Bool {
        repeat {
            _ = findings
            do { try await Task.sleep(until: min(end, .now + .seconds(1))) } catch { return false }
        } while .now < end
        return true
    }

    /// Checks the places at which an earlier run has found damage, and forgets those that were repaired.
    func checkSuspects() {
        let left = state.withLock { $0.progress.suspects }.filter { place in
            guard let file = databases.first(where: { $0.name == place.file }), place.page > 0 else { return false }
            return if case .damaged = check(file, from: place.page) { true } else { false }
        }
        state.withLock { $0.progress.suspects = left }
    }

    /// Checks the next pages. Returns false at the end of a pass.
    func step(now: UInt64) -> Bool {
        let names = databases.map(\.name)
        guard let place = state.withLock({ $0.progress.place(among: names) }),
            let file = databases.first(where: { $0.name == place.file })
        else { return false }
        let outcome = check(file, from: place.page)
        let (progress, isDue) = state.withLock { state -> (PageScanProgress, Bool) in
            let suspects = state.progress.suspects
            state.progress.advance(outcome, among: names, now: now)
            state.steps += 1
            return (
                state.progress, state.steps.isMultiple(of: Self.stepsPerNote) || state.progress.suspects != suspects
            )
        }
        if isDue || progress.next == nil, let bytes = try? JSONEncoder().encode(progress.saved) {
            _ = note.write(String(decoding: bytes, as: UTF8.self))
        }
        return progress.next != nil
    }

    private func check(_ file: DatabasePages, from page: Int) -> PageScanProgress.Outcome {
        guard file.hasChecksums else { return .noChecksums }
        do throws(StorageError) {
            return .intact(next: try file.check(page, Self.stepBytes / file.pageBytes))
        } catch {
            if error.isDamage { return .damaged }
            logger.error("the page scan skips the rest of \(file.name): \(error)")
            return .failed
        }
    }

    // MARK: Results

    package var lastPass: PageScanAnswer? {
        state.withLock { $0.progress.lastPass }.map {
            PageScanAnswer(completedAt: Moments.text(milliseconds: $0.moment), uncheckedFiles: $0.uncheckedFiles)
        }
    }

    /// Damage that the scan or a query has found. The first call that sees a finding logs it.
    package var findings: [DamageAnswer] {
        databases.compactMap { file -> DamageAnswer? in
            guard case .damaged(_, let what)? = file.damage() else { return nil }
            let now = SystemClock.wallMilliseconds
            let known = state.withLock { state -> UInt64? in
                let known = state.found[file.name]
                state.found[file.name] = known ?? now
                return known
            }
            let found = DamageAnswer(foundAt: Moments.text(milliseconds: known ?? now), file: file.name, finding: what)
            if known == nil { logger.error("\(warning(about: found))") }
            return found
        }
    }

    func warning(about damage: DamageAnswer) -> String {
        let fact: Sentence = "The file \(damage.file) is damaged (\(damage.finding))."
        return fact.text + " " + remedy.text(for: damage.file)
    }
}

extension NodeStatusAnswer {
    /// Adds the last complete pass, and a warning for each damaged file.
    package func adding(_ scan: PageScan) -> NodeStatusAnswer {
        let findings = scan.findings
        var status = self
        status.pageScan = scan.lastPass
        status.damage = findings.first ?? damage
        status.warnings = findings.map { scan.warning(about: $0) } + warnings
        return status
    }
}
