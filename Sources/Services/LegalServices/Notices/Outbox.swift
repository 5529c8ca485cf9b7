import Accounts
import CentreState
import Contract
package import Law
package import NodeBase
import Records
import Replication
import StoreBase
import TerritoryShard

/// Messages of the centre to persons and bodies outside: notices about blocked data, and letters of proceedings.
///
/// They follow from acts and cards, so only `DestroyedAddressees` are stored. The journal says which have left, and how
/// their delivery was proven.
package struct Outbox {
    let cards: any ProceedingStore
    let queries: RecordQueries
    /// Lets one caller after another take messages, so that nobody gets a message twice.
    let access: SerialAccess
    let history: OutboxHistory
    /// Returns the present day. The handlers are made once, and a node runs for months.
    var clock: @Sendable () -> Day = { SystemClock.today }

    package init(
        cards: any ProceedingStore, queries: RecordQueries, access: SerialAccess,
        history: OutboxHistory, clock: @escaping @Sendable () -> Day = { SystemClock.today }
    ) {
        self.cards = cards
        self.queries = queries
        self.access = access
        self.history = history
        self.clock = clock
    }

    var today: Day { clock() }
    var store: CentreStore { queries.store }
    private var acts: CentreActs { queries.acts }

    /// Returns the addressees of the notice about a destruction; nobody if they are not known.
    func addressees(ofDestruction matter: UInt32) throws(NodeError) -> Addressees {
        try DestroyedAddressees(queries: queries).addressees(in: history.addressees(of: matter))
    }

    enum Verb: String, CaseIterable {
        case take, confirm, release

        var action: String { Outbox.action + rawValue }
    }

    /// Beginning of the journal's actions about messages.
    private static let action = "outbox."

    /// Ids of messages by what the journal says about them.
    typealias Noted = [Verb: Set<String>]

    private struct Found {
        var message: OutboxAnswer.Message
        /// Persons whom the message names.
        var subjects: [SubjectNumber]
    }

    package func add(to handlers: inout Handlers) {
        handlers[.listOutbox] = { call throws(NodeError) in .value(try await list(call)) }
        handlers[.openBox] = { call throws(NodeError) in .value(try await SenderBox(outbox: self).open(call)) }
        handlers[.changeOutbox] = { call throws(NodeError) in
            let request: OutboxRequest = try call.request()
            let verb: Verb = try ServiceCall.verb(request.verb)
            var caller = call.caller
            (caller.basis, caller.purpose) = (request.basis, request.purpose)
            let answer = try await access.runAlone { () async throws(NodeError) in
                try await change(verb, request.messages, caller)
            }
            return .value(answer)
        }
    }

    private func list(_ call: ServiceCall) async throws(NodeError) -> ListPage {
        let (limit, start) = (try call.limit(), try call.cursor(texts: 1)?.texts[0])
        _ = try await acts.confirmedReadIndex()
        let noted = try noted()
        let rest = try causes(noted).drop { start != nil && $0.id != start }
        guard start == nil || !rest.isEmpty else { throw .staleCursor }
        var messages = try messages(Array(rest), atMost: limit + 1, noted) { _ in true }.map(\.message)
        let next = messages.count > limit ? ListCursor(texts: [messages.removeLast().id]) : nil
        // The list names nobody.
        for place in messages.indices { messages[place].papers = [] }
        return ListPage(OutboxAnswer(messages: messages).json, next: next?.text)
    }

    private func change(_ verb: Verb, _ requested: [String], _ caller: Caller) async throws(NodeError) -> OutboxAnswer {
        guard verb == .take || caller.basis.isReason else {
            throw NodeError(
                .invalid, "The proof of the delivery, or the decision on the disclosure, is missing. Nothing was done.",
                remedy: "Give `--proof` with `esep outbox confirm`, and `--basis` with `esep outbox release`.",
                field: "basis")
        }
        let (_, term) = try await acts.leaderPosition()
        // Earlier changes count only after this node has applied their journal entries.
        let position = try await acts.confirmedReadIndex()
        let noted = try noted()
        // An interrupted request can have confirmed messages, which are no longer in the outbox.
        let confirmed = verb == .confirm ? noted[.confirm] ?? [] : []
        let ids = requested.filter { !confirmed.contains($0) }
        if ids.isEmpty, !requested.isEmpty {
            var answer = OutboxAnswer(messages: [])
            answer.isRepeat = true
            return answer
        }
        let causes = try causes(noted)
        var known = Set(causes.map(\.id))
        for look in verb == .release ? Self.indexes(Self.look, in: ids) : [] where look > 0 {
            let found = try NodeError.translated(store.outbox.looks(after: look - 1, limit: 1))
            if found == [look] { known.insert(Self.look + String(look)) }
        }
        guard verb == .take || !ids.isEmpty, ids.count <= Limits.outboxMessages, known.isSuperset(of: ids) else {
            throw NodeError(
                .notFound, "The request names no message, or one that is not in the outbox. Nothing was done.",
                remedy: "Give up to \(Limits.outboxMessages) ids as `esep outbox list` prints them.", field: "messages")
        }
        guard verb == .take else {
            let named = try messages(causes, atMost: ids.count, noted) { ids.contains($0) }
            try requireNameless(caller.basis, named, causes.filter { ids.contains($0.id) }.map(\.cause))
            if verb == .confirm { try requireTaken(ids, named, noted) }
            // A confirmed message cannot be confirmed again, so a failure after it would leave the key for ever.
            for case (let id, .matter(let matter)) in causes where verb == .confirm && ids.contains(id) {
                guard !history.addressees(of: matter.number).isEmpty else { continue }
                try await DestroyedAddressees(queries: queries).forget(matter.number, caller)
            }
            try await acts.journal(verb.action, [], at: position, terms: ids.joined(separator: " "), caller)
            return OutboxAnswer(messages: [])
        }
        let found = try messages(causes, atMost: Limits.outboxMessages, noted, withWithheld: false) { id in
            ids.isEmpty ? noted[.take]?.contains(id) != true : ids.contains(id)
        }
        // This entry names the persons, and the next one the messages. One entry with both would lead from a person to
        // records that are destroyed later.
        if !found.isEmpty {
            try await acts.journal(
                Self.action + "read", Set(found.flatMap(\.subjects)).sorted(), at: position, terms: "", caller)
        }
        var terms = found.map(\.message.id)
        if ids.isEmpty { terms += try marks(after: terms, of: causes.map(\.id), noted[.take] ?? []) }
        if !terms.isEmpty {
            try await acts.journal(verb.action, [], at: position, terms: terms.joined(separator: " "), caller)
        }
        try acts.requireLeadership(in: term)
        return OutboxAnswer(messages: found.map(\.message))
    }

    /// Throws if a proof or a decision names a person of the messages. Nothing would delete it after a destruction.
    private func requireNameless(_ basis: String, _ found: [Found], _ causes: [Cause]) throws(NodeError) {
        var persons = try NodeError.translated(store.subjects.identities(of: Set(found.flatMap(\.subjects))))
        for case .matter(let matter) in causes {
            persons += try addressees(ofDestruction: matter.number).all.map { addressee in
                let surname = addressee.prefix { $0 != " " && $0 != "," }
                var person = PartyIdentity(slot: 0, isEntity: false)
                person.name = PartyIdentity.Name(surname: String(surname), name: "", patronymic: "")
                return person
            }
        }
        try AuditLogWords.requireNameless([basis], about: persons)
    }

    /// Throws if somebody still waits for one of these messages. After a mistyped id, nobody would ever send it.
    private func requireTaken(_ ids: [String], _ found: [Found], _ noted: Noted) throws(NodeError) {
        // An officer tells a person without a known address in another way.
        let told = found.map(\.message).filter { $0.reason == "nobody" }.map(\.id)
        guard let id = Set(ids).subtracting(noted[.take] ?? []).subtracting(told).min() else { return }
        throw NodeError(
            .refused, "Nobody has taken \(id) yet, so it was not delivered. Nothing was done.",
            remedy: "Compare the id with `esep outbox list`, or take the message first.", field: "messages")
    }

    private func noted() throws(NodeError) -> Noted { try NodeError.translated(history.noted(in: store)) }

    /// Adds the ids of an audit entry. Returns false if they cannot be decrypted.
    static func note(_ row: CentreAuditLog.Row, in noted: inout Noted) -> Bool {
        guard let verb = Verb(rawValue: String(row.action.dropFirst(action.count))) else { return true }
        let ids = AccessNote.text(AccessNote.terms, in: row.opened).split(separator: " ").map(String.init)
        noted[verb, default: []].formUnion(ids)
        // The first `take` begins with the looks after it.
        if ids.contains(looked + "0") { noted[verb]?.insert(looked + String(row.at.index)) }
        return !ids.isEmpty
    }

    /// Removes superseded marks and confirmed messages from the taken and released ids. Notices of restrictions and
    /// lists of queries stay, because later messages depend on them.
    static func dropSettled(from noted: inout Noted) {
        let confirmed = noted[.confirm] ?? []
        for verb in [Verb.take, .release] {
            var ids = (noted[verb] ?? []).filter {
                !confirmed.contains($0) || $0.hasPrefix(restriction) || $0.hasPrefix(QuestionLists.mark)
            }
            for mark in [looked, corrected] {
                ids.subtract(indexes(mark, in: ids).sorted().dropLast().map { mark + String($0) })
            }
            noted[verb] = ids
        }
    }

    // MARK: Messages

    /// Subject of a message.
    private enum Cause {
        case matter(PersonalRegister.Matter)
        /// Anchor of a card that takes part in a proceeding.
        case card(Int64)
        /// Number of a correction, as `CentreOutbox` counts them.
        case correction(UInt64)
        /// Index of a look in the centre's log.
        case look(EntryIndex)
        case questions(QuestionLists.List)
        /// Bodies that have asked about the persons of a matter.
        case askers(PersonalRegister.Matter)
        /// Card that lets a body ask until a near day.
        case ending(CentreProceedings.Ending)
    }

    /// Beginnings of the ids of looks, and of the note up to which look a `take` has come.
    private static let (look, looked) = ("look-", "looked-")
    /// The same for corrections.
    private static let (correction, corrected) = ("change-", "changed-")
    private static let restriction = "matter-"

    private static func indexes(_ beginning: String, in ids: some Sequence<String>) -> [EntryIndex] {
        ids.compactMap { $0.hasPrefix(beginning) ? EntryIndex($0.dropFirst(beginning.count)) : nil }
    }

    /// Returns the notes up to which correction and which look a `take` has come; nothing if they are known. The first
    /// `take` notes only where it stands.
    private func marks(
        after given: [String], of all: [String], _ taken: Set<String>
    ) throws(NodeError) -> [String] {
        // Looks come last, and corrections before them. So a full answer has examined those up to its last one, and any
        // other answer all.
        let examined = given.count < Limits.outboxMessages ? all : given
        func mark(_ noted: String, _ message: String, first: UInt64) -> [String] {
            guard let last = Self.indexes(noted, in: taken).max() else { return [noted + String(first)] }
            let newest = Self.indexes(message, in: examined).max() ?? 0
            return newest > last ? [noted + String(newest)] : []
        }
        let number = try NodeError.translated(store.outbox.lastNumber())
        return mark(Self.corrected, Self.correction, first: number) + mark(Self.looked, Self.look, first: 0)
    }

    /// Returns the corrections whose notices have left, and the amendments that no `take` has examined.
    private func corrections(_ taken: Set<String>) throws(NodeError) -> [UInt64] {
        var numbers = Set(Self.indexes(Self.correction, in: taken))
        if let last = Self.indexes(Self.corrected, in: taken).max() {
            numbers.formUnion(try NodeError.translated(store.outbox.amendments(after: last)))
        }
        return numbers.sorted()
    }

    /// Returns the looks whose notices have left or were released, and those that no `take` has examined.
    private func looks(_ noted: Noted) throws(NodeError) -> [EntryIndex] {
        let taken = noted[.take] ?? []
        var looks = Set(Self.indexes(Self.look, in: taken.union(noted[.release] ?? [])))
        if let last = Self.indexes(Self.looked, in: taken).max() {
            looks.formUnion(try NodeError.translated(store.outbox.looks(after: last)))
        }
        return looks.sorted()
    }

    private static func id(_ matter: PersonalRegister.Matter, _ state: PersonalRegister.State) -> String {
        "\(restriction)\(matter.number)-\(state.rawValue)"
    }

    /// Returns what can have a message that nobody has confirmed, the oldest first.
    private func causes(_ noted: Noted) throws(NodeError) -> [(id: String, cause: Cause)] {
        let law = queries.law.current
        let first = try NodeError.translated(store.outbox.firstDay())
        let taken = noted[.take] ?? []
        let matters = law.personal.list.filter { matter in
            // Nobody knows the addressee any more, but the notice of the block has announced the destruction.
            let isAnnounced =
                matter.state == .destroyed && history.addressees(of: matter.number).isEmpty
                && taken.contains(Self.id(matter, .blocked)) && !taken.contains(Self.id(matter, .destroyed))
            return matter.day >= first && !isAnnounced
        }
        let kinds = law.catalogue.all(\.proceedings, by: \.code, on: today).filter(\.usesOutbox)
            .flatMap { proceeding in proceeding.letters.map(\.kind) }
        var causes: [(id: String, cause: Cause)] = matters.map { (Self.id($0, $0.state), .matter($0)) }
        for kind in Set(kinds).sorted() {
            let cards = try NodeError.translated(
                history.cards(of: kind, since: first, confirmed: noted[.confirm] ?? [], in: store))
            causes += cards.map { ($0.id, .card($0.anchor)) }
        }
        let recalls = matters.filter { $0.state == .blocked || $0.state == .unblocked }
        causes += recalls.map { ("recall-\($0.number)-\($0.state.rawValue)", .askers($0)) }
        causes += try questions.lists(after: taken, since: first).map { ($0.id, .questions($0)) }
        causes += try endings().map {
            (Self.ending + ConfirmedNumber($0.number).text.replacing("/", with: "-"), .ending($0))
        }
        causes += try corrections(taken).map { (Self.correction + String($0), .correction($0)) }
        causes += try looks(noted).map { (Self.look + String($0), .look($0)) }
        return causes.filter { noted[.confirm]?.contains($0.id) != true }
    }

    /// Returns the messages that these causes have now.
    private func messages(
        _ causes: [(id: String, cause: Cause)], atMost limit: Int, _ noted: Noted, withWithheld: Bool = true,
        where isWanted: (String) -> Bool
    ) throws(NodeError) -> [Found] {
        var messages: [Found] = []
        for (id, cause) in causes where messages.count < limit && isWanted(id) {
            let found: Draft?
            switch cause {
            case .matter(let matter):
                // A decision to disclose the block also covers what became of it.
                let ids = [id, Self.id(matter, .blocked)]
                found = try notice(of: matter, isReleased: noted[.release]?.isDisjoint(with: ids) == false)
            case .card(let anchor): found = try letter(about: anchor)
            case .correction(let number): found = try notice(ofCorrection: number)
            case .look(let index):
                found = try notice(ofLook: index, isReleased: noted[.release]?.contains(id) == true)
            case .questions(let list): found = try notice(of: list)
            case .askers(let matter): found = try notice(toAskersOf: matter)
            case .ending(let card): found = try notice(ofEnding: card)
            }
            guard let draft = found, !draft.papers.isEmpty || withWithheld else { continue }
            let until =
                draft.until ?? queries.law.catalogue.edition(on: draft.day).terms.adding(workingDays: 1, to: draft.day)
            var message = OutboxAnswer.Message(
                id: id, kind: draft.kind, day: draft.day.text, until: until.text, state: "due", isLate: until < today,
                papers: draft.papers)
            if draft.papers.isEmpty {
                message.reason = "nobody"
            } else if draft.isSecret {
                message.reason = "investigation"
            }
            if noted[.take]?.contains(id) == true {
                (message.state, message.reason) = ("taken", nil)
            } else if message.reason != nil {
                guard withWithheld else { continue }
                (message.state, message.isLate) = ("withheld", false)
            }
            messages.append(Found(message: message, subjects: draft.subjects))
        }
        return messages
    }
}
