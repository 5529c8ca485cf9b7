import CentreState
import Law
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard

/// Acts of officers and faults of one territory after the system has healed, in seeds from `withLastActs` on. Then the
/// system must heal again. In earlier seeds, these sequences need many coincidences.
///
/// 1. A person's data are destroyed, and the machine that registered them is put back to its state before. Without a
///    line, it seals other blocks with the key numbers of the destroyed ones. These blocks will be set aside, and need
///    their keys until they are moved. In a real node this is rare, because a start skips a random count of numbers.
/// 2. A correction makes the suspect of a case a minor, and the suspect's data are destroyed. One territory with a new
///    seat has no line meanwhile.
extension SystemWorld {
    /// The first seed with these events. Earlier seeds keep the events that they had.
    package static let withLastActs: UInt64 = 6_000_000_000

    var hasLastActs: Bool { has(.lastActs) }

    struct LastActs {
        enum Step { case copy, destroyNew, settle, correct, destroyMinor, wait }

        var step = Step.copy
        /// Virtual time at which the next step begins, whatever this one has reached.
        var until: UInt64
        /// Machine that was copied, with the end of its log and its last key number at that time.
        var copied: (host: TerritoryHost, last: LogAddress, leaf: UInt64)?
        /// Record that the present step is about.
        var record: RecordID?
    }

    private static let stepLimit: UInt64 = 20_000_000

    /// Returns false if the run ends here.
    func beginLastActs() -> Bool {
        guard hasLastActs, lastActs == nil else { return false }
        say("the last acts begin")
        isHealing = false
        lastActs = LastActs(until: agenda.now + Self.stepLimit)
        agenda.add(.lastAct, after: 0)
        return true
    }

    func continueLastActs() throws {
        guard var acts = lastActs else { return }
        if try isDone(&acts) || agenda.now > acts.until {
            guard let next = acts.step.next else { return try heal() }
            (acts.step, acts.until) = (next, agenda.now + (next == .wait ? 6_000_000 : Self.stepLimit))
        }
        lastActs = acts
        agenda.add(.lastAct, after: 50_000)
    }

    /// Continues the present step. Returns true if the next one can begin.
    private func isDone(_ acts: inout LastActs) throws -> Bool {
        switch acts.step {
        case .copy: return try copyMachine(&acts)
        case .destroyNew:
            guard let copied = acts.copied else { return true }
            let later = (archive.logs[copied.last.author.number] ?? []).dropFirst(Int(copied.last.index))
            acts.record = try acts.record ?? later.compactMap(\.opened).first(where: isFree)
            guard let record = acts.record, try destroyPerson(of: record) else { return false }
            acts.record = nil
            try putBack(copied)
            return true
        case .settle: return try acts.copied.map { try hasSettled($0.host, after: $0.last.author) } ?? true
        case .correct:
            acts.record = try suspect()
            return try acts.record.map(makeMinor) ?? true
        case .destroyMinor:
            guard let record = acts.record else { return true }
            // The correction comes first.
            guard let documents = try leader?.store?.records.find(record)?.documents, documents.count > 1,
                try destroyPerson(of: record)
            else { return false }
            isolateNewSeats(with: record)
            return true
        case .wait: return false
        }
    }

    // MARK: - A machine that is put back

    /// Copies a machine whose clerks have more documents.
    private func copyMachine(_ acts: inout LastActs) throws -> Bool {
        let hosts = active.filter { $0.isUp && $0.submittedCount + 8 <= papers(of: $0).count }
        guard !hosts.isEmpty else { return true }
        let host = personalDice.pick(hosts)
        try backUp(host)
        acts.copied = (host, LogAddress(author: host.seat.author, index: host.last), host.leaves.mark)
        submitMore(host)
        return true
    }

    private func submitMore(_ host: TerritoryHost) {
        host.extraDocuments = host.submittedCount - mix.documents + 4
        agenda.add(.work(host), after: 10_000)
        agenda.add(.work(host), after: 300_000)
    }

    private func putBack(_ copied: (host: TerritoryHost, last: LogAddress, leaf: UInt64)) throws {
        try putBack(copied.host, .machine)
        copied.host.leaves.mark = copied.leaf
        copied.host.extraDocuments += 4
        for centre in centres { cutOff(copied.host, from: centre, for: 4_000_000) }
        for second in 2...3 { agenda.add(.work(copied.host), after: second * 1_000_000) }
    }

    /// Returns true if the node has a new seat and waits for nothing. A round through the destroyed data can begin at
    /// any time before.
    private func hasSettled(_ host: TerritoryHost, after author: AuthorNumber) throws -> Bool {
        guard let state = host.role?.state else { return false }
        let destroyed = host.law.current.personal.destructions
        if host.erasure.isSettled, !destroyed.isEmpty { _ = try host.erase(destroyed, planted: nodeBug) }
        return host.seat.author != author && host.seat == host.identity.seat && state.aside == 0
            && state.hasAllFormerLogs && !state.awaitsDownlink && !state.mustRebuildIndex
            && host.role?.status().isConnected == true
    }

    // MARK: - Officers

    /// Returns the suspect's card in a case that was decided and never corrected.
    private func suspect() throws -> RecordID? {
        guard let store = leader?.store else { return nil }
        let cases = active.sorted { $0.identity.seat.seat > $1.identity.seat.seat }
            .flatMap { Papers.suspects(in: $0.place) }
        return try cases.first { one in
            let records = try [one.suspect, one.decision].map { try store.records.find($0) }
            return try records.allSatisfy { $0?.documents.count == 1 } && isFree(one.suspect)
        }?.suspect
    }

    private func isolateNewSeats(with record: RecordID) {
        let openers = archive.openers[record] ?? []
        for host in active where host.identity.seat.seat > 1 && openers.contains(host.name) {
            for centre in centres { cutOff(host, from: centre, for: 5_000_000) }
        }
    }

    private func makeMinor(_ record: RecordID) throws -> Bool {
        guard let leader, let found = try leader.store?.records.find(record) else { return false }
        let entries = found.documents.map { ReadEntry($0) }
        guard let first = entries.first(where: \.opens),
            let birth = Papers.kind(first.document)?.field(role: .birthDay)?.number
        else { return false }
        let act = amendment(
            .correct, [.set(birth, .day(Papers.birthOfMinor))], of: entries, sender: "centre", target: record,
            Sealer(author: .centre, salt: leader.salt, leaves: centreLeaves))
        guard let act else { return false }
        give(.submit(oracle.submits([act.draft], meaning: [act.meant]), [.document(act.draft)]), to: leader)
        return true
    }

    /// Returns true if the record describes a person whose data can be destroyed now.
    private func isFree(_ record: RecordID) throws -> Bool {
        guard let store = leader?.store, !oracle.isReused(record) else { return false }
        let lines = try self.lines(ofPersonIn: record, store)
        let register = store.lawInForce.current.personal
        return try !lines.isEmpty && lines.allSatisfy { register.matters(of: $0.record).isEmpty }
            && store.personalData.omitted(from: lines).isEmpty
    }

    private func lines(ofPersonIn record: RecordID, _ store: CentreStore) throws -> [CentrePersonalData.Line] {
        guard let found = try store.records.find(record),
            let subject = try store.records.subjects(of: found.anchor).first
        else { return [] }
        return try store.personalData.lines(of: store.subjects.subject(subject).members)
    }

    /// Blocks the data of a person whom the record describes. Once they are blocked, destroys them and returns true.
    private func destroyPerson(of record: RecordID) throws -> Bool {
        guard let leader, let store = leader.store else { return false }
        let register = store.lawInForce.current.personal
        if let matter = register.matters(of: record).last(where: { $0.state == .blocked }) {
            reach(.lastActs)
            decide(.destroy, matter.number, at: leader)
            return true
        }
        decide(.block, register.next, try lines(ofPersonIn: record, store).flatMap(\.parts), at: leader)
        return false
    }
}

extension SystemWorld.LastActs.Step {
    fileprivate var next: Self? {
        switch self {
        case .copy: .destroyNew
        case .destroyNew: .settle
        case .settle: .correct
        case .correct: .destroyMinor
        case .destroyMinor: .wait
        case .wait: nil
        }
    }
}

extension WrittenLogs.Line {
    /// Record that the entry has opened.
    fileprivate var opened: RecordID? {
        guard case .document(let document) = appended.entry.body, document.act.opens else { return nil }
        return document.record
    }
}

extension SystemMix {
    /// Draws bundles, whose receipts contain keys.
    func drawBundles(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        (0..<6).map { number in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_500_000...duration)), kind: .carryBundle,
                dice: SplitMix(seed: dice.next()))
        }
    }
}
