package import Contract
import Foundation
import Law
package import NodeBase
import Transport
package import Wire

/// Sends the condition of a territory's node to the centre: at the beginning of a session, and then after each
/// noticeable change.
package struct NodeReporting: Sendable {
    let files: OpenedFiles
    let certificate: OwnCertificate
    let backups: Backups
    let refused: RefusedCards
    let node: TerritoryNode
    let scan: PageScan

    package init(
        files: OpenedFiles, certificate: OwnCertificate, backups: Backups, refused: RefusedCards, node: TerritoryNode,
        scan: PageScan
    ) {
        self.node = node
        self.scan = scan
        self.files = files
        self.certificate = certificate
        self.backups = backups
        self.refused = refused
    }

    /// Least time between two reports. A report has less than a hundred bytes, and at most 300 with an error. Each
    /// sender and month with refused cards adds about 30.
    static let pause = Duration.seconds(300)
    /// Characters of an error that are sent.
    private static let errorLength = 200

    var web: WebRenewal { WebRenewal(directory: files.directory) }

    /// Sends reports, and asks for the next certificate of the network API, until the task is cancelled.
    func run(on connection: Transport.Connection) async {
        async let renewal: Void = web.run(on: connection)
        await sendReports(on: connection)
        await renewal
    }

    private func sendReports(on connection: Transport.Connection) async {
        var last: NodeReport?
        while !Task.isCancelled {
            let report = report
            if last.map({ report.differsNoticeably(from: $0) }) ?? true {
                connection.post(.nodeReport(report), .control)
                last = report
            }
            // An operator who has made a backup waits for the centre's warning to end, so that is reported at once. So
            // is a lost or regained partner copy, and damage.
            let end = ContinuousClock.now + Self.pause
            repeat {
                do { try await Task.sleep(for: .seconds(2)) } catch { return }
            } while .now < end
                && LastBackup.load(files.directory).restorable?.moment ?? 0 == report.backup.milliseconds
                && LastBackup.load(files.directory).oldestKeys == report.oldestKeysMilliseconds
                && node.partner?.copies ?? 0 == report.copies && damagedFile == report.damagedFile
        }
    }

    private var damagedFile: String { scan.findings.first?.file ?? "" }

    package var report: NodeReport {
        var report = NodeReport(files, certificate, backups)
        report.error = RecentMessages.shared.lastError.flatMap { message in
            NodeReportAnswer.milliseconds(message.at).map {
                .init(milliseconds: UInt64(max(0, $0)), text: String(message.text.prefix(Self.errorLength)))
            }
        }
        report.refused = refused.rows
        report.damagedFile = damagedFile
        if let partner = node.partner {
            (report.copies, report.oneCopySince) = (UInt32(partner.copies), partner.oneCopySince ?? 0)
        }
        return report
    }
}

extension NodeReport {
    /// Collects the values that territories and members of the centre have in common.
    init(_ files: OpenedFiles, _ certificate: OwnCertificate, _ backups: Backups) {
        let last = LastBackup.load(files.directory)
        self.init(
            freeBytes: DiskSpace.free(at: files.directory.root.path) ?? 0,
            certificateEnd: certificate.identity.life.end,
            backup: .init(
                milliseconds: last.restorable?.moment ?? 0,
                hasFailedSince: backups.answer.state == .failed || last.isKeyless),
            rehearsal: Self.lastRehearsal(in: files.directory), webCertificateEnd: HTTPSCertificate.shared.nearEnd)
        oldestKeysMilliseconds = last.oldestKeys
        lacksChecksums = !files.oldFiles.isEmpty
    }

    /// A result that cannot be read counts as a failure.
    private static func lastRehearsal(in directory: NodeDirectory) -> Outcome {
        do {
            guard let note = try RehearsalNote.load(directory) else { return .init() }
            return note.fault == nil ? .init(milliseconds: note.moment) : .init(hasFailedSince: true)
        } catch {
            return .init(hasFailedSince: true)
        }
    }
}

extension NodeReportAnswer {
    /// Creates the answer from the report of a node.
    ///
    /// - Parameters:
    ///   - release: program of the node.
    ///   - level: major version of that program.
    ///   - now: time of the receipt in Unix milliseconds.
    package init(_ report: NodeReport, release: String, level: Level, now: UInt64) {
        self.init(at: Moments.text(milliseconds: now), release: release, highestLevel: UInt64(level.number))
        diskFreeBytes = report.freeBytes
        lacksChecksums = report.lacksChecksums
        if !report.damagedFile.isEmpty { damagedFile = Masking.text(String(report.damagedFile.prefix(32))) }
        certificateEnd = Moments.text(milliseconds: report.certificateEnd * 1_000)
        backup = Outcome(report.backup)
        rehearsal = Outcome(report.rehearsal)
        lastError = report.error.map {
            // The node has masked its message. A changed program may not.
            LogMessageAnswer(
                at: Moments.text(milliseconds: $0.milliseconds), level: "error", text: Masking.text($0.text))
        }
        if report.oldestKeysMilliseconds > 0 { oldestKeys = Moments.text(milliseconds: report.oldestKeysMilliseconds) }
        if report.copies > 0 { copies = UInt64(report.copies) }
        if report.copies == 1 { oneCopySince = Moments.text(milliseconds: report.oneCopySince) }
        guard report.webCertificateEnd > 0 else { return }
        webCertificateEnd = Moments.text(milliseconds: report.webCertificateEnd * 1_000)
    }

    /// The report without the last log message, which is for operators.
    package var withoutError: NodeReportAnswer {
        var report = self
        report.lastError = nil
        return report
    }
}

extension NodeReportAnswer.Outcome {
    fileprivate init(_ outcome: NodeReport.Outcome) {
        self.init(
            succeededAt: outcome.milliseconds == 0 ? nil : Moments.text(milliseconds: outcome.milliseconds),
            hasFailedSince: outcome.hasFailedSince)
    }
}
