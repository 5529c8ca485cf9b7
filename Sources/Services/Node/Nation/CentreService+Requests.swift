import Consensus
import Contract
import Law
import Logging
import Records
import Roles
import Storage
import Synchronization
import Transport
import Uplink
import Wire

/// Requests that every node answers, as the centre answers them.
extension CentreService {
    // MARK: Documents

    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        // The centre decides in proceedings, and its decisions are cards.
        let form = (try? JSONFields(JSONReader.read(document)))?.value(Self.formField)
        guard case .string(let code)? = form, catalogue.newest.proceeding(withStep: code) != nil else {
            throw Self.onlyTerritoriesRegister
        }
        return try await take(document, kind: kind, caller: caller)
    }

    func openIntake(
        kind: String?, counting: IntakeCounting, caller: Caller
    ) async throws(NodeError) -> any Intake {
        throw Self.onlyTerritoriesRegister
    }

    /// Member of a document that names its card kind.
    private static let formField = "form_code"

    private static let onlyTerritoriesRegister = NodeError(
        .wrongRole, "Only territories register documents, not the centre (Art. 12, 14). Nothing was registered.",
        remedy: "Submit the document at the territory's node: `esep register --data DIR`.")

    func amendment(of number: String, _ caller: Caller) async throws(NodeError) -> Amendment {
        Amendment(
            record: try await recordQueries.found(number, caller).record.unrestricted, body: AuthorName.centre.place,
            officer: caller.officer,
            today: SystemClock.today)
    }

    // MARK: Records and discrepancies

    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer {
        let record = try await recordQueries.shown(number, as: "record.show", caller)
        return try await recordQueries.numbered(
            record.answer(rendering, after: try lastStep(of: record)), asked: number, caller)
    }

    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer {
        try recordQueries.records(filter)
    }

    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] {
        try await recordQueries.history(number, caller: caller)
    }

    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer {
        try await recordQueries.discrepancies(filter, caller: caller)
    }

    func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer {
        try await recordQueries.discrepancy(number: number, field: field, caller: caller)
    }

    // MARK: Bundles

    /// Repeats four tasks every second: delete the keys of closed epochs, transfer the records of closed bodies,
    /// propose staged entries, and tell territories a new level. A line can have brought the entries that were missing
    /// before them.
    func tendBundles() async {
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: .seconds(1))
                // Territories learn the level from the greeting of a line, and a good line can stay open for weeks.
                node.lines.renew(for: levelInForce.current)
                try keys.dropClosed(store.bundleEpochs())
                try await bodies.handOverClosed()
                for author in try await desk.authors() where node.said.standing?.role == .leader {
                    try await desk.access.runAlone { () async throws(NodeError) in
                        do throws(NodeError) { try await imports.advance(author) } catch {
                            logger.error("a staged bundle of author \(author) is dropped: \(error)")
                        }
                    }
                }
            } catch is CancellationError {
                return
            } catch {
                logger.error("staged bundles cannot be processed now: \(error)")
            }
        }
    }

    // MARK: The cluster

    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer { try members.status() }

    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer {
        let counts = try NodeError.translating { () throws(StorageError) in try store.counts() }
        var status = try await quickStatus()
        status.records = counts.records
        status.entries = counts.entries
        return status
    }

    func quickStatus() async throws(NodeError) -> NodeStatusAnswer {
        var traffic = node.lines.traffic
        traffic.add(peers.traffic)
        var status = NodeStatusAnswer(identity, files, own, traffic: traffic, since: started)
        status.health = health
        status.refusedMessages = peers.refused
        status.lineFaults = peers.lineFaults
        if let warning = outside.warning { status.warnings.append(warning) }
        if let difference = difference(of: replica) { status.warnings.append(difference) }
        status.warnings += officerDesk.warnings
        status.level = UInt64(levelInForce.current.number)
        status.derivedPercent = try NodeError.translating { () throws(StorageError) in try store.derivedPercent() }
        if node.said.isWaitingForSpace { status.readOnly("The disk is full.") }
        if let fault = node.said.clockFault { status.readOnly("This node does not lead: \(fault).") }
        if files.awaitsKeys {
            status.state = "starting"
            status.reason =
                "The node has joined, but is not a member of the group yet. "
                + "Add it: `esep centre member add \(files.configuration.name)`."
        }
        return status
    }

    // MARK: Questions of territories

    /// Answers the questions that territories forward, several at a time. An answer goes to the session that asked and
    /// is not stored.
    func answerQuestions() async {
        await withDiscardingTaskGroup { group in
            for await asked in node.questions {
                group.addTask {
                    let asker = Asker.territory(asked.peer.territory)
                    guard let bytes = await self.answer(asked.bytes, from: asker) else { return }
                    self.node.lines.send(.answer(number: asked.number, bytes: bytes), to: asked.session)
                }
            }
        }
    }
}
