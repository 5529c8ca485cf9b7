import Accounts
import Law
import Vault

/// Search term of the audit index. The index stores only its keyed hash.
enum AuditTerm {
    case officer(String)
    case action(String)
    /// Territory that wrote the entry or forwarded the request.
    case territory(String)
    /// Marks entries that can state an official order.
    case order
    /// Marks entries about electronic collections.
    case collection
    /// Provisional number of a record that a territory has shown.
    case record(String)
    /// Index term of a stated reason (`PersonMarks.indexTerms`).
    case reason(String)
    /// IIN or BIN in a search without a result.
    case soughtNumber(String)
    /// Key of a search by name without a result.
    case soughtKey(PersonTie)
    /// Subject of an entry of the centre about a standing.
    case standing(action: String, subject: UInt64)
    /// Marks an entry whose encrypted terms are not indexed. Every search for such terms examines the entry.
    case unindexedNotes
    /// As `unindexedNotes`, for the entry's second block, which can be destroyed separately.
    case unindexedSearch

    /// Two terms can share a token, so readers check each entry that they find.
    func token(_ key: BlindIndexKey) -> Int64 {
        let text =
            switch self {
            case .officer(let name): "officer " + name
            case .action(let action): "action " + action
            case .territory(let code): "territory " + code
            case .order: "order"
            case .collection: "collection"
            case .record(let number): "record " + number
            case .reason(let term): "reason " + term
            case .soughtNumber(let number): "number " + number
            case .soughtKey(let tie): "key \(tie.high) \(tie.low)"
            case .standing(let action, let subject): "\(action) \(subject)"
            case .unindexedNotes: "unindexed notes"
            case .unindexedSearch: "unindexed search"
            }
        return Int64(bitPattern: key.short(Array(("audit " + text).utf8)))
    }
}
