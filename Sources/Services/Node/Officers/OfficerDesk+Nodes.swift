import Consensus
import Contract
import Logging
import Roles
import Storage
import Synchronization
import Transport
import Vault
import Wire

extension OfficerDesk {
    /// Desk of a node of the centre.
    convenience init(
        centre files: OpenedFiles, _ authority: Authority, law: LawInForce, acts: CentreActs, peers: Peers,
        _ logger: Logger
    ) throws(NodeError) {
        let keyring = files.keyring
        let shared: [UInt8]?
        do {
            let later = try AuthorityKeys(of: authority.certificate) { try keyring.secret($0) }
            shared = try later?.seed ?? keyring.secret(OpenedFiles.blindKeyName)
        } catch {
            throw NodeError(.damaged, "The key of officers' passes cannot be read: \(error).")
        }
        let clock = SystemClock()
        self.init(
            Parts(
                law: law, territory: nil, secret: { name throws(StorageError) in try keyring.secret(name) },
                passKey: shared.flatMap { Secret($0) }.map(OfficerPass.Key.init),
                journal: CentreSignInJournal(acts: acts, peers: peers),
                askCentre: nil,
                claimCode: { code in
                    guard let standing = acts.node.said.standing, standing.role != .leader, let leader = standing.leader
                    else { return nil }
                    switch await peers.ask(leader, OfficerQuestion.code(code).bytes) {
                    case OfficerQuestion.done?: return true
                    case OfficerQuestion.used?: return false
                    default: return nil
                    }
                }, logger: logger, moment: { clock.moment }))
    }

    /// Desk of a territory's node.
    convenience init(
        territory node: TerritoryNode, drafters: DrafterPool, level: LevelInForce, _ logger: Logger
    ) {
        let keyring = node.keyring
        let clock = SystemClock()
        self.init(
            Parts(
                law: node.law, territory: node.seat.territory,
                secret: { name throws(StorageError) in try keyring.secret(name) }, passKey: nil,
                journal: TerritoryJournal(node: node, drafters: drafters),
                askCentre: { question throws(NodeError) in
                    // Nodes of earlier releases do not know the message. Below level 4, a centre can also count a
                    // question before its welcome as use of the node's next pass.
                    if case .wrongCodes = question, level.current < .fourth { throw NodeError.noLine }
                    return try await node.askCentre(question.bytes, patience: .seconds(10))
                },
                claimCode: nil, logger: logger, moment: { clock.moment }))
    }
}

extension CentreService {
    /// Answers a question of another node: about a sign-in, a head or the reports of territories here, any other by the
    /// HTTP API.
    /// Returns nil if the API has not started yet.
    func answer(_ question: [UInt8], from asker: Asker) async -> [UInt8]? {
        if let asked = OfficerQuestion(question) { return await officerDesk.answer(asked, from: asker) }
        if let asked = HeadQuestion(question), case .territory(let territory) = asker {
            return (try? await heads.answer(asked, from: territory)) ?? []
        }
        if question == KnownReports.question, case .centre = asker { return nodeReports.bytes }
        guard let answer = answerer.withLock({ $0 }) else { return nil }
        return await answer(question, asker)
    }

    /// Sends credentials to the territories, and deletes those that are no longer needed, until the task is cancelled.
    func tendOfficers() async {
        var rounds = 0
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: .milliseconds(250))
                // A node that is not a member yet has no officers' secrets and cannot ask for them.
                guard !files.awaitsKeys else { continue }
                try delivery.deliver(law, to: node.lines.all) { [keys] name throws(StorageError) in
                    try keys.secret(name)
                }
                if rounds % Self.roundsOfTidying == 0 { try secrets.tidy() }
                rounds += 1
            } catch is CancellationError {
                return
            } catch {
                logger.error("officers' passwords cannot be sent or deleted now: \(error)")
                rounds += 1
            }
        }
    }

    private static let roundsOfTidying = 20

    /// Tells the other nodes of the centre each second of wrong one-time codes, until the task is cancelled. A node
    /// that has just connected or started learns of them in this way, too. Nodes of earlier releases do not know the
    /// message.
    func spreadWrongCodes() async {
        while !Task.isCancelled {
            if let codes = officerDesk.wrongCodes?.bytes {
                await withDiscardingTaskGroup { group in
                    for peer in peers.connected() where node.said.isMember(peer) {
                        group.addTask { _ = await self.peers.ask(peer, codes) }
                    }
                }
            }
            do { try await Task.sleep(for: .seconds(1)) } catch { return }
        }
    }
}

extension TerritoryService {
    /// Tells the centre of wrong one-time codes, within a second or as soon as there is a line, until the task is
    /// cancelled.
    func reportWrongCodes() async {
        while !Task.isCancelled {
            await officerDesk.reportWrongCodes()
            do { try await Task.sleep(for: .seconds(1)) } catch { return }
        }
    }
}
