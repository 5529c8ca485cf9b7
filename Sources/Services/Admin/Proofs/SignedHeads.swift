package import CentreState
import NodeBase
import Records
package import Storage
import Vault

/// Compares the tree over all logs with the heads that the centre has signed. Whoever rewrites a log and all digests
/// after it cannot sign other heads, so this comparison shows what the digests do not.
package struct SignedHeads {
    let store: CentreStore

    package init(store: CentreStore) {
        self.store = store
    }

    static func head(in row: CentreAuditLog.Row) -> TreeHead? {
        TreeHead(AccessNote.text(AccessNote.terms, in: row.opened))
    }

    /// Returns the number of compared heads, and the oldest one that the tree contradicts.
    ///
    /// - Parameter limit: number of newest heads to compare.
    package func compare(limit: Int) throws(StorageError) -> (count: Int, contradicted: TreeHead?) {
        var (count, contradicted): (Int, TreeHead?) = (0, nil)
        for stored in try store.tree.heads(limit: limit) {
            guard let head = Self.head(in: try store.journal.row(at: stored.at)) else { continue }
            count += 1
            if try store.tree.root(of: head.size) != head.root { contradicted = head }
        }
        return (count, contradicted)
    }
}
