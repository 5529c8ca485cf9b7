import Law

/// Condition of a node: member `report` of a territory or of a member of the centre. The report of a territory stays
/// while the node is offline.
package struct NodeReportAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("NodeReport", Self.self)

    /// Result of a task that operators repeat.
    package struct Outcome: PlainAnswer {
        /// Time of the last success; nil if there was none or it is not known.
        package var succeededAt: String?
        /// True if a later attempt failed.
        package var hasFailedSince: Bool

        private enum CodingKeys: String, CodingKey {
            case succeededAt, hasFailedSince = "failed_since"
        }

        package init(succeededAt: String?, hasFailedSince: Bool) {
            self.succeededAt = succeededAt
            self.hasFailedSince = hasFailedSince
        }
    }

    /// Time at which the centre received the report.
    package var at: String
    package var release: String
    /// Major version of the node's program.
    package var highestLevel: UInt64
    @OptionalMember package var diskFreeBytes: UInt64?
    /// End of the node's certificate.
    @OptionalMember package var certificateEnd: String?
    @OptionalMember package var backup: Outcome?
    /// Time of the oldest backup of the node's keys that still exists.
    @OptionalMember package var oldestKeys: String?
    /// Last rehearsed restore of a backup.
    @OptionalMember package var rehearsal: Outcome?
    /// Last serious error, without anything that could name a person.
    @OptionalMember package var lastError: LogMessageAnswer?
    /// First end of a certificate that the operator gave for HTTPS, if it is near.
    @OptionalMember package var webCertificateEnd: String?
    /// Disks that have a new number: 2, or 1 while the node's partner is away or behind. Absent without a partner.
    @OptionalMember package var copies: UInt64?
    /// Time since which `copies` is 1.
    @OptionalMember package var oneCopySince: String?
    /// True if a database of the node has no page checksums yet.
    @OptionalMember package var lacksChecksums: Bool = false
    /// Name of a database in which the node has found damage.
    @OptionalMember package var damagedFile: String?

    package init(at: String, release: String, highestLevel: UInt64) {
        self.at = at
        self.release = release
        self.highestLevel = highestLevel
    }
}

extension NodeReportAnswer {
    /// Returns the days until the certificate ends, below 0 after its end; nil if the end is unknown.
    ///
    /// - Parameter now: present time in Unix milliseconds.
    package func certificateDays(at now: UInt64) -> Int64? {
        Self.milliseconds(certificateEnd).map { end in
            (end - Int64(clamping: now)) / 86_400_000
        }
    }

    /// Returns the Unix milliseconds of a moment in the form of ISO 8601; nil for no moment.
    package static func milliseconds(_ moment: String?) -> Int64? {
        guard let moment else { return nil }
        return (try? Spelling.time(moment)) ?? nil
    }
}
