import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase

/// Pages of the national registers. They omit the entries of restricted persons, except for open wanted notices.
extension PersonOperations {
    typealias Entries = (entries: [AccountAnswer], next: ListCursor?)

    func register(_ call: ServiceCall) async throws(NodeError) -> ListPage {
        let filter = try accountFilter(call)
        let page: Entries
        var (total, percent): (UInt64?, UInt64?)
        if call.query["changed"] == "true" {
            (page, percent) = try await changes(filter, call)
        } else {
            let (cursor, hasDetails) = (try call.cursor(numbers: 1, texts: 2), call.query["details"] == "true")
            page = try await accounts(
                filter, after: cursor, limit: call.limit(), hasDetails: hasDetails, caller: call.caller)
            if hasDetails, cursor == nil {
                total =
                    try page.next == nil
                    ? UInt64(page.entries.count) : NodeError.translated(store.accounts.total(filter))
            }
        }
        let blocks = law.current.personal.blocked.filter { block in block.parts.contains { $0.slot > 0 } }
        var answer = AccountListAnswer(
            page.entries.filter { $0.person == nil }, blocks: blocks.map(RestrictionAnswer.init),
            namesBlocks: call.query["blocks"] == "true")
        answer.persons = page.entries.filter { $0.person != nil }
        if call.query["persons"] == "true" { answer.derivedPercent = percent }
        return answer.page(next: page.next?.text, total: total)
    }

    private func accountFilter(_ call: ServiceCall) throws(NodeError) -> AccountFilter {
        var filter = AccountFilter(type: call.query["type"], state: call.query["state"])
        (filter.from, filter.to, filter.isOpen) = (
            try call.day("from"), try call.day("to"), call.query["open"] == "true"
        )
        if let from = filter.from, let to = filter.to, to < from {
            throw NodeError(
                .invalid, "The range of days ends before it begins. Nothing was shown.", remedy: "Swap the two days.",
                field: "to")
        }
        filter.territory = call.query["territory"]
        return filter
    }

    func accounts(
        _ filter: AccountFilter, after cursor: ListCursor? = nil, limit: Int, hasDetails: Bool = false, caller: Caller
    ) async throws(NodeError) -> Entries {
        let position = try await acts.confirmedReadIndex(.cards)
        let percent = try derivedPercent()
        let found = try ListCursor.page(
            after: cursor, limit: limit,
            key: { (row: ListedAccount) in ListCursor([row.key.subject], texts: [row.key.type, row.key.scope]) },
            read: { cursor, limit throws(NodeError) in
                let key = cursor.map { (type: $0.texts[0], scope: $0.texts[1], subject: $0.numbers[0]) }
                return try NodeError.translated(store.accounts.list(filter, after: key, limit: limit))
            }, isVisible: { row throws(NodeError) in row.account.isOpenSearch ? true : try !isRestricted(row.account) })
        let subjects = Set(found.rows.compactMap(\.account.subject)).sorted()
        let terms = "type \(filter.type ?? "any"), state \(filter.state ?? "any")"
        try await acts.journal("account.list", subjects, at: position, terms: terms, caller)
        let day = try NodeError.translated(store.day())
        let cards = OpenedCards()
        let standings = try cards.use { () throws(NodeError) in
            try self.standings.answers(for: found.rows.map(\.account), on: day)
        }
        let entries = try found.rows.map { row throws(NodeError) in
            let read = try SkippedRecords.skipping(row.account.number.text) { () throws(NodeError) in
                try cards.use { () throws(NodeError) in try view(row.account, entry: entry(of: row.account), on: day) }
            }
            // Number and state need no card, so the register keeps the entry of a damaged one.
            var answer =
                read
                ?? AccountAnswer(
                    type: row.account.scope.type, number: row.account.number.text,
                    state: store.accounts.state(of: row.account, on: day), subject: "", basis: [], history: [],
                    isConflict: row.account.isConflict)
            answer.standing = standings[row.account.number]
            answer.derivedPercent = percent
            answer.unreadRecords = try unreadRecords() ?? (read == nil ? 1 : nil)
            if hasDetails { (answer.territory, answer.opened) = (row.territory, row.account.opened.text) }
            return answer
        }
        return (entries, found.next)
    }

    private func isRestricted(_ account: StoredAccount) throws(NodeError) -> Bool {
        try !blocks(of: account.subject.map { [$0] } ?? []).isEmpty
    }

    // MARK: Changes by new rules

    /// Returns the entries that new rules have changed, with their states before, and then the persons. Returns only
    /// the progress while a derivation runs.
    private func changes(
        _ filter: AccountFilter, _ call: ServiceCall
    ) async throws(NodeError) -> (page: Entries, percent: UInt64?) {
        guard filter == AccountFilter(type: filter.type, state: filter.state) else {
            throw NodeError(
                .invalid, "Changed entries can be filtered only by register and state. Nothing was shown.",
                remedy: "Remove the other filters.")
        }
        let position = try await acts.confirmedReadIndex(.cards)
        let percent = try NodeError.translated(store.percentOfChanges())
        let day = try NodeError.translated(store.day())
        func state(_ account: StoredAccount?) -> String { account.map { store.accounts.state(of: $0, on: day) } ?? "" }
        let hasPersons = call.query["persons"] == "true" && filter.type == nil && filter.state == nil
        let found = try ListCursor.page(
            after: call.cursor(texts: 1), limit: call.limit(),
            key: { (row: ChangedRow) in ListCursor(texts: [row.key]) },
            read: { cursor, limit throws(NodeError) in
                percent == nil
                    ? try changedRows(of: filter.type, hasPersons: hasPersons, after: cursor, limit: limit) : []
            },
            isVisible: { row throws(NodeError) in
                guard try blocks(of: row.subjects).isEmpty else { return false }
                guard case .entry(let change) = row, let wanted = filter.state else { return true }
                return [state(change.present), state(change.former)].contains(wanted)
            })
        let terms = "type \(filter.type ?? "any"), changed by new rules"
        let subjects = Set(found.rows.flatMap(\.subjects)).sorted()
        try await acts.journal("account.list", subjects, at: position, terms: terms, call.caller)
        let present = found.rows.compactMap { row -> StoredAccount? in
            if case .entry(let change) = row { change.present } else { nil }
        }
        let standings = try standings.answers(for: present, on: day)
        var entries: [AccountAnswer] = []
        for row in found.rows {
            switch row {
            case .entry(let change):
                guard let shown = change.shown else { continue }
                var answer = try view(shown, entry: nil, on: day)
                (answer.state, answer.formerState) = (state(change.present), state(change.former))
                answer.standing = change.present.flatMap { standings[$0.number] }
                entries.append(answer)
            case .person(let move):
                let name = try NodeError.translated(store.subjects.subject(move.present)).identities.nameAndNumber
                var answer = AccountAnswer(type: "", number: "", state: "", subject: name, basis: [], history: [])
                (answer.person, answer.formerPerson) = (String(move.present.number), String(move.former.number))
                entries.append(answer)
            }
        }
        return ((entries, found.next), percent)
    }

    private func changedRows(
        of type: String?, hasPersons: Bool, after cursor: ListCursor?, limit: Int
    ) throws(NodeError) -> [ChangedRow] {
        let entry = cursor.flatMap { AccountNumber($0.texts[0]) }
        let subject = cursor.flatMap { UInt32($0.texts[0]) }.map { SubjectNumber(UInt64($0)) }
        if let cursor, entry == nil, subject == nil { throw .wrongCursor(cursor.text) }
        var rows: [ChangedRow] = []
        if subject == nil {
            let changes = try NodeError.translated(store.accounts.changes(type: type, after: entry, limit: limit))
            rows = changes.map(ChangedRow.entry)
        }
        guard hasPersons, rows.count < limit else { return rows }
        let moves = try NodeError.translated(store.subjects.moves(after: subject, limit: limit - rows.count))
        return rows + moves.map(ChangedRow.person)
    }
}

/// Row in the list of changes by new rules.
private enum ChangedRow {
    case entry(CentreAccounts.Change)
    case person(CentreSubjects.Move)

    var key: String {
        switch self {
        case .entry(let change): change.shown?.number.text ?? ""
        case .person(let move): String(move.subject.number)
        }
    }

    var subjects: [SubjectNumber] {
        switch self {
        case .entry(let change): change.shown?.subject.map { [$0] } ?? []
        case .person(let move): [move.present]
        }
    }
}

extension CentreAccounts.Change {
    fileprivate var shown: StoredAccount? { present ?? former }
}
