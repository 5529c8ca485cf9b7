import Storage
import Vault

/// Content tokens of opening cards whose text is destroyed. A later card with the same document id can then still be
/// compared with the destroyed one (V004).
///
/// The tokens are stored as search terms that point to the record, because the index can no longer derive them.
struct DestroyedContentTokens: ApplyComponent {
    let apply: CentreApply

    /// Stored for a card whose text could not be opened. It is equal to every other content.
    private static let unknown = Token(high: 0, low: 0)

    func keep(_ content: Token?, _ anchor: Int64) throws {
        let content = content ?? Self.unknown
        let insert = try connection.statement("INSERT OR IGNORE INTO kept_term(high, low, value) VALUES(?, ?, ?)")
        try insert.run(Int64(bitPattern: content.high), Int64(bitPattern: content.low), anchor)
        // A rebuilt index has the term, too.
        apply.indexing.learn(content, leadsTo: UInt64(anchor))
    }

    /// Returns false if the destroyed opening card of a record had another content.
    func isSame(_ content: Token?, _ anchor: Int64) throws -> Bool {
        guard let content else { return true }
        let select = try connection.statement("SELECT 1 FROM kept_term WHERE high = ? AND low = ? AND value = ?")
        for token in [content, Self.unknown] {
            select.bind(Int64(bitPattern: token.high), Int64(bitPattern: token.low), anchor)
            defer { select.reset() }
            if try select.next() { return true }
        }
        return false
    }
}
