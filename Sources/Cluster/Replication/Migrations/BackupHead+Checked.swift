extension BackupHead {
    /// True if SQLite had found no damage in the store before the backup was written. Releases before 4 did not check.
    package var isOfCheckedStore: Bool { level >= 4 }
}
