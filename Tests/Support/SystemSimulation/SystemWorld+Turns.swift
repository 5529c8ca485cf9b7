import Consensus
import Records
import Roles
import Simulation

/// Runs turns in the order of `CentreNode.turn` and `TerritoryNode.turn`. A process can end at each `Stage` of a turn.
extension SystemWorld {
    // MARK: - Centre

    func turn(_ host: CentreHost, _ run: Int) throws {
        guard host.run == run, host.isUp else { return }
        guard agenda.now >= host.pausedUntil else {
            return agenda.add(.turnCentre(host, run: run), after: Int(host.pausedUntil - agenda.now))
        }
        host.hasTurn = false
        host.turnedAt = agenda.now
        turns += 1
        let waiting = host.deferred + host.inbox
        (host.deferred, host.inbox) = ([], [])
        if host.isWaitingForSpace { return try waitForSpace(host, waiting) }
        let inputs = Self.oneTick(waiting)
        let before = host.role
        guard let turn = host.role?.step(inputs, moment: moment(host.skew)) else { return }
        trace.note(host.id, agenda.now, inputs.count, turn)
        if let install = turn.persist.last(where: { $0.install != nil }) {
            return try stopToInstallSnapshot(host, install)
        }
        if try ends(host, .beforeDeeds) { return }
        for effect in turn.immediateEffects { try perform(effect, host) }
        if try ends(host, .beforeCommit) { return }
        if agenda.now < host.fullUntil, !turn.storesNothing { return try isFull(host, inputs, before) }
        try host.commit(turn)
        host.deferred = turn.persist.map { .stored($0.token) }
        if !host.deferred.isEmpty { schedule(host) }
        host.take(turn)
        scheduleApply(host)
        if try ends(host, .beforePromises) { return }
        for (number, effect) in turn.effectsAfterCommit.enumerated() {
            if number == 1, try ends(host, .amongPromises) { return }
            try release(effect, host)
        }
        if try ends(host, .afterPromises) { return }
        try host.checkpointIfDue()
    }

    /// Schedules the next transaction of committed entries.
    private func scheduleApply(_ host: CentreHost) {
        guard host.canApply, !host.isApplying, !host.isWaitingForSpace else { return }
        host.isApplying = true
        agenda.add(.applyCentre(host, run: host.run), after: chance.next(in: 100...mix.turn))
    }

    /// Applies one transaction of committed entries, outside the turns.
    func apply(_ host: CentreHost) throws {
        guard agenda.now >= host.pausedUntil else {
            return agenda.add(.applyCentre(host, run: host.run), after: Int(host.pausedUntil - agenda.now))
        }
        host.isApplying = false
        guard !host.isWaitingForSpace else { return }
        if agenda.now < host.fullUntil { return try isFull(host, [], host.role) }
        guard let applied = try host.applyNext() else {
            if let failure = host.failure { give(.applyFailed(failure), to: host) }
            return
        }
        let held = archive.order.count
        try alike.applied(applied, by: host, &archive, written)
        for line in archive.order[held...] {
            say("the centre holds \(Self.sentence(line.appended))")
            receipts.applied.append((line.appended.at, now))
        }
        trace.note(applied)
        give(.applied(applied), to: host)
        scheduleApply(host)
    }

    /// Reduces several ticks to one, because a turn that took long counts as one tick.
    private static func oneTick(_ inputs: [CentreInput]) -> [CentreInput] {
        var hasTicked = false
        return inputs.filter { input in
            guard case .tick = input else { return true }
            defer { hasTicked = true }
            return !hasTicked
        }
    }

    private func stopToInstallSnapshot(_ host: CentreHost, _ write: LogWrite) throws {
        say("centre-\(host.id) takes a copy of the leader's store")
        try host.install(write)
        try host.close()
        breakLines { $0.centre === host }
        agenda.add(.startCentre(host), after: chance.next(in: 1_000...500_000))
    }

    /// Ends a node that has followers, because the turn that was not stored may have sent entries. A node without
    /// followers waits for space.
    private func isFull(_ host: CentreHost, _ inputs: [CentreInput], _ before: Centre?) throws {
        say("centre-\(host.id) has no space")
        guard before?.replica.followers.isEmpty == true, host.role?.replica.followers.isEmpty == true else {
            return try crash(host, restartAfter: Int(host.fullUntil - agenda.now), losesPower: false)
        }
        host.role = before
        host.isWaitingForSpace = true
        breakLines { $0.centre === host }
        try waitForSpace(host, inputs)
    }

    private func waitForSpace(_ host: CentreHost, _ inputs: [CentreInput]) throws {
        for input in inputs {
            switch input {
            case .submit(let ticket, let given):
                let refusal = OwnOutcome.refused(code: "disk-full", reason: "the centre's disk is full")
                try release(.answer(ticket, given.map { _ in refusal }), host)
            case .linkUp(let session, _, _): close(session)
            case .read(let ticket, _): try release(.readable(ticket, nil), host)
            case .change(let ticket, _, _, _), .transfer(let ticket, _, _):
                try release(.changed(ticket, .refused(.busy)), host)
            case .carried(let ticket, _, _, _): try release(.carried(ticket, .notNow), host)
            default: break
            }
            let now = moment(host.skew)
            if host.role?.handleWhileDiskFull(input, at: now) == true { host.deferred.append(input) }
        }
        guard agenda.now >= host.fullUntil else { return schedule(host) }
        host.isWaitingForSpace = false
        say("centre-\(host.id) has space again")
        schedule(host)
        scheduleApply(host)
    }

    private func ends(_ host: CentreHost, _ stage: Stage) throws -> Bool {
        guard host.endsAt == stage else { return false }
        say("centre-\(host.id) ends \(stage)")
        try crash(host, restartAfter: chance.next(in: 1_000...3_000_000))
        return true
    }

    /// Describes an entry for the story of a seed.
    private static func sentence(_ entry: AppendedEntry) -> String {
        var words = ["entry \(entry.at.index) of \(entry.at.author.number):"]
        switch entry.entry.body {
        case .document(let document): words.append("\(document.document) (\(document.act)) as \(document.number)")
        case .access: words.append("an access entry")
        case .control: words.append("a control entry")
        }
        if let origin = entry.entry.origin {
            words.append("moved from \(origin.at.index) of \(origin.at.author.number)")
        }
        return words.joined(separator: " ")
    }

    // MARK: - Territory

    func turn(_ host: TerritoryHost, _ run: Int) throws {
        guard host.run == run, host.isUp else { return }
        host.isTurnPostponed = agenda.now < host.pausedUntil
        if host.isTurnPostponed {
            return agenda.add(.turnTerritory(host, run: run), after: Int(host.pausedUntil - agenda.now))
        }
        host.hasTurn = false
        turns += 1
        let inputs = host.deferred + host.inbox
        (host.deferred, host.inbox) = ([], [])
        let rows = try host.rows(for: inputs)
        let believed = judgesClocks ? inputs : [.clockTrusted] + inputs
        guard let before = host.role, let turn = host.role?.step(believed, rows: rows, at: moment(host.skew)) else {
            return
        }
        trace.note(host.seat.author, agenda.now, inputs.count, turn)
        if nodeBug == .territoryPromisesBeforeCommit {
            for effect in turn.effectsAfterCommit { try release(effect, host) }
        }
        if try ends(host, .beforeDeeds) { return }
        if try ends(host, .beforeCommit) { return }
        if agenda.now < host.fullUntil, !turn.storesNothing { return isFull(host, inputs, before) }
        if try losesDisk(host, .beforeCommit, in: turn) { return }
        try yearsAreRight(turn, host, inputs)
        noteTime(host, inputs)
        try downlinks.took(turn, after: before.state.downlink, host)
        try HoldersAlone.took(turn, host, archive)
        try host.shard.numbers.wrote(turn.appended, host.label)
        for line in try host.commit(turn, planted: nodeBug) {
            written.wrote(line)
            noteConfirmation(line.appended, by: host)
            say("\(host.label) writes \(Self.sentence(line.appended))")
            try given.wrote(line, by: host)
        }
        if hasPartners {
            try paired.committed(turn, by: host, before: before.state, written, now: now)
            countTurn(inputs, of: host, before: before)
        }
        let line = lines.values.filter { $0.territory === host && $0.isUp && $0.pass != nil }
            .max { $0.session.number < $1.session.number }
        try FrontiersOwn.took(turn, after: before.state.frontier, host, line, leader?.store)
        for case .entry(let entry, _, _) in turn.taken { say("\(host.label) is sent \(Self.sentence(entry))") }
        host.hasJustSetAside = false
        for case .setAside(let common, let last) in turn.taken {
            host.hasJustSetAside = true
            oracle.hasSetAside(host.number, after: common)
            host.reusedKeys.forks.append(common)
            say("\(host.label) sets aside \(common.index + 1) to \(last) of \(common.author.number)")
        }
        if let state = turn.state { try alike.checkFrontier(state, at: host, archive) }
        if let fence = host.role?.state.fence, !host.isSuspect, host.identity.seat == host.seat {
            throw Violation("no false fence", "\(host.label): \(fence)")
        }
        host.deferred = turn.deferred
        for effect in turn.immediateEffects { try perform(effect, host) }
        if !host.deferred.isEmpty { schedule(host) }
        if try ends(host, .beforePromises) { return }
        for point in [LossPoint.beforeBatch, .afterPartnerSync, .beforeAnswer] {
            if try losesDisk(host, point, in: turn) { return }
        }
        if nodeBug != .territoryPromisesBeforeCommit {
            for (number, effect) in turn.effectsAfterCommit.enumerated() {
                if number == 1, try ends(host, .amongPromises) { return }
                try release(effect, host)
            }
        }
        if try ends(host, .afterPromises) || losesDisk(host, .afterAnswer, in: turn) { return }
        try host.checkpointIfDue()
        guard let state = turn.state else { return }
        if state.fence != nil, before.state.fence == nil, !state.isCloned { try copyRefusedMachine(host) }
        if state.pass != before.state.pass { try breakAfterWelcome(host) }
    }

    private func isFull(_ host: TerritoryHost, _ inputs: [TerritoryInput], _ before: Territory) {
        say("\(host.label) has no space")
        count(.fullDisk, if: before.pairing?.phase == .paired)
        if nodeBug != .fullTurnNotUndone { host.role = before }
        breakLines { $0.territory === host }
        host.deferred = [.space(false)]
        host.deferred += inputs.filter { input in
            switch input {
            case .received, .partialMessage, .capped, .logRead, .digestRead, .receivedNumbersRead: false
            default: true
            }
        }
        schedule(host)
    }

    private func ends(_ host: TerritoryHost, _ stage: Stage) throws -> Bool {
        guard host.endsAt == stage else { return false }
        say("\(host.label) ends \(stage)")
        try crash(host, restartAfter: chance.next(in: 1_000...3_000_000))
        return true
    }
}
