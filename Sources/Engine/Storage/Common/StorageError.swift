/// Failure of storage. The description says whether the act was done and what to do next.
package enum StorageError: Error, Hashable, Sendable {
    /// No space is left. Nothing of the act was stored.
    case full(file: String)
    /// A sync failed, so it is unknown what reached the disk. The process must end and must not retry: a second sync
    /// may report success for pages that the system has dropped.
    case failedSync(file: String)
    /// The file's content is not what was written.
    case damaged(file: String, what: String)
    /// The search index was damaged, and its file was deleted. The next start makes a new one.
    case deletedIndex(file: String, what: String)
    /// The node is still adding stored rows to its search index, so a lookup could miss some.
    case incompleteIndex(lacks: UInt64)
    /// The centre derives the persons of a migrated store again, so an answer about them would be wrong.
    case derivingPersons
    /// The centre has not read all open searches into memory yet.
    case loadingWatchList
    /// The disk has lost a part of the Raft log that this node of the centre may have acknowledged.
    case damagedLog(folder: String, what: String)
    /// The log ends before an entry that this node has acknowledged.
    case shortLog(held: UInt64, told: UInt64)
    /// Another process holds the data directory or the database.
    case locked(file: String)
    /// The file belongs to another cluster, or to another node of this one.
    case foreign(file: String, expected: String, found: String)
    /// The file was written by a newer version of the program.
    case newer(file: String, known: Int, found: Int)
    /// The centre's group uses formats or rules that this program does not support. Nothing was applied.
    case outdated(what: String, needed: String)
    /// An entry of the Raft log fails at every voter, whatever the state of its disk. Nothing of it was applied.
    case cannotApply(entry: UInt64, what: String, reason: String)
    /// SQLite did not accept the settings that durable commits need.
    case unsafeSettings(file: String, what: String)
    /// The operator's secret does not open the file.
    case wrongSecret(file: String)
    /// Keys were deleted, but their bytes are still in the file.
    case notErased(file: String)
    /// The sum of a field's values exceeds the limit of a figure. Nothing was counted.
    case sumTooLarge(kind: String, field: String, largest: String?)
    /// Any other failure. Nothing of the act was stored. The system and SQLite give a code, and so a cause. Failures
    /// that the program finds itself have no cause, because their message explains them.
    case failed(file: String, code: Int32, message: String, cause: FailureCause? = nil)

    /// True if the act that failed may have been done all the same.
    package var isIndefinite: Bool {
        if case .failedSync = self { true } else { false }
    }

    /// True if the process must stop, because it could otherwise acknowledge what is not stored.
    package var isFatal: Bool {
        switch self {
        case .failedSync, .damaged, .deletedIndex, .damagedLog, .shortLog, .foreign, .newer, .outdated,
            .cannotApply, .unsafeSettings, .wrongSecret:
            true
        case .full, .incompleteIndex, .derivingPersons, .loadingWatchList, .locked, .notErased, .sumTooLarge, .failed:
            false
        }
    }
}

extension StorageError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .full(let file):
            "\(file): no space is left on the disk; nothing was stored. Free some space, then try again."
        case .failedSync(let file):
            """
            \(file): the disk failed to sync; the last write may or may not be stored. The node stops. \
            Check the disk, then start the node again: it continues from what the disk holds.
            """
        case .damaged(let file, let what) where isPageDamage && file.hasSuffix(".sqlite"):
            """
            \(file): damaged: \(what). Nothing was changed. For the remedy, run `esep node verify` if the node is \
            stopped, or else `esep node status`.
            """
        case .damaged(let file, let what) where isPageDamage:
            // Temporary copies have other endings, and need no restoring.
            "\(file): damaged: \(what). Nothing was changed. Check the disk, then try again."
        case .damaged(let file, let what):
            "\(file): damaged: \(what). Nothing was changed. Restore the file from a backup, or rebuild this node."
        case .deletedIndex(let file, let what):
            """
            \(file): damaged: \(what). No answer used this part. The file was deleted. The node restarts and makes a \
            new search index from the stored documents. Try again later: `esep node status` shows the progress.
            """
        case .incompleteIndex(let count):
            """
            The node is making its search index, which still lacks \(count) rows. Nothing was done. Try again later: \
            `esep node status` shows how many rows are left.
            """
        case .derivingPersons:
            """
            After its upgrade, the centre reads all cards again to resolve identities. Until then it answers nothing \
            about persons, registers and statistics. Nothing was done. Try again later: `esep node status` shows the \
            progress.
            """
        case .loadingWatchList:
            """
            The centre is still reading the open searches after its start. Nobody was checked. Try again in a few \
            seconds.
            """
        case .damagedLog(let folder, let what):
            """
            \(folder): \(what). This node may have acknowledged what is lost, so it must not vote again. Nothing was \
            changed. Replace the node by a new member. If no quorum is left, see esep centre recover --help.
            """
        case .shortLog(let held, let told):
            """
            The log ends at entry \(held), but this node has acknowledged entry \(told): entries are missing. \
            The node does not start. Restore the newest copy of the data directory, or rebuild this node.
            """
        case .locked(let file):
            "\(file): in use by another process; nothing was done. Stop that process first."
        case .foreign(let file, let expected, let found):
            "\(file): belongs to \(found), not to \(expected); nothing was done. Give the right data directory."
        case .newer(let file, let known, let found):
            """
            \(file): written by a newer version (schema \(found), known here up to \(known)); nothing was done. \
            Use the newer program.
            """
        case .outdated(let what, let needed):
            """
            \(what). This program is too old for it: the node stops, and nothing was applied or changed. \
            Install \(needed), then start the node again.
            """
        case .cannotApply(let entry, let what, let reason):
            """
            Entry \(entry) of the Raft log cannot be applied (\(what)): \(reason). Nothing of it was applied, and the \
            node stops. If the other voters run, replace this node. If all stop here, install a release that applies \
            the entry, or continue without it: `esep centre recover apply --leave-out \(entry)`.
            """
        case .unsafeSettings(let file, let what):
            "\(file): \(what). Documents would not be safe on this disk, so the node does not start. Use another disk."
        case .wrongSecret(let file):
            "\(file): the operator's secret does not open it; nothing was done. Give the right secret."
        case .notErased(let file):
            """
            \(file): the keys are destroyed for this node, and their bytes still lie in the file, because it is being \
            read or its disk is full. The node erases them with the next change of its keys, at the latest at its next \
            start.
            """
        case .sumTooLarge(let kind, let field, let largest):
            """
            The values of `\(field)` in cards \(kind) add up to more than 17 digits, so nothing was counted. \
            At least one of them is wrong: correct its card, then run the form again.
            """ + (largest.map { " Record \($0) has the largest value." } ?? "")
        case .failed(let file, let code, let message, let cause?):
            "\(file): \(message) (code \(code)); nothing was stored. \(cause.remedy)"
        case .failed(let file, _, let message, nil):
            "\(file): \(message); nothing was stored."
        }
    }
}
