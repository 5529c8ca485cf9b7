import Records
package import Storage

/// Progress after the last replacement of the authority, as far as the centre's log shows it.
package struct RekeyingProgress: Hashable, Sendable {
    /// Time of the replacement, in Unix milliseconds.
    package var replaced: UInt64
    /// Time at which each territory's node was first seen with a new certificate, in Unix milliseconds.
    package var renewals: [String: UInt64]
    /// True if the centre still opens bundles that are sealed to a key from before the replacement.
    package var hasOldBundleKey: Bool

    package init(replaced: UInt64 = 0, renewals: [String: UInt64] = [:], hasOldBundleKey: Bool = false) {
        self.replaced = replaced
        self.renewals = renewals
        self.hasOldBundleKey = hasOldBundleKey
    }
}

extension CentreStore {
    package func rekeyingProgress() throws(StorageError) -> RekeyingProgress {
        try file.read { connection in
            let select = try connection.statement(
                """
                SELECT decision.at, stamp, officer, action FROM decision CROSS JOIN journal ON journal.at = decision.at
                WHERE action IN ('authority.replaced', 'certificate.renewed') ORDER BY decision.at
                """)
            var progress = RekeyingProgress()
            var replacedAt: Int64 = 0
            while try select.next() {
                let time = Stamp(bits: UInt64(bitPattern: select.integer(1))).milliseconds
                if select.text(3) == "authority.replaced" {
                    (replacedAt, progress) = (select.integer(0), RekeyingProgress(replaced: time))
                } else if progress.renewals[select.text(2)] == nil {
                    progress.renewals[select.text(2)] = time
                }
            }
            let old = try connection.statement(
                "SELECT 1 FROM bundle_epoch WHERE at < ? AND number >= (SELECT MAX(open_from) FROM bundle_epoch)")
            defer { old.reset() }
            old.bind(replacedAt)
            progress.hasOldBundleKey = try old.next()
            return progress
        }
    }
}
