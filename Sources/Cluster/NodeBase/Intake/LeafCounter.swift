package import Storage
import Synchronization
package import Vault

/// Source of key numbers for an author's blocks. No number is returned twice, but numbers can be skipped
/// (design, "Intake").
///
/// A mark in the keyring is the end of the reserved numbers. It is raised durably before a number beyond it is used.
/// Each start continues behind the mark, so a crash loses at most one reservation of the 2^40 numbers.
///
/// Two copies of a directory begin with the same mark. A destruction at one copy would delete the key of another
/// person's block at the other copy, if both used one number. So each start skips a random count of numbers. So
/// does the first draw after a jump of the clock, which cannot wait for the restart (`ClockJumps`).
package final class LeafCounter: Sendable {
    /// Count of numbers that are reserved at once.
    package static let reservation: UInt64 = 1 << 22
    /// Limit for the numbers that a start skips. With a thousand blocks in each of two copies, one in 8,000 pairs uses
    /// a number twice. The numbers last for 80,000 starts.
    private static let skipLimit: UInt64 = 1 << 24
    private static let markName = "leaves"
    /// Name of the least number that the next start may use.
    package static let leastName = "least leaf"

    private struct State {
        var next: UInt64
        var end: UInt64
        var jumps: ClockJumps
        var hasSkipped = false
    }

    private let keyring: Keyring
    private let state: Mutex<State>

    package init(keyring: Keyring, jumps: ClockJumps = ClockJumps()) throws(StorageError) {
        self.keyring = keyring
        let last = try keyring.secret(Self.markName).map(Self.number) ?? 0
        let mark = max(last, try keyring.secret(Self.leastName).map(Self.number) ?? 0)
        state = Mutex(State(next: mark, end: mark, jumps: jumps))
    }

    /// Returns the next number.
    func draw() throws(StorageError) -> UInt64 {
        try state.withLock { state throws(StorageError) in
            if state.jumps.hasJumped() { (state.end, state.hasSkipped) = (state.next, false) }
            if state.next == state.end {
                let next = state.next + (state.hasSkipped ? 0 : SystemRandom.number() % Self.skipLimit)
                try keyring.store(Self.bytes(next + Self.reservation), name: Self.markName)
                (state.next, state.end, state.hasSkipped) = (next, next + Self.reservation, true)
            }
            defer { state.next += 1 }
            return state.next
        }
    }

    /// Skips all numbers below `number`, because earlier leaders of the centre have used them.
    package func advance(to number: UInt64) {
        state.withLock { state in
            guard number > state.next else { return }
            state.next = number
            // Drop the present reservation, so that the next draw reserves numbers from here on.
            state.end = number
        }
    }

    /// Replaces the keys of later blocks. The next start seals with them, and uses only their numbers.
    package static func replaceKeys(by nodes: [(author: UInt32, node: KeyNode)], in keyring: Keyring)
        throws(StorageError)
    {
        guard let least = nodes.first?.node.leaves.lowerBound, try keyring.replace(by: nodes) else { return }
        try keyring.store(bytes(least), name: leastName)
    }

    private static func bytes(_ number: UInt64) -> [UInt8] {
        (0..<8).map { UInt8(truncatingIfNeeded: number >> UInt64(56 - 8 * $0)) }
    }

    private static func number(_ bytes: [UInt8]) -> UInt64 {
        bytes.reduce(0) { $0 << 8 | UInt64($1) }
    }
}
