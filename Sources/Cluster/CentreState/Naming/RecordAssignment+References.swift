import Accounts
import Law
import Records
import Storage
import Synchronization
import Vault

/// Cards that name a record whose id has got another meaning in their territory.
extension RecordAssignment {
    /// Preparer that takes every name as it is written.
    private var plain: CentrePreparer {
        var preparer = apply.preparer
        preparer.names = RecordNames()
        return preparer
    }

    /// Derives the cards of a territory again that name this document and arrived before it.
    ///
    /// - Parameter before: preparer with the names that the cards had until now; nil if the names were as written.
    func follow(_ named: DocumentEntry, in territory: String, _ before: CentrePreparer? = nil) throws {
        var name = named.sender + "/" + named.document
        if let before, let author = apply.authors.first(where: { $0.value.territory == territory })?.key {
            name = named.sender + "/" + before.names.document(named.document, of: named.sender, in: author)
        }
        for domain in law.references[named.kind]?.domains ?? [] {
            let naming = try apply.values(of: store.blind.token(domain, name)).map { Int64($0) }
                .filter { apply.authors[LogAddress(packed: $0).author]?.territory == territory }
            // After an official has joined two records, all cards follow at once: this is rare.
            let atOnce = before == nil ? CentreLimits.awaitingRecords : naming.count
            for anchor in naming.prefix(atOnce) { try deriveAgain(anchor, before ?? plain) }
            for anchor in naming.dropFirst(atOnce) {
                try apply.deferredTasks.put(off: .names, on: anchor)
            }
        }
    }

    /// Derives everything again that follows from the names in a stored card.
    func deriveAgain(_ anchor: Int64) throws { try deriveAgain(anchor, plain) }

    /// - Parameter before: preparer with the names that the card had until now.
    func deriveAgain(_ anchor: Int64, _ before: CentrePreparer) throws {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor), let previous = try reading.describe(stored, before),
            let record = try reading.describe(stored, apply.preparer)
        else { return }
        let subjects = try apply.subjects(of: anchor)
        try keepTerms(of: anchor, before)
        for key in record.keys { apply.indexing.learn(key, leadsTo: UInt64(anchor)) }
        try FactRows(apply: apply).rewrite(record, stored, subjects: subjects)
        try apply.accounts.update(
            record, anchor: anchor, number: stored.number, subjects: subjects,
            formerScopes: previous.claims.map(\.scope))
        try apply.accounts.deriveCaused(
            by: record, anchor: anchor, previous: previous, subjects: Set(subjects.values))
        try apply.sharing.shareReferences(record, anchor: anchor, previous: previous)
        store.recent.withLock { $0.drop(anchor) }
        try apply.judge.noteTests(
            affectedBy: record, anchor: anchor, subjects: subjects, previous: previous)
        try apply.judge.judgeAgain(record, anchor: anchor, subjects: subjects)
        try apply.proceedings.update(after: record, previous: previous, anchor: anchor)
    }

    /// Stores the search terms of the former names. A rebuilt index could not derive them, and the indexes of all
    /// voters must stay equal.
    private func keepTerms(of anchor: Int64, _ before: CentrePreparer) throws {
        let terms = try IndexReading(store: store, connection: connection, preparer: before).terms(of: anchor)
        try PersonalDataErasure(apply: apply).keepTerms(terms, of: anchor)
        for term in terms { apply.indexing.learn(term.token, leadsTo: term.value) }
    }

    // MARK: Findings

    /// Code of the finding about records with one sender and document id.
    static let code = "D008"

    /// Reports two records with one sender and document id to both offices. Returns the finding about the new record,
    /// for the receipt of its entry.
    ///
    /// - Parameter at: the entry that brought the new record.
    func report(_ anchor: Int64, and first: Int64, at: LogAddress) throws -> Law.Finding {
        let own = try finding(naming: first)
        try apply.judge.raise(own, of: anchor, body: try sender(of: anchor), at: at.packed, waits: [])
        let earlier = try finding(naming: anchor)
        let opening = LogAddress(packed: first)
        try apply.judge.raise(earlier, of: first, body: try sender(of: first), at: first, waits: [])
        apply.judging.reports.append(FindingReport(at: opening, finding: earlier, isWithdrawn: false))
        return own
    }

    /// Withdraws the findings by which other records name a cancelled one. Nobody has to compare them any more.
    func withdrawFindings(naming anchor: Int64) throws {
        let number = try finding(naming: anchor).other
        let select = try connection.statement("SELECT record FROM confirmed WHERE number = ?")
        for own in try apply.judge.openFindings(of: anchor) where own.finding.code == Self.code {
            guard let other = ConfirmedNumber(own.finding.other) else { continue }
            select.bind(other.number.packed)
            let record = try select.next() ? select.integer(0) : nil
            select.reset()
            guard let record else { continue }
            for open in try apply.judge.openFindings(of: record)
            where open.finding.code == Self.code && open.finding.other == number {
                try apply.judge.withdraw(open, of: record, isTold: true)
            }
        }
    }

    private func finding(naming other: Int64) throws -> Law.Finding {
        let number = try apply.standing(other).map { ConfirmedNumber($0.number).text } ?? ""
        return Law.Finding(code: Self.code, severity: .warning, path: "doc_id", other: number)
    }

    func sender(of anchor: Int64) throws -> String {
        let entry = try CentreReading(store: store, connection: connection).entry(LogAddress(packed: anchor))
        guard case .document(let document) = entry.body else { return "" }
        return document.sender
    }
}
