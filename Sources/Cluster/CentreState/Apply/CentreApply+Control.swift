import Consensus
import Records
import Roles
import Storage
import StoreBase
import Wire

/// Applies control entries.
extension CentreApply {
    /// Stores the salt of a node's start. Any author may write this entry. The centre alone issues tokens and seats, so
    /// all other control entries of a territory have no effect.
    func take(_ control: ControlEntry, at: LogAddress) throws {
        guard case .started(let salt, _) = control else { return }
        let insert = try statements[.insertSalt]
        try insert.run(at.packed, Int64(bitPattern: salt))
        authors[at.author]?.salt = salt
    }

    func takeOwn(_ control: ControlEntry, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        switch control {
        case .started:
            try take(control, at: at)
            // Keys come back only while a node is stopped.
            try unread.retryAll()
        case .tokenIssued(let hash, let role, let territory, let expires, _):
            try RegistryRows(connection).insertToken(hash, role: role, territory: territory, expires: expires)
        case .seated(let hash, let name, let role, let territory, _, let seed):
            return try registryActs.seat(name, role: role, territory: territory, token: hash, seed: seed, at: at)
        case .reseated(let hash, let name, let territory, let former, let cause, _, let seed):
            return try registryActs.reseat(
                name, territory: territory, former: former, cause: cause, secret: hash, seed: seed, at: at)
        case .member(let action, let number, let name, let address, _):
            if action == MemberAction.goesOn { try numbers.waiveGathering() }
            if action == SkippedNumbers.action { try numbers.skip(Int64(UInt32(clamping: number))) }
            if action == Rollback.action { try RollbackRows(apply: self).record(address, generation: number, at: at) }
            if action == MemberAction.certified {
                try registryActs.certify(AuthorNumber(UInt32(clamping: number)), key: address)
            }
            guard action == "listens" else { break }
            let insert = try connection.statement(
                "INSERT OR REPLACE INTO member(number, name, address) VALUES(?, ?, ?)")
            try insert.run(Int64(clamping: number), name, address)
        case .decision(let decision):
            let before = (law.editions, law.nation.personal.destroyed.count)
            let outcome = try decisions.decide(decision, at: at, index: index)
            if before != (law.editions, law.nation.personal.destroyed.count) { try unread.retryAll() }
            return outcome
        case .recovered(let recovery):
            try takeRecovery(recovery, at: at)
            // A lost entry can have spent or ended any join token.
            try RegistryRows(connection).endUnusedTokens()
        case .bundleEpoch(let epoch):
            return try decisions.begin(epoch, at: at, index: index)
        case .territory(let act):
            return try registryActs.take(act, at: at, index: index)
        case .transferred(let transfer):
            return try sharing.transfer(transfer, at: at, index: index)
        case .levelRaised(let raise):
            try take(raise, at: at)
        }
        return .recorded(at: at, index: index)
    }

    /// True if the centre sends entries there. The centre has no downlink to itself, and a closed body has none.
    func hasDownlink(_ territory: String) -> Bool {
        territory != authors[.centre]?.territory && !retired.contains(territory)
    }

    /// Sends an entry of the centre to every territory.
    func sendToAll(entry at: LogAddress) throws {
        for territory in Set(authors.values.map(\.territory)).sorted() where hasDownlink(territory) {
            try downlinks.send(entry: at, to: territory)
        }
    }
}
