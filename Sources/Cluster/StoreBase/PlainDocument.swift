import Law
import Records

/// Parts of a document that a merge reads. Equal documents give equal results, so a cache compares them.
struct PlainDocument: OpenedDocument, Equatable, Sendable {
    var at: LogAddress
    var stamp: Stamp
    var isSuspect: Bool
    var entry: DocumentEntry
    var opened: [OpenedBlock]

    init(_ document: some OpenedDocument, isSuspect: Bool) {
        (at, stamp, entry, opened) = (document.at, document.stamp, document.entry, document.opened)
        self.isSuspect = isSuspect
    }
}

extension Array where Element: OpenedDocument {
    /// Positions of the documents in the order of their stamps, which is the order of the record's versions.
    package var orderByStamp: [Int] {
        let ranks = map { (stamp: $0.stamp, at: $0.at) }
        return ranks.indices.sorted { ranks[$0] < ranks[$1] }
    }

    func plain(in order: some Sequence<Int>, isSuspect: (Element) -> Bool = { _ in false }) -> [PlainDocument] {
        order.map { PlainDocument(self[$0], isSuspect: isSuspect(self[$0])) }
    }
}

extension Array where Element: Equatable {
    /// Returns the number of leading elements that both arrays share.
    func commonCount(with other: Self) -> Int {
        let most = Swift.min(count, other.count)
        return (0..<most).first { self[$0] != other[$0] } ?? most
    }
}
