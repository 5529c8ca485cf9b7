/// Past attempts of a node to rewrite its files with page checksums, and the rules for the next attempt.
package struct RewriteHistory: Hashable, Sendable {
    /// Decision of a start.
    enum Start: Hashable, Sendable {
        case rewrite
        /// The member serves its old files until the leader gives it a turn.
        case awaitTurn
        /// The last attempts were killed, so this start serves the old files.
        case skip
    }

    /// Size up to which the rewrite is so short that a member needs no turn.
    static let smallBytes: UInt64 = 64 << 20
    /// Number of successive killed attempts after which a start makes none.
    static let interruptionLimit: UInt64 = 3
    /// Time within which a start must follow its turn. A later start does not know that the other voters run.
    private static let turnMilliseconds: UInt64 = 600_000
    private static let longestPause: UInt64 = 7 * 86_400_000

    /// Number of turns so far. Successful ones count, too, because a snapshot can bring an old file back.
    private var turns: UInt64 = 0
    /// Number of successive attempts that began and did not end.
    private var interruptions: UInt64 = 0
    /// Time of the last turn, or of the last end of an attempt, in Unix milliseconds.
    private var lastMilliseconds: UInt64 = 0
    /// True from a turn until the next start.
    private var hasTurn = false

    init() {}

    /// Returns true if a quorum remains while this member is away. Otherwise each of its starts stops the centre
    /// anyway, and the stop is shortest if it rewrites then.
    package static func takesTurns(isVoter: Bool, voterCount: Int) -> Bool { !isVoter || voterCount > 2 }

    /// Returns the free space that the rewrite of a file needs: a copy, and a reserve for the rest of the machine.
    static func spaceNeeded(forBytes bytes: UInt64) -> UInt64 { bytes + bytes / 8 + 2 * DiskSpace.needed }

    /// Decides about a start that has found old files of this total size.
    mutating func start(bytes: UInt64, takesTurns: Bool, now: UInt64) -> Start {
        let isTurn = hasTurn && age(at: now) < Self.turnMilliseconds
        hasTurn = false
        if takesTurns, bytes > Self.smallBytes {
            if isTurn { return .rewrite }
            // The pause before the next turn begins when a killed member is back.
            if interruptions > 0 { (interruptions, lastMilliseconds) = (0, now) }
            return .awaitTurn
        }
        guard interruptions >= Self.interruptionLimit else { return .rewrite }
        interruptions = Self.interruptionLimit - 1
        return .skip
    }

    mutating func beginAttempt() { interruptions += 1 }

    mutating func endAttempt(at now: UInt64) { (interruptions, lastMilliseconds) = (0, now) }

    /// Returns false during the pause after a turn: a minute at first, then four times as long each time, up to a week.
    func allowsTurn(at now: UInt64) -> Bool {
        turns == 0 || age(at: now) >= min(Self.longestPause, 60_000 << (2 * min(turns - 1, 8)))
    }

    mutating func takeTurn(at now: UInt64) { (turns, lastMilliseconds, hasTurn) = (turns + 1, now, true) }

    /// A clock that was set back must not extend a pause or a turn without limit.
    private func age(at now: UInt64) -> UInt64 { max(now, lastMilliseconds) - min(now, lastMilliseconds) }
}

extension RewriteHistory {
    /// Content of the file that holds the history.
    var text: String { "\(turns) \(interruptions) \(lastMilliseconds) \(hasTurn ? 1 : 0)\n" }

    init?(text: String) {
        let numbers = text.split(whereSeparator: \.isWhitespace).compactMap { UInt64($0) }
        guard numbers.count == 4, numbers.allSatisfy({ $0 < 1 << 60 }) else { return nil }
        self.init()
        (turns, interruptions, lastMilliseconds, hasTurn) = (numbers[0], numbers[1], numbers[2], numbers[3] == 1)
    }
}
