import Records
import Roles
import Storage
import Vault

/// Index as one transaction sees it. New documents and terms stay here until the commit, and every lookup includes
/// them.
struct CentreIndexing {
    private let index: NodeIndex
    private(set) var documents: [NodeIndex.Document] = []
    /// Terms that the transaction has added. A card has some forty, and most of them are never looked up.
    private var staged = StagedRows(.terms)
    /// Terms that the index must delete after the commit (`FingerprintErasure`).
    var deleted: [NodeIndex.Term] = []
    var upTo: [AuthorNumber: EntryIndex] = [:]
    /// True if the index must write its rows in memory after the commit (`DerivedSteps`).
    var endsLot = false
    /// Documents by id, as far as they were looked up or added. Nil for an id that no document has.
    private var knownByID: [RecordID: KnownDocument?] = [:]
    /// Terms that were looked up in the index.
    private var used: [Token: UsedTerm] = [:]
    /// Values that the index has. Most terms are new to it.
    private var valuesBefore: [Token: [UInt64]] = [:]

    private struct UsedTerm {
        var isLookedUp = false
        var isInIndex = false

        /// Returns false if the term was looked up before.
        mutating func beginLookup() -> Bool {
            defer { isLookedUp = true }
            return !isLookedUp
        }
    }

    init(_ index: NodeIndex) {
        self.index = index
    }

    var upToAddresses: [LogAddress] {
        upTo.sorted { $0.key < $1.key }.map { LogAddress(author: $0.key, index: $0.value) }
    }

    /// Records that the index has all keys of the subjects up to this number.
    mutating func cover(subjects last: EntryIndex) {
        upTo[.subjects] = last
        upTo[.repeatedSounds] = last
    }

    // MARK: Lookups in advance

    /// Looks up at once everything that the entries of a batch need.
    mutating func prefetch(_ entries: [PreparedEntry]) throws {
        var identities: [RecordID] = []
        var tokens: [Token] = []
        var subjects: [StatedSubject] = []
        for entry in entries {
            guard case .document(let document) = entry.body else { continue }
            ask(document.identity, &identities)
            if document.entry.record != document.identity { ask(document.entry.record, &identities) }
            // A constant for `alone` would copy the whole record.
            for token in document.alone?.awaiting ?? [] { ask(token, &tokens) }
            for token in document.alone?.referring ?? [] { ask(token, &tokens) }
            for name in document.alone?.named ?? [] { ask(RecordID(name: name), &identities) }
            for term in document.alone?.asking.terms ?? [] { ask(term.token, &tokens) }
            for record in document.alone?.asking.records ?? [] { ask(record, &identities) }
            for party in document.alone?.parties ?? [] {
                if let stated = party.stated {
                    ask(stated.core, &tokens)
                    subjects.append(stated)
                }
            }
        }
        try lookUp(tokens)
        try lookUpTies(of: subjects)
        if identities.isEmpty { return }
        for (identity, document) in try index.known(identities) { knownByID[identity] = document }
    }

    /// Looks up the ties of new subjects, which alone are compared with others. Most cards state what others have
    /// stated, and each tie of a known subject would lead to a block of the index.
    private mutating func lookUpTies(of subjects: [StatedSubject]) throws {
        var tokens: [Token] = []
        for stated in subjects {
            if used[stated.core]?.isInIndex ?? false || added(stated.core) != nil { continue }
            // The first key is the core.
            for token in stated.keys[1..<stated.tieCount] { ask(token, &tokens) }
        }
        try lookUp(tokens)
    }

    /// Adds an id to `asked` unless it was looked up before.
    private mutating func ask(_ identity: RecordID, _ asked: inout [RecordID]) {
        if knownByID[identity] != nil { return }
        knownByID.updateValue(nil, forKey: identity)
        asked.append(identity)
    }

    private mutating func ask(_ token: Token, _ asked: inout [Token]) {
        if used[token, default: UsedTerm()].beginLookup() { asked.append(token) }
    }

    private mutating func lookUp(_ tokens: [Token]) throws {
        if tokens.isEmpty { return }
        let found = try index.values(of: tokens)
        for (token, values) in zip(tokens, found) where !values.isEmpty {
            used[token, default: UsedTerm()].isInIndex = true
            valuesBefore[token] = values
        }
    }

    // MARK: Documents and terms

    mutating func known(_ identity: RecordID) throws -> KnownDocument? {
        if let known = knownByID[identity] { return known }
        let found = try index.known([identity])[identity]
        knownByID.updateValue(found, forKey: identity)
        return found
    }

    mutating func learn(_ document: IndexedDocument) { learn(document.rows) }

    mutating func learn(_ rows: [NodeIndex.Document]) {
        for row in rows { knownByID[row.identity] = row.known }
        documents += rows
    }

    /// Returns the least numbers that a term leads to, in ascending order. The result does not depend on which entries
    /// are applied in one transaction.
    mutating func values(of token: Token) throws -> [UInt64] {
        var term = used[token] ?? UsedTerm()
        if term.beginLookup() {
            used[token] = term
            try lookUp([token])
            term.isInIndex = valuesBefore[token] != nil
        }
        var all = term.isInIndex ? valuesBefore[token] ?? [] : []
        let countBefore = all.count
        staged.visit(IndexKey(token)) { row in
            all.append(row[2])
            return true
        }
        if all.count > countBefore { all.keepLeast(IndexLimits.values) }
        return all
    }

    mutating func learn(_ token: Token, leadsTo value: UInt64) {
        // Two keys of a card can be equal. Other terms that are added again do no harm.
        if added(token) != value { staged.insert([token.high, token.low, value]) }
    }

    /// Adds those terms of a record that the index lacks.
    mutating func learnNew(_ tokens: [Token], leadTo value: UInt64) throws {
        var asked: [Token] = []
        for token in tokens { ask(token, &asked) }
        try lookUp(asked)
        for token in tokens where valuesBefore[token]?.contains(value) != true { learn(token, leadsTo: value) }
    }

    /// Returns the last value that the transaction has added for a term; nil if there is none.
    private func added(_ token: Token) -> UInt64? {
        var value: UInt64?
        staged.visit(IndexKey(token)) { row in
            value = row[2]
            return false
        }
        return value
    }

    /// Terms that the transaction has added.
    var terms: [NodeIndex.Term] {
        let words = staged.rows.words
        return stride(from: 0, to: words.count, by: staged.rows.width).map { start in
            NodeIndex.Term(token: Token(high: words[start], low: words[start + 1]), value: words[start + 2])
        }
    }
}
