import Accounts
package import Law
package import Records
import Storage
import Vault

/// Card that has a number which people read on a paper or a page. Other cards can name it by this number.
package struct NumberedCard: Sendable {
    /// Entry that opened the card.
    var entry: DocumentEntry
    var author: AuthorNumber
    /// Cards that this one names by number.
    var numbered: [String: NumberedCard] = [:]

    package init(entry: DocumentEntry, author: AuthorNumber) {
        self.entry = entry
        self.author = author
    }

    /// Returns the card with a number that the program prints; nil for another text, or if the node lacks the card.
    ///
    /// - Parameter opening: finds the card with a confirmed or provisional number.
    package static func find<Failure>(
        _ text: String, by opening: (String) throws(Failure) -> NumberedCard?
    ) throws(Failure) -> NumberedCard? {
        func card(_ text: String) throws(Failure) -> NumberedCard? {
            guard PrintedNumbers.isNumber(text) else { return nil }
            // An account entry has the number of the record that opened it.
            return try opening(AccountNumber(text).map { ConfirmedNumber($0.serial).text } ?? text)
        }
        guard var found = try card(text) else { return nil }
        for write in found.entry.writes {
            if case .text(let text)? = write.value { found.numbered[text] = try card(text) }
        }
        return found
    }

    /// Returns the card that a field means, by its name and the author in whose card the name stands: this card. If the
    /// field cannot name a card of this kind, it means the one that this card names. So the number of an unpaid fine
    /// leads to the decision, and that of a letter to the inspection.
    ///
    /// - Parameter followsNumbers: false to stop at this card if it names the other one by number.
    package func name(
        for field: Field, in catalogue: Catalogue, followsNumbers: Bool = true
    ) -> (sender: String, document: String, author: AuthorNumber) {
        let own = (entry.sender, entry.document, author)
        guard case .reference(let wanted) = field.type, !wanted.isEmpty, !wanted.contains(entry.kind) else {
            return own
        }
        for next in catalogue.edition(on: entry.edition).kind(entry.kind)?.fields ?? [] {
            guard case .reference(let kinds) = next.type, !kinds.isEmpty, kinds.allSatisfy({ wanted.contains($0) }),
                case .text(let name)? = entry.writes.first(where: { $0.field == next.number })?.value
            else { continue }
            if followsNumbers, let card = numbered[name] {
                return card.name(for: field, in: catalogue)
            }
            guard !PrintedNumbers.isNumber(name), let slash = name.lastIndex(of: "/") else { continue }
            return (String(name[..<slash]), String(name[slash...].dropFirst()), author)
        }
        return own
    }
}

/// Numbers of records that cards state where the name of a record, `SENDER/DOCUMENT`, belongs.
///
/// The entry keeps the number as it was written. Every reader takes the name from `NumberedCard`.
package enum PrintedNumbers {
    /// Returns true for the number of a record or of an account entry.
    package static func isNumber(_ text: String) -> Bool {
        // The last part of a number begins with a digit, and that of most names with a letter.
        guard let slash = text.utf8.lastIndex(of: UInt8(ascii: "/")),
            let first = text.utf8[slash...].dropFirst().first, first < UInt8(ascii: "A")
        else { return false }
        return ConfirmedNumber(text) != nil || ProvisionalNumber(text) != nil || AccountNumber(text) != nil
    }
}

extension CentreReading {
    /// Returns the cards whose numbers an entry states, by number. Numbers that no card has yet are left out.
    func cards(numberedIn entry: DocumentEntry) throws -> [String: NumberedCard] {
        var cards: [String: NumberedCard] = [:]
        for write in entry.writes {
            guard case .text(let text)? = write.value, PrintedNumbers.isNumber(text) else { continue }
            cards[text] = try NumberedCard.find(text) {
                try DocumentNumbers(connection: connection).anchor(of: $0).flatMap(opening(of:))
            }
        }
        return cards
    }

    /// Returns the card that opened a record; nil if only corrections of it have arrived.
    private func opening(of anchor: Int64) throws -> NumberedCard? {
        let amendments = try connection.statement("SELECT at FROM amendment WHERE record = ? ORDER BY at")
        amendments.bind(anchor)
        var entries = [anchor]
        while try amendments.next() { entries.append(amendments.integer(0)) }
        for at in entries.map({ LogAddress(packed: $0) }) {
            guard case .document(let document) = try entry(at).body, document.act.opens else { continue }
            return NumberedCard(entry: document, author: at.author)
        }
        return nil
    }
}

extension RecordNames {
    /// Returns the values of a card with the names of the records that it means by a number.
    ///
    /// - Parameter cards: the cards with these numbers.
    func values(
        _ values: Values, of kind: CardKind, naming cards: [String: NumberedCard], in catalogue: Catalogue
    ) -> Values {
        guard readsNumbers, !cards.isEmpty else { return values }
        var named: [FieldValue] = []
        for field in kind.fields where !field.isSet && field.namesRecord {
            guard let card = values.text(field.number).flatMap({ cards[$0] }) else { continue }
            let (sender, found, author) = card.name(for: field, in: catalogue, followsNumbers: followsNumbers)
            let document = document(found, of: sender, in: author)
            named.append(FieldValue(field: field.number, value: .text(sender + "/" + document)))
        }
        return values.replacing(by: named)
    }
}

extension RecordAssignment {
    /// Notes that a card names a record by a number that no record has yet.
    func noteNumbers(in record: DescribedRecord) throws {
        guard record.named.contains(where: PrintedNumbers.isNumber),
            try apply.counters.value(CentreCounters.awaitedNumbers) == 0
        else { return }
        apply.counters.set(CentreCounters.awaitedNumbers, 1)
    }

    /// Derives the cards again that named this document by its number and arrived before it.
    func followNumbers(of document: DocumentEntry, by author: CentreAuthor, confirmed: Serial) throws {
        guard document.act.opens, try apply.counters.value(CentreCounters.awaitedNumbers) > 0,
            let line = try CentreStore.line(of: author.number, connection)
        else { return }
        let provisional = ProvisionalNumber(
            territory: line.territory, kind: document.kind, number: document.number, seat: line.seat)
        var before = apply.preparer
        before.names.readsNumbers = false
        let references = law.references[document.kind]
        let domains = Set((references?.domains ?? []) + (references?.domainsOfNamed ?? [])).sorted()
        for domain in domains {
            for number in [provisional.text, ConfirmedNumber(confirmed).text] {
                for naming in try apply.values(of: store.blind.token(domain, number)) {
                    try deriveAgain(Int64(naming), before)
                    try followNumbers(through: Int64(naming), in: domains)
                }
            }
        }
    }

    /// Derives the cards again whose numbers ended at this record, because the card that it names was missing.
    private func followNumbers(through anchor: Int64, in domains: [String]) throws {
        guard let record = try apply.describe(anchor) else { return }
        var before = apply.preparer
        before.names.followsNumbers = false
        for domain in domains {
            for naming in try apply.values(of: store.blind.token(domain, record.sender + "/" + record.document)) {
                try deriveAgain(Int64(naming), before)
            }
        }
    }
}
