import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Storage
import StoreBase

/// Destruction of data whose storage term has ended. Nothing is destroyed without an act of two officers.
struct ExpiredRecords {
    let store: CentreStore
    let acts: CentreActs
    let scope: PersonalScope
    let matters: RestrictionOrders

    private var register: PersonalRegister { scope.law.current.personal }

    /// Records on one page. Each is read with the other records of its case.
    private static let pageMost = 500

    func expired(_ call: ServiceCall) async throws(NodeError) -> PersonalExpiredAnswer {
        let limit = min(try call.limit(), Self.pageMost)
        let after = try call.after()
        let position = try await acts.confirmedReadIndex()
        let expired = store.expiredData(on: SystemClock.today)
        let page = try NodeError.translating { () throws(StorageError) in
            try expired.page(after: after, limit: limit)
        }
        let subjects = Set(page.lines.flatMap(\.subjects)).sorted()
        try await acts.journal("personal.expired", subjects, at: position, terms: "", call.caller)
        return PersonalExpiredAnswer(
            records: page.lines.map(PersonalExpiredAnswer.Record.init), terms: UInt64(expired.termCount),
            next: page.next.map { String($0) })
    }

    /// Blocks and destroys the data of all persons in expired records. The request names the records, so the second
    /// officer agrees to exactly these.
    func destroyExpired(
        _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        guard Self.namesOnlyRecords(request) else {
            throw NodeError(
                .invalid,
                "A destruction by term names 1 to \(Limits.expiredRecords) records and nothing else. "
                    + "Nothing was changed.",
                remedy: "Give numbers as `esep personal expired` prints them.", field: "records")
        }
        var lines = try scope.lines(about: nil, in: request.records)
        try requireExpired(lines)
        var request = request
        request.ground = CentreExpiredData.ground
        for matter in try interruptedMatters(within: lines) {
            var destruction = request
            destruction.matter = UInt64(matter.number)
            let answer = try await matters.go(on: .destroy, destruction, caller)
            let (parts, register) = (Set(matter.parts), register)
            lines.removeAll { $0.parts.allSatisfy { parts.contains($0) || register.isDestroyed($0) } }
            if lines.isEmpty { return answer }
            request.records = lines.map { ConfirmedNumber($0.confirmed).text }
        }
        var blocked = try await matters.begin(.block, request, caller)
        guard !request.isDryRun else {
            (blocked.state, blocked.due) = (PersonalRegister.State.destroyed.rawValue, nil)
            return blocked
        }
        request.matter = blocked.matter
        do throws(NodeError) {
            return try await matters.go(on: .destroy, request, caller)
        } catch {
            throw .onlyBlocked(blocked.matter, error)
        }
    }

    /// Returns the blocks that interrupted destructions have left, if they concern only these records.
    private func interruptedMatters(
        within lines: [CentrePersonalData.Line]
    ) throws(NodeError) -> [PersonalRegister.Matter] {
        let (named, records) = (Set(lines.map(\.anchor)), Set(lines.map(\.record)))
        var found: [PersonalRegister.Matter] = []
        for matter in register.blocked where matter.ground == CentreExpiredData.ground {
            guard !records.isDisjoint(with: matter.parts.map(\.record)) else { continue }
            if named.isSuperset(of: try scope.lines(of: matter).map(\.anchor)) { found.append(matter) }
        }
        return found
    }

    /// Returns the last matter of the request's order, if that order has destroyed the data of all named records.
    func repeatedDestruction(_ request: PersonalChangeRequest) throws(NodeError) -> PersonalMatterAnswer? {
        guard request.verb == "destroy", Self.namesOnlyRecords(request) else { return nil }
        let register = register
        var numbers: [UInt32] = []
        for line in try scope.lines(about: nil, in: request.records) {
            let matter = register.matters(of: line.record).last { matter in
                matter.state == .destroyed && matter.ground == CentreExpiredData.ground
                    && matter.act.number == request.act.number && !Set(line.parts).isDisjoint(with: matter.parts)
            }
            guard let matter, line.parts.allSatisfy(register.isDestroyed) else { return nil }
            numbers.append(matter.number)
        }
        guard let last = numbers.max() else { return nil }
        return try matters.answers.status(of: UInt64(last))
    }

    private static func namesOnlyRecords(_ request: PersonalChangeRequest) -> Bool {
        request.matter == nil && request.iin == nil && request.bin == nil
            && (1...Limits.expiredRecords).contains(request.records.count)
    }

    /// Throws if a record has not expired, or if something bars the destruction of its data.
    private func requireExpired(_ lines: [CentrePersonalData.Line]) throws(NodeError) {
        let expired = try NodeError.translating { () throws(StorageError) in
            try store.expiredData(on: SystemClock.today).lines(of: lines.map(\.anchor))
        }
        let named = Set(lines.map(\.confirmed))
        for line in lines {
            let number = ConfirmedNumber(line.confirmed).text
            guard let found = expired[line.anchor] else {
                throw NodeError(
                    .refused,
                    "The storage term of \(number) has not ended, or its data are destroyed already. "
                        + "Nothing was changed.", remedy: NodeError.seeExpired, field: "records")
            }
            guard found.bar == nil else {
                throw NodeError(
                    .refused, "The data of \(number) must stay for another reason. Nothing was changed.",
                    remedy: NodeError.seeExpired, field: "records")
            }
            if let other = found.together.first(where: { !named.contains($0) }) {
                throw NodeError(
                    .refused,
                    "\(ConfirmedNumber(other).text) belongs to the case of \(number), and is not named. "
                        + "Nothing was changed.", remedy: NodeError.seeExpired, field: "records")
            }
        }
    }
}

extension NodeError {
    fileprivate static let seeExpired: Sentence =
        "See `esep personal expired`, and repeat the command with the records that are ready."

    /// The data of expired records were blocked, but the act that destroys them failed.
    fileprivate static func onlyBlocked(_ matter: UInt64, _ error: NodeError) -> NodeError {
        var error = error
        error.sentence = "The data are blocked as restriction case \(matter), and not destroyed: \(error.sentence)"
        error.remedy = "\(error.remedy) Then run `esep personal destroy \(matter)`."
        error.isDefinite = false
        return error
    }
}

extension PersonalExpiredAnswer.Record {
    fileprivate init(_ line: CentreExpiredData.Line) {
        self.init(
            number: ConfirmedNumber(line.number).text, kind: line.kind, expired: line.end.text, state: Self.ready,
            together: line.together.map { ConfirmedNumber($0).text })
        switch line.bar {
        case nil: break
        case .blocked(let matter): (state, self.matter) = ("blocked", UInt64(matter))
        case .held(let matter): (state, self.matter) = ("held", UInt64(matter))
        case .disputed(let claim): (state, other) = ("claim", ConfirmedNumber(claim).text)
        case .searched: state = "search"
        case .kept(let other): (state, self.other) = ("case", ConfirmedNumber(other).text)
        case .tooMany: state = "large-case"
        }
    }
}
