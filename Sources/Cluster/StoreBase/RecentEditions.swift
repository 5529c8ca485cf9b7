import Law
import Synchronization

/// The editions that this process has loaded last. A decision is tried and then applied, and a lost edition is compared
/// in every round until it is back. Each of these steps would read all its files again.
enum RecentEditions {
    private static let most = 6
    private static let loaded = Mutex<[(source: EditionSource, edition: Edition)]>([])

    static func load(_ source: EditionSource) throws(CatalogueDefect) -> Edition {
        let held = loaded.withLock { $0.first { $0.source.from == source.from && $0.source.files == source.files } }
        if let held { return held.edition }
        let edition = try source.load()
        loaded.withLock { $0 = $0.suffix(most - 1) + [(source, edition)] }
        return edition
    }
}
