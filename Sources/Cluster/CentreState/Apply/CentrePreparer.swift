import Accounts
import Law
import Records
import StoreBase
import Uplink
import Vault
package import Wire

/// Decodes, decrypts and merges proposals before they are applied, on any free core. Each task has its own preparer. A
/// preparer opens blocks with the salts of the starts that it has seen. If one is wrong, the applier prepares again.
package struct CentrePreparer: Sendable {
    private(set) var law: CentreLaw
    /// Source of the law after the last commit, read before each proposal. Nil if the owner calls `adopt`.
    private let holder: CentreLawHolder?
    let blind: BlindIndexKey
    let opening: any BlockDecryptor
    private var salts: AuthorSalts
    private var stated = StatedSubjects()
    /// Names of stored records. Empty in a preparer of proposals: nothing that it derives may depend on other records.
    var names = RecordNames()

    /// Greatest time by which a stamp may be ahead of the leader's clock. Rule V005 allows the same time.
    package static let toleranceMilliseconds: UInt64 = 5 * 60 * 1000

    init(
        law: CentreLaw, holder: CentreLawHolder? = nil, blind: BlindIndexKey, opening: any BlockDecryptor,
        salts: AuthorSalts
    ) {
        self.law = law
        self.holder = holder
        self.blind = blind
        self.opening = opening
        self.salts = salts
    }

    var catalogue: Catalogue { law.catalogue }
    var rules: AccountRules { law.rules }
    var plans: [ObjectIdentifier: KindLookup] { law.plans }

    mutating func adopt(_ law: CentreLaw) {
        self.law = law
    }

    /// - Parameter payload: the bytes of a `Wire.Proposal`.
    package mutating func prepare(payload: [UInt8]) -> PreparedBatch {
        do {
            return prepare(try Proposal(decoding: payload))
        } catch {
            return PreparedBatch(
                leaderMilliseconds: 0,
                content: .unreadable(author: nil, reason: "the proposal cannot be read: \(error)"))
        }
    }

    /// Decodes a proposal with acts of the centre, which needs no other preparation. Returns nil for other proposals.
    package static func own(_ payload: [UInt8]) -> PreparedBatch? {
        guard let proposal = try? Proposal(decoding: payload), case .own(let entries) = proposal.payload else {
            return nil
        }
        return PreparedBatch(
            leaderMilliseconds: proposal.leaderMilliseconds, content: .own(entries.map(OwnEntry.init)))
    }

    package mutating func prepare(_ proposal: Proposal) -> PreparedBatch {
        if let newer = holder?.current, newer.editions != law.editions { law = newer }
        switch proposal.payload {
        case .own(let entries):
            return PreparedBatch(
                leaderMilliseconds: proposal.leaderMilliseconds, content: .own(entries.map(OwnEntry.init)))
        case .told(let told):
            return PreparedBatch(leaderMilliseconds: proposal.leaderMilliseconds, content: .told(told))
        case .rejection(let rejection):
            return PreparedBatch(leaderMilliseconds: proposal.leaderMilliseconds, content: .rejection(rejection))
        case .batch(let batch):
            let content = prepare(batch, leaderMilliseconds: proposal.leaderMilliseconds)
            return PreparedBatch(
                leaderMilliseconds: proposal.leaderMilliseconds, content: content, editions: law.editions)
        }
    }

    private mutating func prepare(_ batch: Proposal.Batch, leaderMilliseconds: UInt64) -> PreparedBatch.Content {
        let digests = ChainDigests(before: batch.previous, batch.entries)
        guard digests.last == batch.digest, !batch.entries.isEmpty else {
            return .rejected(
                author: batch.author, reason: "the batch from entry \(batch.first) does not match its digest")
        }
        // The names of persons do not stay in memory.
        defer { stated = StatedSubjects() }
        var prepared: [PreparedEntry] = []
        prepared.reserveCapacity(batch.entries.count)
        for (offset, bytes) in batch.entries.enumerated() {
            let index = batch.first + UInt64(offset)
            do throws(WireError) {
                let at = LogAddress(author: batch.author, index: index)
                prepared.append(try prepare(bytes, at: at, leaderMilliseconds: leaderMilliseconds))
            } catch {
                return .unreadable(
                    author: batch.author,
                    reason: "entry \(index) of author \(batch.author.number) cannot be read: \(error)")
            }
        }
        // Hashed here, because only one thread applies entries.
        let leaves = zip(prepared, digests.after).map { entry, digest in
            LogLeaf(author: batch.author.number, index: entry.at.index, digest: digest).hash
        }
        return .batch(
            author: batch.author, first: batch.first, previous: batch.previous, digest: batch.digest, leaves: leaves,
            prepared)
    }

    /// Prepares one entry.
    mutating func prepare(
        _ bytes: [UInt8], at: LogAddress, leaderMilliseconds: UInt64
    ) throws(WireError) -> PreparedEntry {
        prepare(try EntryCodec.decode(bytes), bytes, at: at, leaderMilliseconds: leaderMilliseconds)
    }

    mutating func prepare(
        _ entry: Entry, _ bytes: [UInt8], at: LogAddress, leaderMilliseconds: UInt64
    ) -> PreparedEntry {
        let isSuspect = entry.stamp.milliseconds > leaderMilliseconds + Self.toleranceMilliseconds
        let accepted = isSuspect ? leaderMilliseconds : entry.stamp.milliseconds
        let body: PreparedEntry.Body
        switch entry.body {
        case .document(let document):
            body = .document(
                describe(
                    document, at: at, stamp: entry.stamp, isSuspect: isSuspect, accounted: Day(milliseconds: accepted)))
        case .access(let access):
            body = .access(access)
        case .control(let control):
            if case .started(let salt, _) = control { salts.learn(salt, at: at) }
            body = .control(control)
        }
        return PreparedEntry(
            at: at, bytes: bytes, stamp: entry.stamp, isSuspect: isSuspect, body: body, origin: entry.origin,
            formerPlaces: entry.formerPlaces)
    }

    private func describe(
        _ entry: DocumentEntry, at: LogAddress, stamp: Stamp, isSuspect: Bool, accounted: Day
    ) -> PreparedDocument {
        let opened = opening.open(entry, at: at, salt: salts.salt(of: at))
        let identity: RecordID
        switch entry.act {
        case .register, .zero: identity = entry.record
        case .correct, .cancel:
            let name = RecordName.id(sender: entry.sender, document: entry.document)
            identity = RecordID(high: name.high, low: name.low)
        }
        let content = opened.first { $0.slot == 0 }?.content
        let document = CentreDocument(
            at: at, stamp: stamp, isSuspect: isSuspect, entry: entry, opened: opened,
            confirmed: Serial(year: 0, serial: 0))
        return PreparedDocument(
            entry: entry, opened: opened, identity: identity,
            content: content.map { blind.token("content", bytes: $0.bytes) },
            alone: describe([document], accounted: accounted, holds: .evaluated, isNew: true))
    }

    /// Merges the entries of a record and derives all that the store keeps. Returns nil if no edition has the record's
    /// kind.
    ///
    /// - Parameters:
    ///   - stepValues: values that the last step of a proceeding gives to this opening card.
    ///   - isNew: true for an entry that will be applied. Its lookups and tokens are prepared, too.
    ///   - indexed: number of the first documents whose ids are in the index. The keys omit them.
    func describe(
        _ documents: [CentreDocument], accounted: Day, stepValues: [FieldValue] = [],
        holds: HoldSource = .stored([]), isNew: Bool = false, indexed: Int = 0
    ) -> DescribedRecord? {
        guard var record = merge(documents, accounted: accounted, stepValues: stepValues, holds: holds),
            let plan = plans[ObjectIdentifier(record.kind)]
        else {
            return nil
        }
        let name = record.name
        let parties = record.kind.parties(in: record.values)
        record.parties = parties.map { party in
            DescribedParty(slot: party.slot, stated: stated.subject(of: party, in: name, blind))
        }
        record.event = record.kind.eventDay(in: record.values)
        let closure = documents.lazy.compactMap(\.closure).first
        if let closure { record.addClosedParties(closure) }
        let keys = keys(of: record, plan)
        record.keys = keys.map { $0.token } + plates(of: record, plan) + idTokens(of: documents.dropFirst(indexed))
        for party in parties where party.isEntity { record.keys += blind.organisationTokens(of: party) }
        let references = law.references[record.kind.code]
        record.named = references?.fields.compactMap(record.values.text) ?? []
        record.referring = references?.domains.map { blind.token($0, name) } ?? []
        guard record.isCounted else { return record }
        record.keys += record.doubts(by: blind)
        record.facts = record.kind.facts(of: record.effective)
        if let closure { record.keepFacts(closure) }
        if isNew { record.asking = asking(about: record, plan) }
        record.heard = heard(by: record, keys)
        // Most of these domains are among those by which other cards name the record.
        record.awaiting = rules.awaiting(kind: record.kind.code).map { domain in
            references?.domains.firstIndex(of: domain).map { record.referring[$0] } ?? blind.token(domain, name)
        }
        guard rules.kinds[record.kind.code] != nil else { return record }
        let former = writtenVersions(of: record, documents)
        (record.claims, record.heldClaims) = claims(
            of: record, record.parties.map(\.slot), former, closure, memory: documents[0].memory)
        // Accounts also rest on the cards that earlier versions named.
        for (field, domain) in plan.keys where references?.fields.contains(field) ?? false {
            record.keys += Set(former.compactMap { $0.values.text(field) }).sorted().map { blind.token(domain, $0) }
        }
        return record
    }

    private func asking(about record: DescribedRecord, _ lookup: KindLookup) -> PreparedLookups {
        var asking = PreparedLookups()
        for place in lookup.numberFacts {
            guard case .text(let number) = record.facts[place] else { continue }
            asking.numbers.append((number, blind.numberToken(number)))
        }
        let edition = record.judgingEdition
        let plan = edition.nationPlan(of: record.kind.code)
        for test in plan.evidenceElsewhere {
            for term in test.numberTerms(of: record.values) { asking.add(term, blind) }
        }
        guard !plan.presence.isEmpty || !plan.absence.isEmpty || !plan.presenceOfEarlier.isEmpty else { return asking }
        let own = NationRecord(record)
        let context = ConditionContext(edition: edition, received: record.accounted)
        for tests in [plan.presence, plan.absence] {
            // Each test is read in its list, because a copy takes longer than most conditions.
            for place in tests.indices where tests[place].condition.holds(over: own.values, in: context) {
                // A test without an early finding is not judged before its grace ends.
                if let grace = tests[place].grace, grace.early == nil { continue }
                if let name = tests[place].reference.flatMap({ own.values.text($0) }) {
                    asking.records.append(RecordID(name: name))
                } else if let term = tests[place].term(about: own) {
                    asking.add(term, blind)
                }
            }
        }
        // Cards that were judged before this one arrived may have missed it.
        for test in plan.presenceOfEarlier {
            guard case .found(let search) = test.probe, search.condition.holds(over: own.values, in: context),
                let key = search.key, let text = own.values.text(key.other),
                let path = edition.kind(test.kind)?.field(key.own)?.path
            else { continue }
            asking.add(SearchTerm(domain: test.kind + "." + path, text: text), blind)
        }
        return asking
    }

    /// Returns the tokens of the keys under which findings about other records wait for this record.
    ///
    /// - Parameter keys: the tokens of the record's key fields.
    private func heard(by record: DescribedRecord, _ keys: [KeyToken]) -> [Token] {
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        var tokens: [Token] = []
        for (field, domain) in plan.awaitedKeys {
            guard let text = record.values.text(field) else { continue }
            // The first token of a key field is that of its first text.
            let known = keys.first { $0.field == field && $0.domain == domain }
            tokens.append(known?.token ?? blind.token(domain, text))
        }
        return tokens
    }

    /// Merges the entries of a record, without parties, search terms, facts and claims. National rules need no more of
    /// other records.
    func merge(
        _ documents: [CentreDocument], accounted: Day, stepValues: [FieldValue] = [], holds: HoldSource = .stored([])
    ) -> DescribedRecord? {
        guard
            let first = documents.first(where: { $0.entry.act.opens })
                ?? documents.first
        else { return nil }
        let edition = catalogue.edition(on: first.entry.edition)
        guard let kind = edition.kind(first.entry.kind), let plan = plans[ObjectIdentifier(kind)] else { return nil }
        var shown = shown(of: documents, plan)
        if documents.count > 1 {
            shown.values = kind.recomputed(shown.values, changed: Self.changed(by: documents, but: first), in: edition)
        }
        if !kind.historyFields.isEmpty {
            let days = kind.sinceDays(
                history(of: documents, plan, accounted: accounted, last: shown.values), in: edition)
            if !days.isEmpty { shown.values = shown.values.adding(days) }
        }
        shown.values = shown.values.replacing(by: stepValues)
        var document = first.entry.document
        let author = documents[0].at.author
        if names.areOwn(to: author) {
            document = names.document(document, of: first.entry.sender, in: author, at: documents[0].at)
            shown.values = names.values(shown.values, of: kind, in: author)
        }
        let written = shown.values
        shown.values = names.values(written, of: kind, naming: documents.numberedCards, in: catalogue)
        let day = kind.documentDay(in: written)
        let earlier = law.nation.senders.earlierDay(day, of: first.entry.sender, accepted: accounted)
        // A correction of the act's day can make a card late, but not punctual.
        let opening = documents.count > 1 && !kind.termStarts.isEmpty ? self.shown(of: [first], plan).values : nil
        let versions = [shown.values, opening].compactMap(\.self)
        var record = DescribedRecord(
            kind: kind, edition: edition,
            judgingEdition: catalogue.edition(judging: kind, on: day ?? accounted, after: edition),
            sender: first.entry.sender, document: document,
            isCounted: documents.contains { $0.entry.act == .register }, isOpened: shown.isOpened,
            isCancelled: shown.isCancelled, accounted: accounted, counted: earlier ?? accounted,
            isLate: earlier == nil
                && versions.contains {
                    edition.isLate(kind, values: $0, received: accounted, at: first.stamp.milliseconds)
                },
            accepted: first.stamp,
            values: shown.values, written: shown.values, effective: shown.values,
            received: documents.dropFirst().isEmpty ? accounted : Self.lastDay(of: documents, accounted: accounted),
            isPartial: documents.contains { $0.closure != nil || $0.opened.count < $0.entry.blocks.count },
            discrepancies: shown.discrepancies, parties: [], keys: [], awaiting: [],
            latest: documents.map(\.stamp).max() ?? first.stamp, claims: [])
        if shown.values != written { record.numbers = written.all.filter { !shown.values[$0.field].contains($0) } }
        (record.legacyDay, record.fieldsOfUnknownOrder) = (earlier, shown.unordered)
        record.sendersConflicts = shown.sendersConflicts
        record.hasHeldCancellation =
            documents.count > 1 && !shown.isCancelled && !documents.cancellationRequests.isEmpty
        let isMigrated = earlier != nil && stepValues.isEmpty && law.nation.senders.isMigrated(documents.map(\.entry))
        func compared(_ values: Values) -> Values {
            let values = isMigrated ? values.replacing(by: kind.confirmedValues(ofMigrated: values)) : values
            return kind.compared(kind.datingArticles(values, in: edition, isAboutPerson: false))
        }
        record.values = compared(shown.values)
        record.effective = record.values
        switch holds {
        case .evaluated: record.holdRows = holdRows(of: record, stored: [], findings: [])
        case .stored(let rows): record.holdRows = rows
        }
        if record.holdRows.isEmpty { return record }
        record.holds = record.holdRows.filter { $0.state == .open }.compactMap { record.hold(for: $0.finding) }
        record.effective = compared(kind.values(shown.values, without: record.holds, in: edition))
        return record
    }

    /// Returns the day on which the last document was accepted. A document whose clock was wrong does not count.
    private static func lastDay(of documents: [CentreDocument], accounted: Day) -> Day {
        documents.reduce(accounted) { $1.isSuspect ? $0 : max($0, Day(milliseconds: $1.stamp.milliseconds)) }
    }

    /// Returns the fields that later documents have written or removed.
    private static func changed(by documents: [CentreDocument], but first: CentreDocument) -> Set<FieldNumber> {
        // Most corrections of a large record write the same few fields, so a search is faster than a hash.
        var changed: [FieldNumber] = []
        func add(_ writes: [Write]) {
            for write in writes where !changed.contains(write.field) { changed.append(write.field) }
        }
        for place in documents.indices where documents[place].at != first.at {
            add(documents[place].entry.writes)
            for block in documents[place].opened { add(block.writes) }
        }
        return Set(changed)
    }

    /// Returns the values after each document, in the order of the stamps. Each document counts from the day of its
    /// stamp. If its clock was wrong, it counts from the day of the record. A document of an earlier register counts
    /// from the date of the card, because a correction stores no date.
    private func history(
        of documents: [CentreDocument], _ plan: KindLookup, accounted: Day, last: Values
    ) -> [(day: Day, values: Values)] {
        let own = plan.kind.documentDay(in: last)
        func day(of document: CentreDocument, accepted: Day) -> Day {
            law.nation.senders.earlierDay(own, of: document.entry.sender, accepted: accepted) ?? accepted
        }
        guard documents.count > 1 else { return [(day(of: documents[0], accepted: accounted), last)] }
        let versions = documents.formerValues(as: plan.kind, isSuspect: \.isSuspect) + [last]
        return zip(documents.orderByStamp, versions).map { place, values in
            let one = documents[place]
            let accepted = one.isSuspect ? accounted : Day(milliseconds: one.stamp.milliseconds)
            return (day(of: one, accepted: accepted), values)
        }
    }

    private typealias Shown = (
        values: Values, isOpened: Bool, isCancelled: Bool, discrepancies: [FieldNumber], unordered: [FieldNumber],
        sendersConflicts: [FieldNumber]
    )

    private func shown(of documents: [CentreDocument], _ plan: KindLookup) -> Shown {
        if documents.count == 1,
            let values = documents[0].entry.plainValues(
                opened: documents[0].opened.map(\.writes), isSet: plan.accumulates)
        {
            return (Values(values), true, false, [], [], [])
        }
        let view = law.nation.view(of: documents, as: plan.kind, isSuspect: \.isSuspect)
        let values = Values(view.shownValues)
        return (
            values, view.opening != nil, view.isCancelled, view.discrepancies.map(\.field), view.fieldsOfUnknownOrder,
            view.sendersConflicts
        )
    }

    private typealias KeyToken = (field: FieldNumber, domain: String, token: Token)

    /// Returns the tokens of key fields, under the domains that `CardKind.searchTerms` uses. The tokens of persons are
    /// made elsewhere.
    private func keys(of record: DescribedRecord, _ plan: KindLookup) -> [KeyToken] {
        var tokens: [KeyToken] = []
        for (field, domain) in plan.keys {
            let own = record.values[field]
            let all = record.numbers.isEmpty ? own : own + record.numbers.filter { $0.field == field }
            for value in all {
                guard case .text(let text) = value.value else { continue }
                tokens.append((field, domain, blind.token(domain, text)))
            }
        }
        return tokens
    }

    /// Returns the tokens of number plates, under the domain that `CardKind.searchTerms` uses.
    private func plates(of record: DescribedRecord, _ plan: KindLookup) -> [Token] {
        var tokens: [Token] = []
        for path in plan.plates {
            for value in path.values(in: record.values) {
                guard case .text(let text) = value else { continue }
                tokens.append(blind.token("plate", SearchTerm.compact(text)))
            }
        }
        return tokens
    }
}
