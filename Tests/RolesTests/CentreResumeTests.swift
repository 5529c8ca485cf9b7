import Records
import Roles
import TestSupport
import Testing
import Uplink
import Vault

/// Resumption after a break: a territory's end of the link and the centre's role, with a connection that can break at
/// any time.
struct CentreResumeTests {
    /// Connection that delivers complete messages in order. A break loses all messages in flight.
    private struct Broken {
        var bench: CentreBench
        let log: [[UInt8]]
        private let ends: [Frontier]
        private var sender: UplinkSender
        private var toCentre: [UplinkMessage] = []
        private var toTerritory: [UplinkMessage] = []
        private var reads: [(first: UInt64, maximumBytes: Int)] = []
        private var digests: [UInt64] = []
        private var pass: [UInt8] = []
        private var session: Session?
        /// Broken sessions that are still open at the centre.
        private var unnoticed: [Session] = []
        private var sessions: UInt64 = 0
        private var immediateSeen = 0
        private var afterCommitSeen = 0
        private(set) var breaks = 0
        /// For each entry, how often it arrived at the centre, and how often it was sent.
        private(set) var arrived: [Int]
        private(set) var sent: [Int]
        private(set) var batchesSent = 0
        /// Number of batches that were sent although the centre already had some of their entries.
        private(set) var sentInVain = 0

        init(entries: Int, bytes: Int) throws {
            log = (0..<entries).map { [UInt8](repeating: UInt8(truncatingIfNeeded: $0), count: bytes) }
            var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
            let author = CentreBench.territory.number
            var ends = [Frontier(author: author, index: 0, digest: chain.digest)]
            for entry in log {
                chain.extend(entry)
                ends.append(Frontier(author: author, index: chain.index, digest: chain.digest))
            }
            self.ends = ends
            sender = UplinkSender(held: ends[entries], acknowledged: ends[0])
            arrived = [Int](repeating: 0, count: entries)
            sent = arrived
            bench = try CentreBench()
            bench.give(.tick)
            bench.appliesAtOnce = false
        }

        var isDone: Bool { sender.acknowledged == ends[log.count] }

        mutating func connect() {
            sessions += 1
            let next = Session(sessions)
            session = next
            let drawn = withUnsafeBytes(of: sessions.littleEndian) { Array($0) } + [UInt8](repeating: 0, count: 8)
            bench.give(.linkUp(next, CentrePeer(name: "kz-75-1", territory: "KZ-75"), pass: drawn))
            let last = ends[log.count]
            let hello = Hello(
                cluster: CentreBench.cluster, version: UplinkLimits.version, author: last.author, last: last.index,
                digest: last.digest, pass: pass, downlink: 0, wallMilliseconds: 0)
            perform(sender.connected(hello, now: bench.now))
        }

        /// Breaks the connection.
        ///
        /// - Parameter noticed: true if the centre notices the break at once; otherwise it does after the node has
        ///   connected again, and the hello waits until then.
        mutating func cut(noticed: Bool) {
            guard let lost = session else { return }
            breaks += 1
            session = nil
            (toCentre, toTerritory, reads, digests) = ([], [], [], [])
            _ = sender.disconnected()
            if noticed { bench.give(.linkDown(lost)) } else { unnoticed.append(lost) }
            performEffects()
        }

        /// Performs one possible next event.
        mutating func step(_ dice: inout Dice) {
            bench.now += 1
            switch dice.below(6) {
            case 0 where !reads.isEmpty:
                let read = reads.removeFirst()
                var taken: [[UInt8]] = []
                var bytes = 0
                for entry in log[(Int(read.first) - 1)...] {
                    bytes += entry.count
                    if !taken.isEmpty, bytes > read.maximumBytes { break }
                    taken.append(entry)
                }
                perform(sender.read(first: read.first, entries: taken, now: bench.now))
            case 1 where !digests.isEmpty: perform(sender.digestRead(ends[Int(digests.removeFirst())]))
            case 2 where !toCentre.isEmpty:
                guard let session else { return }
                let message = toCentre.removeFirst()
                if case .batch(let batch) = message {
                    for index in 0..<batch.entries.count { arrived[Int(batch.first) - 1 + index] += 1 }
                }
                bench.give(.received(session, message))
            case 3 where !toTerritory.isEmpty:
                perform(sender.received(toTerritory.removeFirst(), now: bench.now))
            case 4 where !bench.toApply.isEmpty: bench.give(.applied(bench.applyHeld()))
            case 5 where !unnoticed.isEmpty:
                bench.give(.linkDown(unnoticed.removeFirst()))
                bench.give(.tick)
            default: return
            }
            performEffects()
        }

        /// Performs the new effects of the role.
        private mutating func performEffects() {
            while immediateSeen < bench.immediateEffects.count || afterCommitSeen < bench.effectsAfterCommit.count {
                let immediateEffects = bench.immediateEffects[immediateSeen...]
                let effectsAfterCommit = bench.effectsAfterCommit[afterCommitSeen...]
                (immediateSeen, afterCommitSeen) = (bench.immediateEffects.count, bench.effectsAfterCommit.count)
                for effect in effectsAfterCommit {
                    if case .send(let to, let message) = effect, to == session { toTerritory.append(message) }
                }
                for effect in immediateEffects {
                    switch effect {
                    case .send(let to, let message) where to == session: toTerritory.append(message)
                    case .readDigest(let to, let author, let index):
                        bench.give(.digestRead(to, author: author, index: index, digest: ends[Int(index)].digest))
                    default: continue
                    }
                }
            }
        }

        private mutating func perform(_ actions: [UplinkSender.Action]) {
            for action in actions {
                switch action {
                case .send(let message):
                    if case .batch(let batch) = message { count(batch) }
                    toCentre.append(message)
                case .readLog(let first, let maximumBytes): reads.append((first, maximumBytes))
                case .readDigest(let index): digests.append(index)
                case .keepPass(let drawn): pass = drawn
                default: continue
                }
            }
        }

        private mutating func count(_ batch: Batch) {
            batchesSent += 1
            let places = (0..<batch.entries.count).map { Int(batch.first) - 1 + $0 }
            if places.contains(where: { arrived[$0] > 0 }) { sentInVain += 1 }
            for place in places { sent[place] += 1 }
        }
    }

    /// The connection breaks repeatedly while the log is sent. At random, the centre notices a break or not.
    @Test func batchesReceivedBeforeABreakAreNeverSentAgain() throws {
        var breaks = 0
        var batches = 0
        var again = 0
        for seed in UInt64(1)...90 {
            var dice = Dice(seed: seed)
            var line = try Broken(entries: 400, bytes: 4_000)
            var steps = 0
            while !line.isDone, steps < 200_000 {
                line.connect()
                for _ in 0..<10 + dice.below(90) where !line.isDone {
                    line.step(&dice)
                    steps += 1
                }
                if !line.isDone { line.cut(noticed: dice.below(2) == 0) }
            }
            #expect(line.isDone, "seed \(seed): entries are missing after \(steps) steps")
            #expect(
                line.arrived.allSatisfy { $0 == 1 }, "seed \(seed): entries arrived more than once: \(line.arrived)")
            #expect(line.sentInVain == 0, "seed \(seed)")
            // A break loses at most the batches in flight, which are sent again.
            let most = 1 + line.breaks
            #expect(line.sent.allSatisfy { $0 <= most }, "seed \(seed)")
            breaks += line.breaks
            batches += line.batchesSent
            again += line.sent.reduce(0) { $0 + $1 - 1 }
        }
        #expect(breaks > 100)
        print(
            "resume: \(breaks) breaks, \(batches) batches sent, \(again) entries sent again, none arrived twice"
        )
    }
}
