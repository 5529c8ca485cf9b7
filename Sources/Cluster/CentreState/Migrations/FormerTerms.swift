import Storage
import Vault

extension FingerprintErasure {
    /// Deletes the terms that destructions of releases up to 3 have kept of persons. Nothing reads them.
    func deleteTermsOfLevelThree() throws {
        apply.indexing.deleted += try connection.rows(
            "DELETE FROM kept_term WHERE value < ? RETURNING high, low, value", Int64(CentreSchema.subjectsEnd)
        ) { row in
            NodeIndex.Term(
                token: Token(high: UInt64(bitPattern: row.integer(0)), low: UInt64(bitPattern: row.integer(1))),
                value: UInt64(row.integer(2)))
        }
    }
}
