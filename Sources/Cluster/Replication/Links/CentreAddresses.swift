package import Logging
package import NodeBase
import Synchronization
import Wire

/// Addresses of the centre's nodes, as a territory's node knows them. They come from the operator or from the centre,
/// and are stored in `node.json` for the next start.
package final class CentreAddresses: Sendable {
    private struct State {
        var all: [String]
        /// Further addresses that the centre has announced, while `all` has those of the operator.
        var others: [String]
        /// Number of recoveries of the centre, the highest that any node has reported.
        var generation: UInt32
        /// Addresses in `node.json`. The operator can change the file while the node runs.
        var written: [String]
        var writtenOthers: [String]
        /// Number of recoveries in `node.json`.
        var writtenGeneration: UInt32
        /// Earlier addresses of the centre.
        var former: [String]
        /// True if the operator gave the addresses with the start command and the centre has not answered there yet.
        /// Until then, they replace those of `node.json`.
        var isGiven: Bool
    }

    private let state: Mutex<State>
    /// Addresses of the start command. They can be the only ones that reach the centre from here.
    private let given: [String]
    /// True if the operator's addresses stay the first ones, whatever the centre announces. They can use a special
    /// route, such as a tunnel.
    private let isPinned: Bool
    private let directory: NodeDirectory
    private let logger: Logger

    /// - Parameters:
    ///   - given: addresses of the start command, or nil to use those of `node.json`.
    ///   - configuration: content of `node.json` at the start.
    package init(given: [String]?, _ configuration: NodeConfiguration, in directory: NodeDirectory, logger: Logger) {
        // A start command can still name a former address of the centre.
        let known = Set(configuration.centre + (configuration.formerCentre ?? []))
        let given = given.flatMap { known.isSuperset(of: $0) ? nil : $0 }
        let generation = configuration.centreGeneration ?? 0
        state = Mutex(
            State(
                all: given ?? configuration.centre, others: configuration.otherCentre ?? [], generation: generation,
                written: configuration.centre, writtenOthers: configuration.otherCentre ?? [],
                writtenGeneration: generation, former: configuration.formerCentre ?? [], isGiven: given != nil))
        self.given = given ?? []
        isPinned = configuration.centreIsPinned ?? false
        self.directory = directory
        self.logger = logger
    }

    package var all: [String] { state.withLock { $0.all } }

    /// Reads the addresses of `node.json` again, because `esep node address` can change them while the node runs.
    func refresh() {
        // The operator may be editing an unreadable file. The next dial reads it again.
        guard let configuration = try? NodeConfiguration.load(directory) else { return }
        state.withLock { state in
            guard !state.isGiven else { return }
            state.former = configuration.formerCentre ?? []
            guard configuration.centre != state.written else { return }
            state.written = configuration.centre
            state.all = configuration.centre
        }
    }

    /// Fallback addresses: the centre's earlier ones, and those of the start command. Empty until the centre has
    /// responded at one of the latter, because an operator may use them to isolate a copied node from the centre.
    package var former: [String] {
        state.withLock { state in
            state.isGiven ? [] : state.former + given.filter { !state.former.contains($0) && !state.all.contains($0) }
        }
    }

    /// Addresses to dial, in their order. Before the centre has answered at an address of the start command, there are
    /// no others (see `former`).
    package var dialled: [String] { state.withLock { $0.isGiven ? $0.all : $0.all + $0.others } }

    /// Returns false if the centre was recovered without the sender of this map. Its history differs from the centre's.
    func admits(_ map: CentreMap) -> Bool { state.withLock { map.generation >= $0.generation } }

    /// Returns true if the sender belongs to a newer generation of the centre than this node knows.
    func isLater(_ map: CentreMap) -> Bool { state.withLock { map.generation > $0.generation } }

    /// Stores the centre's generation and the addresses that the centre sent. After a failure, the next message of the
    /// centre stores them.
    ///
    /// - Parameter address: address at which the sender was dialled; nil for a receipt.
    func learn(_ map: CentreMap, at address: String?) {
        if address != nil { keepGiven() }
        let (centre, others, isLater) = state.withLock { state -> ([String]?, [String]?, Bool) in
            state.generation = max(state.generation, map.generation)
            let isLater = map.generation > state.writtenGeneration
            guard !map.addresses.isEmpty, !state.isGiven else { return (nil, nil, isLater) }
            guard isPinned else {
                state.all = map.addresses
                return (Set(state.written) == Set(map.addresses) ? nil : map.addresses, nil, isLater)
            }
            // The operator's address replaces the one that the same node announces. A leader lists its own first.
            let isOperators = map.isLeader && address.map(state.all.contains) ?? false
            state.others = map.addresses.dropFirst(isOperators ? 1 : 0).filter { !state.all.contains($0) }
            return (nil, Set(state.writtenOthers) == Set(state.others) ? nil : state.others, isLater)
        }
        guard centre != nil || others != nil || isLater else { return }
        keep { configuration in
            if let centre { configuration.move(centreTo: centre) }
            if let others { configuration.otherCentre = others }
            if isLater { configuration.centreGeneration = map.generation }
        }
    }

    /// Stores the addresses of the start command for the next start, because the centre has answered there.
    private func keepGiven() {
        let given = state.withLock { state -> [String]? in
            defer { state.isGiven = false }
            return state.isGiven ? state.all : nil
        }
        if let given { keep { $0.move(centreTo: given) } }
    }

    private func keep(_ change: (inout NodeConfiguration) -> Void) {
        do {
            let written = try NodeConfiguration.change(directory, change)
            state.withLock { state in
                (state.written, state.former) = (written.centre, written.formerCentre ?? [])
                state.writtenOthers = written.otherCentre ?? []
                state.writtenGeneration = written.centreGeneration ?? 0
            }
        } catch {
            logger.error("node.json cannot be written, so news of the centre is lost at the next start: \(error)")
        }
    }
}
