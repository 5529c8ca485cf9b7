import CentreState
import Consensus
import Law
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Vault

/// Clerks and officers at the territories, operators and officers at the centre.
extension SystemWorld {
    // MARK: - At a territory

    func work(_ host: TerritoryHost) throws {
        guard !host.isRetired else { return }
        let papers = papers(of: host)
        let documents = min(mix.documents + host.extraDocuments, papers.count)
        let hasMore = host.submittedCount < documents
        guard !isHealing || hasMore else { return }
        let interval = isHealing ? min(mix.workInterval, 300_000) : mix.workInterval
        agenda.add(.work(host), after: chance.next(in: interval / 2...interval * 3 / 2))
        guard host.isUp else { return }
        var drafts: [Draft] = []
        var meant: [ClientOracle.Meant] = []
        func hand(_ document: CheckedDocument) {
            let document = hostile(document)
            reach(.cases, if: document.document.hasSuffix("-decision"))
            drafts.append(keys.draft(document, host.sealer))
            meant.append(ClientOracle.Meant(document))
        }
        for _ in 0...chance.next(below: 3) where host.submittedCount < documents {
            hand(papers[host.submittedCount])
            host.submittedCount += 1
        }
        // A clerk without an answer submits the same document again. Some clerks also repeat a document that was
        // answered.
        if host.submittedCount > 1, chance.next(below: 3) == 0 { hand(papers[chance.next(below: host.submittedCount)]) }
        if !isHealing {
            reuseID(at: host)
            if chance.next(below: 100) < mix.sharedPerCent, let paper = paperOfAnother(host) { hand(paper) }
            // A clerk also tries the other node, with a document that the partner has just got or will get next.
            if let other = partners(of: host).first, chance.next(below: 2) == 0 {
                let all = self.papers(of: other)
                hand(all[min(max(0, other.submittedCount - chance.next(below: 3)), all.count - 1)])
            }
            if chance.next(below: 100) < mix.correctionPerCent, let act = try amendment(at: host) {
                drafts.append(act.draft)
                meant.append(act.meant)
                scheduleRetry(of: act.draft, act.meant.changes, from: host)
            }
            if chance.next(below: 8) == 0 {
                acts += 1
                let access = AccessEntry(
                    officer: "clerk", action: "record.show", subjects: [], position: 0, block: nil)
                give(.access(Ticket(1 << 62 | acts), access), to: host)
            }
        }
        guard !drafts.isEmpty else { return }
        give(.submit(oracle.submits(drafts, meaning: meant), drafts), to: host)
    }

    /// Returns a document that its sender also submitted at another territory.
    private func paperOfAnother(_ host: TerritoryHost) -> CheckedDocument? {
        let others = territories.filter { $0.place != host.place && $0.submittedCount > 0 }
        guard !others.isEmpty else { return nil }
        let other = chance.pick(others)
        return papers(of: other)[chance.next(below: other.submittedCount)]
    }

    /// Returns a correction, cancellation or restoration of a record that this node shows.
    private func amendment(at host: TerritoryHost) throws -> (draft: Draft, meant: ClientOracle.Meant)? {
        guard !host.shard.openings.isEmpty else { return nil }
        guard let shown = try host.read(chance.pick(host.shard.openings)),
            let first = shown.entries.first(where: \.opens)
        else { return nil }
        // Other seeds keep the bytes of their entries, on which their events depend.
        var act = amendment(
            shown.entries, sender: host.name, target: SimulatedKeys.identity(first.document), host.sealer,
            names: hasPartners || isMixed ? StableEntryNames(shown.entries) : StableEntryNames())
        if hasPartners || isMixed { act?.meant.seen = try digests(of: shown.entries, at: host) }
        return act
    }

    /// Returns the digest after each entry that is in a log of the node's territory.
    func digests(of entries: [ReadEntry], at host: TerritoryHost) throws -> [LogAddress: Digest] {
        let formers = host.role?.state.formers ?? []
        var digests: [LogAddress: Digest] = [:]
        for at in entries.map(\.at)
        where at.author == host.seat.author
            || formers.contains(where: { $0.author == at.author && $0.local >= at.index })
        {
            digests[at] = try host.store?.digest(of: at)
        }
        return digests
    }

    // MARK: - At the centre

    func operate() throws {
        guard !isHealing else { return }
        agenda.add(.operate, after: chance.next(in: mix.operatorInterval / 2...mix.operatorInterval * 3 / 2))
        guard agenda.now >= quietUntil else { return }
        // A query that names no person goes to any node of the centre.
        acts += 1
        give(.read(Ticket(1 << 61 | acts), acts % 2 == 0 ? .cards : .journal), to: centres[Int(acts) % centres.count])
        guard let leader, let store = leader.store else { return }
        if chance.next(below: 4) == 0 {
            acts += 1
            let access = AccessEntry(officer: "officer", action: "person.find", subjects: [], position: 0, block: nil)
            return give(.submit(oracle.submits([], meaning: []), [.access(access)]), to: leader)
        }
        // An officer prefers records with discrepancies.
        let disputed = try store.records.discrepancies(limit: 4).map(\.record)
        let acknowledged = active.flatMap { (oracle.latest[$0.number] ?? [:]).keys }.sorted()
        var record = disputed.isEmpty ? nil : chance.pick(disputed)
        if record == nil, !acknowledged.isEmpty {
            record = try store.records.find(chance.pick(acknowledged))
        }
        guard let documents = record?.documents.map({ ReadEntry($0) }), let first = documents.first(where: \.opens),
            store.lawInForce.current.personal.closures(of: first.document.record).isEmpty
        else { return }
        let sealer = Sealer(author: .centre, salt: leader.salt, leaves: centreLeaves)
        guard let act = amendment(documents, sender: "centre", target: first.document.record, sealer) else { return }
        give(.submit(oracle.submits([act.draft], meaning: [act.meant]), [.document(act.draft)]), to: leader)
    }

    /// Returns the change of an officer who sees these entries: mostly to fields with a discrepancy, else to any field.
    private func amendment(
        _ entries: [ReadEntry], sender: String, target: RecordID, _ sealer: Sealer,
        names: StableEntryNames = StableEntryNames()
    ) -> (draft: Draft, meant: ClientOracle.Meant)? {
        guard let view = entries.merged, let first = entries.first(where: \.opens),
            let kind = Papers.kind(first.document), let fields = Papers.correctable[kind.code], !fields.isEmpty
        else { return nil }
        var act = DocumentAct.correct
        var changes: [Change] = []
        if view.isCancelled {
            changes = [.restore]
        } else if chance.next(below: 10) == 0 {
            act = .cancel
        } else {
            var wanted: Set<FieldNumber> = []
            let disputed = view.discrepancies.map(\.field)
            for _ in 0...chance.next(below: 3) {
                let isDisputed = !disputed.isEmpty && chance.next(below: 4) > 0
                wanted.insert(isDisputed ? chance.pick(disputed) : chance.pick(fields))
            }
            changes = wanted.sorted().map { field in
                .set(field, Papers.values[kind.code]?[field].map { chance.pick($0) })
            }
            if hasCases, let birth = kind.field(role: .birthDay)?.number, !wanted.contains(birth),
                chance.next(below: 2) == 0
            {
                changes.append(.set(birth, .day(Papers.birthOfMinor)))
            }
        }
        return amendment(act, changes, of: entries, sender: sender, target: target, sealer, names: names)
    }

    /// - Parameter retried: number of the document that this one repeats.
    func amendment(
        _ act: DocumentAct, _ changes: [Change], of entries: [ReadEntry], sender: String, target: RecordID,
        _ sealer: Sealer, names: StableEntryNames = StableEntryNames(), retried: UInt64? = nil
    ) -> (draft: Draft, meant: ClientOracle.Meant)? {
        guard let first = entries.first(where: \.opens), let kind = Papers.kind(first.document),
            var writes = try? entries.merged?.correction(changes)
        else { return nil }
        if isMixed {
            // As `ShownRecord.listingSeen` does.
            let seen = entries.filter { $0.opens || act == .cancel && $0.document.act == .correct }
            let dots = seen.map { Dot(at: $0.at, place: Dot.placeOfSeen) }.sorted()
            writes.append(Write(field: RecordField.cancelled, place: UInt16(writes.count), value: nil, replaces: dots))
        }
        acts += 1
        let number = retried ?? acts
        let content = Digest.of(Array("act \(number)".utf8))
        let draft = keys.draft(
            act: act, kind: kind, edition: first.document.edition, sender: sender, document: "act-\(number)",
            target: target, writes: names.added(to: writes), content: content, sealer)
        let record = oracle.meaning(of: first.document)?.record
        return (draft, ClientOracle.Meant(act: act, writes: writes, record: record, changes: changes))
    }
}
