package import Law
package import Records
import Storage
import Synchronization
import Vault

/// Names under which the centre finds records (`RecordName`).
///
/// Accounts, proceedings and national rules find a card by its name. A name in a card means the record that the card's
/// territory holds, or else the first one.
struct RecordNames: Sendable {
    var shared = SharedIDs()
    /// Territories of all authors. Empty while no id is shared.
    var territories: [AuthorNumber: String] = [:]
    /// False to take the number of a record as it is written.
    var readsNumbers = true
    /// False to stop at a card that names the meant one by number.
    var followsNumbers = true

    /// Returns the id of the record that a territory means by an id.
    func id(_ named: RecordID, in territory: String) -> RecordID {
        shared.opener(of: named, for: territory).map { RecordID(sharing: named, openedBy: $0) } ?? named
    }

    /// Returns the id of the record that an entry means by an id.
    func id(_ named: RecordID, in territory: String, at: LogAddress) -> RecordID {
        opener(of: named, territory, at.author, at).map { RecordID(sharing: named, openedBy: $0) } ?? named
    }

    /// Returns the opener for the narrowest scope that has one: entry, log or territory.
    private func opener(of named: RecordID, _ territory: String, _ author: AuthorNumber, _ at: LogAddress?) -> String? {
        guard shared.contains(named) else { return nil }
        return at.flatMap { shared.opener(of: named, for: SharedIDs.scope(of: $0)) }
            ?? shared.opener(of: named, for: SharedIDs.scope(of: author)) ?? shared.opener(of: named, for: territory)
    }

    /// Returns the ids of all records that have this id in their entries. The first one is the id itself.
    func ids(of common: RecordID) -> [RecordID] {
        [common] + shared.openers(of: common).map { RecordID(sharing: common, openedBy: $0) }
    }

    /// Returns true if some names mean other records in cards of this author than in those of other territories.
    func areOwn(to author: AuthorNumber) -> Bool {
        territories[author].map { shared.areKnown(in: $0) || shared.areKnown(in: SharedIDs.scope(of: author)) } ?? false
    }

    /// Returns the document id by which the centre finds the document that a card of the author means.
    ///
    /// - Parameter at: address of the document, if the id is its own.
    func document(_ document: String, of sender: String, in author: AuthorNumber, at: LogAddress? = nil) -> String {
        guard let territory = territories[author],
            let opener = opener(of: RecordID(sender: sender, document: document), territory, author, at)
        else { return document }
        return RecordName.document(document, openedBy: opener)
    }

    /// Returns the values of a card with the names of the records that its author means.
    func values(_ values: Values, of kind: CardKind, in author: AuthorNumber) -> Values {
        var renamed: [FieldValue] = []
        for field in kind.fields where !field.isSet && field.namesRecord {
            guard let name = values.text(field.number), let slash = name.lastIndex(of: "/") else { continue }
            let (sender, named) = (String(name[..<slash]), String(name[slash...].dropFirst()))
            let found = document(named, of: sender, in: author)
            if found != named { renamed.append(FieldValue(field: field.number, value: .text(sender + "/" + found))) }
        }
        return values.replacing(by: renamed)
    }
}

extension Field {
    /// True if the value is the name of a record.
    package var namesRecord: Bool {
        if case .reference = type { true } else { role == .seenStep }
    }
}

extension RecordNames {
    init(readingFrom connection: Connection) throws {
        let select = try connection.statement("SELECT high, low, territory, opener FROM shared_id")
        while try select.next() {
            let common = select.recordID(0)
            shared.insert(common, for: select.text(2), openedBy: select.text(3))
        }
        guard !shared.isEmpty else { return }
        let authors = try connection.statement("SELECT number, territory FROM author")
        while try authors.next() { territories[AuthorNumber(UInt32(authors.integer(0)))] = authors.text(1) }
    }
}

extension RecordID {
    /// Id of a record that has the sender and document id of another territory's record.
    init(sharing common: RecordID, openedBy territory: String) {
        let id = RecordName.id(sharing: (common.high, common.low), openedBy: territory)
        self.init(high: id.high, low: id.low)
    }

    /// - Parameter name: sender and document id, as `SENDER/DOCUMENT`.
    package init(name: String) {
        let slash = name.lastIndex(of: "/") ?? name.endIndex
        self.init(sender: String(name[..<slash]), document: String(name[slash...].dropFirst()))
    }

    init(sender: String, document: String) {
        let name = RecordName.id(sender: sender, document: document)
        self.init(high: name.high, low: name.low)
    }
}

extension CentreReading {
    /// Returns true if the id in the entries of a record leads to an earlier one.
    func isApart(_ anchor: Int64, from common: RecordID) throws -> Bool {
        guard store.names.withLock({ $0.shared.contains(common) }) else { return false }
        let select = try connection.statement("SELECT high, low FROM record WHERE at = ?")
        select.bind(anchor)
        defer { select.reset() }
        return try select.next() && select.recordID(0) != common
    }
}

extension CentreRecords {
    /// True if some records have one sender and document id.
    package var hasSharedNames: Bool { store.names.withLock { !$0.shared.isEmpty } }

    /// Returns the document id by which the centre finds the document that the card at this address means.
    package func document(_ document: String, of sender: String, inCardAt at: LogAddress) -> String {
        store.names.withLock { $0.document(document, of: sender, in: at.author, at: at) }
    }
}
