import Admin
package import CentreState
import Contract
package import Law
package import NodeBase
import Records
package import Replication
import Reports
package import StoreBase
import TerritoryShard

/// Electronic collections for state bodies: who must get how many copies, what has left, and the receipts.
///
/// The edition names due days and recipients. Where it leaves recipients open, an act names them. Only the journal has
/// these acts and says what has left, as for the `Outbox`.
package struct CollectionDelivery {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    /// Lets one officer after another note what left, so that nobody gets a file twice.
    let access: SerialAccess
    /// Returns the present day. The handlers are made once, and a node runs for months.
    var clock: @Sendable () -> Day = { SystemClock.today }

    package init(
        store: CentreStore, law: LawInForce, acts: CentreActs, access: SerialAccess,
        clock: @escaping @Sendable () -> Day = { SystemClock.today }
    ) {
        self.store = store
        self.law = law
        self.acts = acts
        self.access = access
        self.clock = clock
    }

    private var today: Day { clock() }

    private enum Verb: String, CaseIterable {
        case take, confirm, assign

        var action: String { CentreOutbox.collection + rawValue }
    }

    private typealias State = CollectionsAnswer.State

    /// Journal's knowledge of the copies for one recipient.
    private struct Noted {
        /// Days on which the first and the last file left.
        var first: Day
        var last: Day
        var digest: String
        var receipt: String?
    }

    /// Recipients whom an act names for copies of a collection.
    private struct Assignment {
        var collection: String
        /// Last day of the first period for which the act holds.
        var from: Day
        var recipients: Set<String>

        /// - Parameter terms: text in the journal: the collection, the first period and the recipients.
        init?(terms: String) {
            let words = terms.split(separator: " ").map(String.init)
            guard words.count > 2, let period = ReportPeriod(words[1]) else { return nil }
            collection = words[0]
            from = period.lastDay
            recipients = Set(words.dropFirst(2))
        }
    }

    /// Journal's knowledge of all collections.
    private struct Known {
        /// By the id of the copies.
        var copies: [String: Noted] = [:]
        /// The oldest first.
        var assignments: [Assignment] = []
    }

    /// Days after which a collection is no longer listed by default.
    private static let days = 190
    /// A due day is at most two months after the end of its period.
    private static let mostDueDays = 62
    /// Longest span of one answer. The first edition also applies to all years before it.
    private static let mostDays: Int32 = 3_660
    /// Stands before the digest of a file in the journal.
    private static let mark = "sha256:"

    package func add(to handlers: inout Handlers) {
        handlers[.listCollections] = { call throws(NodeError) in
            let from = try call.day("from") ?? today.adding(days: -Self.days)
            _ = try await acts.confirmedReadIndex()
            return .value(CollectionsAnswer(copies: try copies(from: from, try known())))
        }
        handlers[.changeCollections] = { call throws(NodeError) in
            let request: CollectionRequest = try call.request()
            if request.verb == Verb.take.rawValue { _ = try await DerivationGuard(store) }
            let copies = try await access.runAlone { () async throws(NodeError) in
                try await change(request, call.caller)
            }
            return .value(CollectionsAnswer(copies: copies))
        }
    }

    private func change(
        _ request: CollectionRequest, _ caller: Caller
    ) async throws(NodeError) -> [CollectionsAnswer.Copy] {
        let verb: Verb = try ServiceCall.verb(request.verb)
        let isDigest = request.proof.utf8.count == 64 && request.proof.allSatisfy(\.isHexDigit)
        guard verb == .take ? isDigest : request.proof.isReason else {
            throw NodeError(
                .invalid, "The proof is missing, or is no SHA-256 of a file. Nothing was done.",
                remedy: "Give the SHA-256 of the file for `take`, the receipt for `confirm`, and the act for `assign`.",
                field: "proof")
        }
        guard verb != .assign else { return try await assign(request, caller) }
        // Earlier changes count only after this node has applied their journal entries.
        let position = try await acts.confirmedReadIndex()
        let listed = try copies(from: ReportPeriod(request.period)?.lastDay ?? today, try known()).filter {
            $0.collection == request.collection && $0.period == request.period && $0.state != State.unclear.rawValue
        }
        let chosen = listed.filter {
            request.recipients.isEmpty
                ? $0.state == State.due.rawValue : request.recipients.contains($0.recipients[0])
        }
        guard !chosen.isEmpty, chosen.count >= Set(request.recipients).count,
            verb == .take || chosen.allSatisfy({ $0.taken != nil })
        else {
            throw NodeError(
                .notFound,
                "No such copy of \(request.collection) for \(request.period) waits for this. Nothing was done.",
                remedy: "`esep collection list` shows which copies wait, and for whom.", field: "recipients")
        }
        var caller = caller
        caller.basis = (verb == .take ? Self.mark : "") + request.proof
        caller.purpose = "collection"
        let ids = chosen.map { Self.id($0.collection, $0.period, $0.recipients[0]) }
        try await acts.journal(verb.action, [], at: position, terms: ids.joined(separator: " "), caller)
        return chosen.map { copy in
            var copy = copy
            if verb == .take {
                (copy.state, copy.taken, copy.receipt) = (State.taken.rawValue, today.text, nil)
                copy.digest = request.proof
            } else {
                (copy.state, copy.receipt) = (State.received.rawValue, request.proof)
            }
            return copy
        }
    }

    /// Notes the recipients whom an act names where the edition leaves them open.
    private func assign(
        _ request: CollectionRequest, _ caller: Caller
    ) async throws(NodeError) -> [CollectionsAnswer.Copy] {
        let position = try await acts.confirmedReadIndex()
        guard let first = ReportPeriod(request.period),
            // An act can come before its first period ends.
            let row = ReportSchedule.collections(
                of: law.catalogue, due: first.lastDay...first.lastDay.adding(days: Self.mostDueDays)
            ).first(where: { $0.collection.key == request.collection && $0.period == first })
        else {
            throw NodeError(
                .notFound, "There is no collection \(request.collection) for \(request.period). Nothing was done.",
                remedy: "See `esep collection list`.", field: "collection")
        }
        let recipients = Set(request.recipients)
        let terms = ([request.collection, request.period] + recipients.sorted()).joined(separator: " ")
        let groups = row.collection.unclear.filter { !recipients.isDisjoint(with: $0.among) }
        guard let assignment = Assignment(terms: terms), recipients.isSubset(of: groups.flatMap(\.among)),
            groups.allSatisfy({ $0.isSettled(by: recipients) })
        else {
            throw NodeError(
                .refused, "The act must name one recipient of the group for each copy. Nothing was done.",
                remedy: "`esep collection list` shows which copies wait, and for whom.", field: "recipients")
        }
        var known = try known()
        known.assignments.append(assignment)
        let assigned = copies(of: row, known).filter { recipients.contains($0.recipients[0]) }
        var caller = caller
        caller.basis = request.proof
        caller.purpose = "collection"
        try await acts.journal(Verb.assign.action, [], at: position, terms: terms, caller)
        return assigned
    }

    private static func id(_ collection: String, _ period: String, _ recipient: String) -> String {
        "\(collection)-\(period)-\(recipient)"
    }

    private func known() throws(NodeError) -> Known {
        var known = Known()
        for row in try NodeError.translated(store.outbox.collections()) {
            let day = Day(milliseconds: row.stamp.milliseconds)
            let proof = AccessNote.text(AccessNote.basis, in: row.opened)
            let terms = AccessNote.text(AccessNote.terms, in: row.opened)
            guard row.action != Verb.assign.action else {
                if let assignment = Assignment(terms: terms) { known.assignments.append(assignment) }
                continue
            }
            for id in terms.split(separator: " ").map(String.init) {
                if row.action == Verb.take.action {
                    let digest = String(proof.dropFirst(Self.mark.count))
                    known.copies[id] = Noted(first: known.copies[id]?.first ?? day, last: day, digest: digest)
                } else {
                    known.copies[id]?.receipt = proof
                }
            }
        }
        return known
    }

    // MARK: Copies

    /// Returns the copies of all collections with a due day from this day on whose period has ended.
    private func copies(from day: Day, _ known: Known) throws(NodeError) -> [CollectionsAnswer.Copy] {
        let last = today.adding(days: Self.mostDueDays)
        guard day <= last else { return [] }
        guard last.number - day.number <= Self.mostDays else {
            throw NodeError(
                .invalid, "\(day.text) to \(last.text) is not a span of at most ten years.",
                remedy: "Give a later first day.", field: "from")
        }
        if let defect = law.catalogue.edition(on: today).collections.defect {
            throw NodeError(.damaged, "The collections of the edition cannot be read: \(defect.sentence).")
        }
        return ReportSchedule.collections(of: law.catalogue, due: day...last).filter { $0.period.lastDay < today }
            .flatMap { copies(of: $0, known) }
    }

    private func copies(of row: DueCollection, _ known: Known) -> [CollectionsAnswer.Copy] {
        let (collection, period) = (row.collection, row.period.text)
        func copy(_ recipients: [String], _ number: Int, _ state: State) -> CollectionsAnswer.Copy {
            CollectionsAnswer.Copy(
                collection: collection.key, period: period, recipients: recipients, number: UInt64(max(0, number)),
                due: row.due.text, state: state.rawValue)
        }
        var (numbers, unclear) = (collection.copies, [ElectronicCollection.Unclear]())
        for group in collection.unclear {
            let act = known.assignments.last {
                $0.collection == collection.key && $0.from <= row.period.lastDay && group.isSettled(by: $0.recipients)
            }
            guard let act else {
                unclear.append(group)
                continue
            }
            for recipient in act.recipients.intersection(group.among) { numbers[recipient, default: 0] += 1 }
        }
        var copies: [CollectionsAnswer.Copy] = []
        for recipient in law.catalogue.edition(on: row.period.lastDay).collections.recipients.map(\.code) {
            guard let number = numbers[recipient] else { continue }
            let left = known.copies[Self.id(collection.key, period, recipient)]
            var one = copy([recipient], number, left == nil ? .due : left?.receipt == nil ? .taken : .received)
            one.isLate = row.due < left?.first ?? today
            (one.taken, one.digest, one.receipt) = (left?.last.text, left?.digest, left?.receipt)
            copies.append(one)
        }
        return copies + unclear.map { copy($0.among, $0.copies, .unclear) }
    }

    // MARK: Warnings

    /// Collections for which a recipient waits, from five days before the due day on. A nation that has never handed a
    /// collection over has none.
    package func waiting() throws(NodeError) -> [(collection: String, period: String, due: String)] {
        let known = try known()
        guard let begin = known.copies.values.map(\.first).min() else { return [] }
        let copies = try copies(from: max(begin, today.adding(days: -Self.days)), known)
        let near = today.adding(days: 5).text
        let waiting = copies.filter { $0.state == State.due.rawValue && $0.due <= near }
        let due = Set(waiting.map { [$0.collection, $0.period, $0.due] })
        return due.sorted { $0.lexicographicallyPrecedes($1) }.map { ($0[0], $0[1], $0[2]) }
    }

    func warnings() throws(NodeError) -> [ExpiryWarning] {
        try waiting().map { row in
            ExpiryWarning(
                kind: .collection,
                sentence: """
                    The last day of the collection \(row.collection) for \(row.period) is \(row.due): \
                    `esep collection take` makes it and lists who waits.
                    """)
        }
    }
}

extension ElectronicCollection.Unclear {
    /// True if these recipients include one of the group for each copy.
    fileprivate func isSettled(by recipients: Set<String>) -> Bool { recipients.intersection(among).count == copies }
}
