import Consensus
import Uplink
import Vault
import Wire

/// Messages with a value in every field, for the golden files.
extension Samples {
    private static let cluster = [UInt8](repeating: 1, count: 16)
    private static let secret = Secret([UInt8](repeating: 4, count: 32))

    static let receivedNumbers = ReceivedNumbers(author: 7, through: 80, items: [[1, 2], [3]], isLast: true)

    private static let partnerMessages: [(name: String, message: Message)] = [
        (
            "hello",
            PartnerMessage.hello(PartnerHello(cluster: cluster, territory: "KZ-75", author: 7, last: 80, life: 9))
        ),
        ("refused", .refused("full")),
        ("asked", .asked(FormerLogRequest(author: 7, after: 80, digest: Digest.of([1]), maximumBytes: 100))),
        ("entries", .entries(Batch(author: 7, first: 81, entries: [[1, 2], [3]], digest: Digest.of([1])))),
        ("alive", .alive(wallMilliseconds: 100)),
    ].map { ("message-partner-" + $0, .partner($1)) }

    private static var otherLog: TerritoryLog {
        var log = TerritoryLog(
            frontier: Frontier(author: 7, index: 80, digest: Digest.of([1])), seat: 2, name: "kz-75-2",
            key: Digest.of([2]), state: .absent)
        let key = Secret([UInt8](repeating: 3, count: Secret.byteCount))
        log.hasKeys = true
        log.keys = key.map { [Reseated.Key(author: 7, node: KeyNode(depth: 2, place: 3, key: $0))] } ?? []
        return log
    }

    private static let copyMessages: [(name: String, message: Message)] = [
        ("message-logs", .uplink(.logs([otherLog]))),
        ("message-copies", .uplink(.copies([LogCopy(author: 7, last: 90, isDelivered: true)]))),
        (
            "message-carried",
            .uplink(
                .carried(
                    BundledBatch(
                        author: 7, first: 81, previous: Digest.of([1]), digest: Digest.of([2]), entries: [[1, 2], [3]]))
            )
        ),
    ]

    static let messages: [(name: String, message: Message)] =
        partnerMessages + copyMessages + [
            (
                "message-greeting-full",
                .greeting(
                    Greeting(
                        version: 1, cluster: cluster, software: "esep 4.0.0", level: Level(number: 4),
                        life: 0x1122_3344_5566_7788, groupLevel: Level(number: 3), wallMilliseconds: 1_790_000_000_000,
                        logEnd: 900))
            ),
            (
                "message-joined-full",
                .joined(
                    JoinAnswer(
                        certificates: [[1], [2]], cluster: cluster, name: "kz-75-2", role: "territory",
                        territory: "KZ-75", author: 9, seat: 2, catalogue: [3],
                        peers: [
                            .init(name: "centre-1", address: "10.0.0.1:7510"),
                            .init(name: "centre-2", address: "10.0.0.2:7510"),
                        ], formers: [FormerLog(author: 7, seat: 1, last: 80, told: 90)]))
            ),
            (
                "message-hello-full",
                .uplink(
                    .hello(
                        Hello(
                            cluster: cluster, version: 1, author: 7, last: 50, digest: digest, pass: [1, 2],
                            downlink: 3, wallMilliseconds: 5)))
            ),
            (
                "message-welcome-full",
                .uplink(
                    .welcome(
                        Welcome(
                            frontier: Frontier(author: 7, index: 50, digest: digest), pass: [1, 2],
                            wallMilliseconds: 6, windowBytes: 1 << 20, downlinkLast: 44, takesSlimBatches: true)))
            ),
            (
                "message-recovered",
                .uplink(.recovered(RecoveryNotice(generation: 2, author: 7, frontier: 50, downlink: 41, own: 9)))
            ),
            ("message-told", .uplink(.told(receivedNumbers))),
            (
                "message-centre",
                .centre(CentreMap(addresses: ["10.0.0.1:7510", "[::1]:2"], isLeader: true, generation: 2))
            ),
            ("message-line-cap", .lineCap(BandwidthCap(bytesPerSecond: 65_536, from: 480, to: 1_080))),
            ("message-certificate", .certificate([0x30, 1, 2])),
        ] + peers.map { ($0.name, Message.peer($0.message)) }

    private static let state: PeerState = {
        var state = PeerState(
            replica: 70, name: "centre-3", address: "10.0.0.3:7510", applied: 900, term: 9, leader: 71, generation: 1,
            erased: 4, nextAddress: "10.0.0.9:7510", recoveredMilliseconds: 1_790_000_000_000)
        state.sums = [StateSum(index: 864, sum: .max), StateSum(index: 896, sum: 0)]
        state.wantsCopy = true
        state.webEndMilliseconds = 1_791_000_000_000
        return state
    }()

    private static let peers: [(name: String, message: PeerMessage)] = [
        ("message-peer-state", .state(state)),
        (
            "message-peer-keys",
            .keys(
                number: 9,
                KeyringCopy(
                    nodes: secret.map { [.init(author: 5, depth: 40, place: 1 << 39, key: $0)] } ?? [],
                    punctured: [.init(author: 5, leaf: 0), .init(author: 5, leaf: 1 << 39)],
                    secrets: [.init(name: "authority", bytes: [7]), .init(name: "empty", bytes: [])]))
        ),
        ("message-peer-keys-kept", .keysKept(number: 0)), ("message-peer-keys-wanted", .keysWanted),
        (
            "message-peer-copy-offered",
            .copyOffered(
                StoreSnapshot(
                    head: SnapshotHead(mark: LogPosition(index: 78, term: 2), membership: Membership(voters: [1])),
                    bytes: 1 << 33, indexBytes: 1 << 30, digest: digest))
        ),
        ("message-peer-copy-wanted", .copyWanted(digest: digest, offset: 1 << 20)),
        ("message-peer-copy-part", .copyPart(digest: digest, offset: 1 << 20, bytes: [3, 3, 3])),
        ("message-peer-copy-staged", .copyStaged(digest: digest)),
        ("message-peer-copy-gone", .copyGone(digest: digest)),
        ("message-peer-refused", .refused(PeerRefusal(.removed, milliseconds: 1_790_000_000_000))),
    ]
}
