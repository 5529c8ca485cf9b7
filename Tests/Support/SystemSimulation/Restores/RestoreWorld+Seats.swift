import CentreState
import Consensus
import Contract
import Law
import Logging
import Node
import NodeBase
import Records
import Replication
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Seats and certificates: joins, new seats, nodes that the centre refuses, and new authorities.
extension RestoreWorld {
    private static let territoriesMost = 3
    /// Virtual microseconds for which operators wait before they replace a node that the centre refuses.
    private static let patience: UInt64 = 8_000_000

    // MARK: Joins

    func joinTerritory() throws {
        guard territories.count < Self.territoriesMost else { return }
        let machine = try join(Papers.territories[territories.count])
        territories.append(machine)
        try machine.start()
    }

    /// Writes the directory of a new node, as `Joining` and `esep node join` do. A territory that the centre knows
    /// joins with `--rebuild`, unless it has partners.
    ///
    /// - Parameter former: the partner that the node replaces.
    func join(_ territory: String, replacing former: AuthorNumber? = nil) throws -> TerritoryMachine {
        let there = try centre.running
        let name = "\(territory.lowercased())-\(nextNumber())"
        let (hash, seed) = (Array(name.utf8), SystemRandom.secret())
        let isKnown = try there.parts.store.seats().contains { $0.territory == territory }
        let isRebuild = hasPartners ? former != nil : isKnown
        let token = ControlEntry.tokenIssued(
            hash: hash, role: "territory", territory: territory, expires: Papers.noon * 2, officer: "operator")
        _ = try commit(.control(token))
        let (none, number) = (AuthorNumber(0), try store(seed, of: hash))
        let entry: ControlEntry =
            isRebuild
            ? .reseated(
                secretHash: hash, name: name, territory: territory, former: former ?? none, cause: .rebuilt,
                author: none,
                seat: number)
            : .seated(tokenHash: hash, name: name, role: "territory", territory: territory, author: none, seat: number)
        let outcome = try commit(.control(entry))
        guard case .seated(_, let author, let seat) = outcome else {
            throw Violation("seats", "no new node of \(territory) is seated: \(outcome)")
        }
        say("\(name) joins as author \(author.number)")
        var configuration = NodeConfiguration(
            name: name, role: .territory, place: territory, cluster: there.files.configuration.cluster,
            author: author.number, seat: seat, listen: nil, http: nil, centre: [])
        if isRebuild { configuration.formers = try there.parts.store.seating.formers(of: territory, before: author) }
        let machine = TerritoryMachine(name, of: territory, in: folder)
        let key = try write(NodeDirectory(machine.path), configuration, seed)
        _ = try commit(.certified(author, name: name, key: key))
        return machine
    }

    /// Returns the digest of the node's public key.
    private func write(_ directory: NodeDirectory, _ configuration: NodeConfiguration, _ seed: Secret) throws -> Digest
    {
        let there = try centre.running
        let (cluster, authority) = (configuration.clusterBytes, there.authority.certificate)
        let (key, request) = try NodeKey.make(name: configuration.name)
        let name = PeerName(cluster: cluster, role: .territory, place: configuration.place, name: configuration.name)
        let certificate = try there.authority.sign(request: request, as: name, nowSeconds: SystemClock.wallSeconds)
        try directory.create(configuration, seed: seed) { keyring in
            _ = try keyring.merge(try there.parts.keys.copy(of: Set(configuration.logs.map(\.author))))
            try NodeCertificates.save(
                directory, keyring, keyPEM: key,
                certificates: [certificate] + there.own.identity.certificates.dropFirst(), authority: authority)
        }
        let shard = try TerritoryStore(
            path: directory.store, seat: configuration.territorySeat, formers: configuration.logs)
        try DirectoryMark(directory: directory).make(in: shard)
        try shard.close()
        return try PeerCertificate(der: certificate, cluster: cluster, authorities: [authority]).keyDigest
    }

    /// Stores the seed of a new author at the centre. Returns the number by which an entry names the seed.
    private func store(_ seed: Secret, of hash: [UInt8]) throws -> UInt32 {
        let name = Replication.SeedName(tokenHash: hash, seed: Replication.SeedName.number(of: seed))
        try centre.running.files.keyring.store(seed.bytes, name: name.text)
        return name.seed
    }

    /// Answers the requests for new seats, as `SeatAssignment` does.
    func assignSeats() throws {
        while !reseats.isEmpty {
            let (session, peer, request) = reseats.removeFirst()
            let hash = JoinToken.hash(of: request.treeSeed).bytes
            let entry = ControlEntry.reseated(
                secretHash: hash, name: peer.name, territory: peer.territory, former: AuthorNumber(request.author),
                cause: request.cause == .behind ? .behind : .diverged, author: AuthorNumber(0),
                seat: try store(request.treeSeed, of: hash))
            switch try commit(.control(entry)) {
            case .seated(_, let author, let seat):
                say("\(peer.name) has a new seat as author \(author.number)")
                if let key = peer.key { _ = try commit(.certified(author, name: peer.name, key: key)) }
                let answer = try centre.running.parts.keys.reseated(author, seat: seat, of: peer.territory)
                centre.inbox.append(.reseated(session, answer))
            case .refused("succeeded", let reason):
                centre.inbox.append(.reseatRefused(session, Refusal(code: .cloned, reason: reason)))
            case let other: centre.inbox.append(.reseatRefused(session, Refusal(code: .overloaded, reason: "\(other)")))
            }
        }
    }

    /// Replaces nodes that the centre refuses for good, as the manual says: a new node joins, and adopts the directory
    /// of the old one before its first start.
    func replaceRefusedNodes() throws {
        for (place, old) in territories.enumerated() {
            guard let reason = old.refusal, !hasPartners else {
                old.refusedSince = nil
                continue
            }
            old.refusedSince = old.refusedSince ?? now
            guard let since = old.refusedSince, now >= since + Self.patience else { continue }
            say("\(old.label) is replaced: \(reason)")
            try stop(old)
            let new = try heir(of: old)
            territories[place] = new
            new.cards = old.cards
            try new.start()
            try persons.noteLoss(centre, territories)
        }
    }

    /// Joins a node that adopts an old directory. If the old node had the same seat, operators join another one.
    private func heir(of old: TerritoryMachine) throws -> TerritoryMachine {
        for _ in 0..<8 {
            let new = try join(old.territory)
            do {
                _ = try CallingThread.run { [new = new.path, old = old.path] in
                    try await LocalNodeFactory(logger: .silent).adopt(
                        OpenOptions(directory: new), from: old, isTrial: false
                    )
                    .entries
                }
                return new
            } catch let error as NodeError where error.code == .conflict {
                say("\(new.label) adopts nothing: \(error.sentence)")
            }
        }
        throw Violation("seats", "no new node can adopt \(old.label)")
    }

    // MARK: Authorities

    /// Decides on the next authority, as `esep centre member rekey` does.
    func replaceAuthority() throws {
        guard try canSign else { return }
        let there = try centre.running
        let number = try centre.law.authority.next
        let lastAuthor = try there.parts.store.seats().filter(\.isInUse).map(\.author.number).max()
        let next = try AuthorityKeys(
            after: there.authority, number: number, lastAuthor: lastAuthor ?? AuthorNumber.centre.number)
        let key = try X509File(der: next.certificates[0]).key
        try there.files.keyring.store(try next.bytes(), name: AuthorityKeys.name(of: key))
        try require(.authorityReplaced(AuthorityChange(number: number, key: key, refused: [])))
    }

    /// Notes which nodes use the present authority, as `RenewedCertificates` does. Their earlier certificates are
    /// refused from then on. Returns true if there was such a node.
    func noteRenewals() throws -> Bool {
        for territory in territories {
            let key = try territory.running.own.identity.certificate.keyDigest.hex
            guard try !centre.law.authority.hasRenewed(key) else { continue }
            try require(.certificateRenewed(node: territory.label, key: key))
            return true
        }
        return false
    }

    /// Restarts the centre with a certificate of the authority that its law names, as `AuthorityAdoption` does.
    func followAuthority() throws {
        guard let change = try centre.law.authority.last,
            change.number > (try centre.running.own.identity.replacements),
            try centre.running.parts.keys.follow(change, try centre.running.own)
        else { return }
        say("the centre follows authority \(change.number)")
        try restartCentre()
    }
}
