import Accounts
import CentreState
import Contract
import Law
package import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Reads what an officer must know of a search: the measure, the matter, and the body to call.
struct SearchCards {
    let queries: RecordQueries

    /// Cards of one kind, case and person that are opened to find the offence.
    private static let openedCards = 16

    /// Returns nil if the entry is no search.
    ///
    /// - Parameters:
    ///   - stated: the person as the card describes them.
    ///   - blocks: acts that block the person.
    func search(
        _ entry: AccountEntry, stated: PartyIdentity?, blocks: [RestrictionAnswer]
    ) throws(NodeError) -> SearchAnswer? {
        guard entry.state != AccountEntry.cancelledState,
            queries.store.accounts.type(of: entry)?.states.contains(where: { $0.code == "WANTED" }) == true
        else { return nil }
        var search = SearchAnswer(since: entry.opened.text)
        search.isConflict = entry.isConflict
        search.disputedBy = blocks
        let stored = try NodeError.translated(queries.store.records.find(ConfirmedNumber(entry.number.serial).text))
        guard let shown = stored.flatMap(queries.read) else { return search }
        let isBlocked = shown.restrictionsOfPersons.contains { $0.state == "blocked" }
        // Destroyed data leave a record without its case number, which `unrestricted` still has.
        let record = isBlocked ? shown.unrestricted : shown
        let values = record.withoutHeld(record.computedValues)
        func value(_ path: String) -> Value? { record.kind.field(path: path).flatMap { values.first($0.number) } }
        func text(_ path: String) -> String? { value(path)?.plainText }
        search.disputedBy += record.restrictionsOfPersons.filter { $0.state == "blocked" && !blocks.contains($0) }
        search.isMissing = record.kind.field(path: "missing_kind") != nil
        if search.isMissing, case .day(let day) = value("search_case_opened") { search.since = day.text }
        search.isMinor = value("minor") == .flag(true)
        let isMeasureHeld = record.heldFields.contains {
            WantedMeasure.paths.contains(record.kind.field($0)?.path ?? "")
        }
        search.measure = isMeasureHeld ? nil : Self.measure(of: record, stated: text("measure"))
        // Neither a block of the person's data nor a hold must leave an officer unwarned.
        search.isArmed = !entry.isEnded && record.saysArmed
        search.ground = text("wanted_ground") ?? text("missing_kind")
        let sender = record.documents[0].entry.sender
        let senderName = queries.law.current.senders.sender(sender)?.name ?? ""
        search.initiator = text("initiator") ?? text("case_body") ?? (senderName.isEmpty ? sender : senderName)
        search.phone = text("contact_phone")
        guard search.disputedBy.isEmpty else { return search }
        (search.name, search.birth, search.iin) = (stated?.fullName, stated?.birthDay?.text, stated?.ownNumber)
        search.caseNumber = text("case_no") ?? text("enforcement_no")
        search.searchCaseNumber = text("search_case_no")
        // The case of a missing person is about somebody else's offence.
        guard !search.isMissing else { return search }
        (search.restraint, search.restraintCourt) = (text("restraint.measure"), text("restraint.court"))
        if case .day(let day) = value("restraint.date") { search.restraintDate = day.text }
        search.hasEscaped = Self.hasEscaped(value)
        if case .day(let day) = value("escaped_on") { search.escapedOn = day.text }
        search.articles = Self.articles(of: record)
        if search.articles.isEmpty, let number = text("case_no"), let person = entry.subject {
            search.articles = try offences(of: person, inCase: number, of: record.caseBody)
        }
        return search
    }

    private static func hasEscaped(_ value: (String) -> Value?) -> Bool {
        if case .flag(let isStated) = value("escaped") { return isStated }
        if case .day = value("escaped_on") { return true }
        return false
    }

    /// Returns nil if the measure is unknown, or if conflicting values imply different measures.
    private static func measure(of record: ReadRecord, stated: String?) -> String? {
        let codes = record.readings.map { values in
            func value(_ path: String) -> Value? { record.kind.field(path: path).flatMap { values.first($0.number) } }
            return WantedMeasure(
                stated: stated, ground: value("wanted_ground")?.plainText,
                restraint: value("restraint.measure")?.plainText, hasEscaped: hasEscaped(value)
            ).code
        }
        return Set(codes).count == 1 ? codes[0] : nil
    }

    /// Returns the articles of the person's newest verdict or card of a suspect in a case, or else those of the case's
    /// offence. The articles of an accomplice do not count.
    private func offences(of person: SubjectNumber, inCase number: String, of body: String?) throws(NodeError)
        -> [String]
    {
        let store = queries.store
        let members = Set(try NodeError.translated(store.subjects.members(of: person)))
        func has(_ path: String, _ kind: CardKind) -> Bool { kind.field(path: path) != nil }
        func rank(_ kind: CardKind) -> Int { has("sentence_kind", kind) ? 0 : has("person.surname", kind) ? 1 : 2 }
        let kinds = queries.law.catalogue.all(\.kinds, by: \.code).filter {
            has("articles", $0) && has("case_no", $0) && !has("search_case_no", $0)
        }
        let ranked = kinds.map { (order: (rank($0), $0.code), kind: $0) }
        for (_, kind) in ranked.sorted(by: { $0.order < $1.order }) {
            let isAboutPerson = has("person.surname", kind)
            let cards = try NodeError.translated(
                isAboutPerson
                    ? store.records.records(
                        kind: kind.code, path: "case_no", text: number, about: members, limit: Self.openedCards)
                    : store.records.records(kind: kind.code, path: "case_no", text: number, limit: Self.openedCards))
            for stored in cards.sorted(by: { $0.confirmed.packed > $1.confirmed.packed }) {
                if isAboutPerson,
                    members.isDisjoint(with: try NodeError.translated(store.records.subjects(of: stored.anchor)))
                {
                    continue
                }
                guard let record = queries.read(stored), !record.merged.isCancelled, !record.holds.holdsCard,
                    // The index also keeps former numbers, and two bodies can give one number.
                    record.kind.field(role: .caseNumber).flatMap({ record.values.text($0.number) }) == number,
                    body == nil || record.caseBody == nil || record.caseBody == body
                else { continue }
                let articles = Self.articles(of: record)
                // The articles of an earlier card do not stand in for held ones.
                let isHeld = record.kind.field(path: "articles").map { record.heldFields.contains($0.number) } ?? false
                if !articles.isEmpty || isHeld { return articles }
            }
        }
        return []
    }

    private static func articles(of record: ReadRecord) -> [String] {
        guard let field = record.kind.field(path: "articles"),
            let code = field.members.first(where: { $0.path == "code" })
        else { return [] }
        let values = record.kind.datingArticles(
            record.withoutHeld(record.values), in: record.edition, isAboutPerson: true)
        let codes = values[field.number].compactMap { article -> String? in
            guard case .group(let members) = article.value else { return nil }
            return members.first { $0.field == code.number }?.value.plainText
        }
        return Set(codes).sorted()
    }
}

extension ReadRecord {
    /// True if any current value of a search card says that the person is armed.
    package var saysArmed: Bool {
        guard let field = kind.field(path: "armed") else { return false }
        return readings.contains { $0.first(field.number) == .flag(true) }
    }
}

extension PersonOperations {
    /// Returns the lines of a paper about these entries. The first line warns if an open search says "armed".
    func markingArmed(
        _ lines: [String], of accounts: [SubjectAnswer.Account], in language: Language
    ) throws(NodeError) -> [String] {
        let cards = SearchCards(queries: RecordQueries(store: store, law: law, acts: acts))
        for account in accounts where account.isOpenSearch {
            guard let first = lines.first,
                let entry = try NodeError.translated(store.accounts.entry(type: account.type, number: account.number)),
                try cards.search(entry, stated: nil, blocks: [])?.isArmed == true
            else { continue }
            let words = WantedWords(law.catalogue, language, on: SystemClock.today)
            return ["\(first) · \(words.warning(ofArmsIn: account.number))"] + lines.dropFirst()
        }
        return lines
    }
}
