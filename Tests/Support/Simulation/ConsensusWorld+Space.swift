import Consensus

/// Disk space: used by logs and copies, or for some time taken completely by other programs.
extension ConsensusWorld {
    // MARK: - Contents of a disk

    /// Sizes of a store, of the log beside it, and of an entry, in bytes. Only their proportions are realistic.
    private static let storeBytes = 10_000_000
    private static let logBytes = 1_000_000
    private static let entryBytes = 100
    /// Number of entries that the log keeps for followers that are slightly behind.
    private static let entriesKept = 256

    /// Disk sizes with room for no copy, and for one copy, beside the store and its log.
    static var diskSizes: [Int] { [storeBytes * 3 / 2 + logBytes, storeBytes * 2 + logBytes] }

    /// Returns the bytes in use. All followers share one copy.
    private func used(by node: SimulatedNode) -> Int {
        let copies = node.leftCopies + (node.copies.isEmpty ? 0 : 1)
        return Self.storeBytes * (1 + copies) + node.store.current.entries.count * Self.entryBytes
    }

    /// Returns true if the disk has room for a copy and for the growth of the log beside it.
    func hasRoomForCopy(_ node: SimulatedNode) -> Bool {
        guard let diskSize, node.copies.isEmpty, shellBug != .copyWithoutRoom else { return true }
        return used(by: node) + Self.storeBytes + Self.logBytes / 2 <= diskSize
    }

    /// Checks that a node does not fill its own disk. It would end, and so would every leader after it.
    func checkDiskUse(_ node: SimulatedNode) throws(Violation) {
        guard let diskSize, used(by: node) > diskSize else { return }
        throw Violation(
            "room on the disk",
            "\(node.id) has filled its disk with \(node.store.current.entries.count) entries, copies for "
                + "\(node.copies.keys.sorted()) and \(node.leftCopies) that were left behind")
    }

    /// Cuts the log behind the applied entries if space is limited, as `LogCompactionPolicy` does.
    func cutLog(_ node: SimulatedNode, _ application: Replica.CommittedRange) {
        guard diskSize != nil, application.first.previous.number / 64 != application.last.number / 64 else { return }
        enqueue(.compact(through: node.replica.compactionPoint(entriesMax: Self.entriesKept)), for: node)
    }

    // MARK: - Turns on a full disk, as in `CentreNode`

    /// Runs a turn that meets a full disk. Returns false if the turn stores nothing.
    ///
    /// The messages of the turn leave, because they promise nothing that the turn would store. A leader with followers
    /// may have sent entries in this way, so the process ends. Any other node returns to its state before the turn, and
    /// accepts nothing until there is space.
    func turnOnFullDisk(_ node: SimulatedNode) throws(Violation) -> Bool {
        let before = node.replica
        let inputs = node.inbox
        let effects = node.replica.step(inputs)
        let hasLed = !before.followers.isEmpty || !node.replica.followers.isEmpty
        let stores = effects.contains { effect in
            switch effect {
            case .persist, .apply: true
            default: false
            }
        }
        if stores, shellBug == .fullTurnNotUndone {
            node.inbox = []
        } else {
            node.replica = before
        }
        guard stores else { return false }
        say("\(node.id) finds its disk full")
        for case .send(let message) in effects { try send(message, from: node) }
        guard !hasLed else {
            try crash(node, restartAfter: Int(node.fullUntil - agenda.now))
            return true
        }
        node.isWaitingForSpace = true
        node.pausedUntil = max(node.pausedUntil, node.fullUntil)
        agenda.add(.turn(node, run: node.run), after: Int(node.fullUntil - agenda.now))
        return true
    }

    /// Removes inputs that arrived while the disk was full. Requests were refused; messages and ticks are lost.
    func handleWhileDiskFull(_ node: SimulatedNode) throws(Violation) {
        node.isWaitingForSpace = false
        let inputs = node.inbox
        node.inbox = []
        for input in inputs {
            switch input {
            case .received, .tick, .unreachable, .transfer: continue
            case .propose(let context, _), .change(let context, _, _, _), .read(let context):
                callers.isAnswered(context)
                try oracle.isRefused(context)
            default: node.inbox.append(input)
            }
        }
    }
}
