import CentreState
import Law
import Reports
import Synchronization
import Vault

/// Parts of the feed that depend only on the editions.
struct FeedLayout: Sendable {
    /// Increase this when a release writes other rows for equal cards. Databases then get all pages again.
    private static let version = 3

    let tables: [FeedTable]
    /// Names of all tables whose rows belong to pages.
    var names: [String] { tables.map(\.name) + [OffenceTable.name] }
    let clickHouse: ClickHouseTables
    /// Content of page 0.
    let definitions: String
    let definitionDigest: String
    /// Digest of everything in the editions that affects the rows of cards.
    let rowDigest: String

    init(_ facts: [FactTable], in catalogue: Catalogue) {
        tables = facts.map { FeedTable($0, in: catalogue) }
        clickHouse = ClickHouseTables(tables, in: catalogue)
        definitions = tables.map(\.definition).joined() + OffenceTable.definition + FactFeed.codes(of: catalogue)
        definitionDigest = Self.digest(of: definitions)
        let days = catalogue.editions.map(\.from)
        let layouts = tables.map { table in
            // The slots of single persons decide which cards a restriction hides.
            let slots = (catalogue.kind(table.kind, writtenUnder: days)?.fields ?? []).compactMap { field -> UInt16? in
                if case .person(let slot) = field.placement { slot } else { nil }
            }
            return "\(table.layout) \(Set(slots).sorted())\n"
        }
        let rules = catalogue.newest.offences?.fingerprint ?? ""
        rowDigest = Self.digest(of: "\(Self.version)\n" + layouts.joined() + rules)
    }

    static func digest(of text: String) -> String { Hex.encode(Digest.of(Array(text.utf8)).bytes.prefix(16)) }
}

/// Caches the layout, which costs more to build than a small feed.
final class FeedLayouts: Sendable {
    private let last = Mutex<(editions: Int, layout: FeedLayout)?>(nil)

    func current(_ facts: CentreFacts) -> FeedLayout {
        let editions = facts.editions
        if let known = last.withLock({ $0 }), known.editions == editions.number { return known.layout }
        let layout = FeedLayout(editions.tables, in: editions.catalogue)
        last.withLock { $0 = (editions.number, layout) }
        return layout
    }
}
