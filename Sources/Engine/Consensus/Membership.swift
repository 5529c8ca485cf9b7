/// Members of the group. A change creates a new value, which is appended to the log as an entry. The newest value in
/// the log is in force, committed or not (thesis §4.1).
///
/// `outgoing` is empty except in a joint phase (thesis §4.3). Then elections and commits need a majority of `voters`
/// *and* a majority of `outgoing`. All lists are sorted.
package struct Membership: Hashable, Sendable {
    /// Voters; in a joint phase, the new ones.
    package private(set) var voters: [ReplicaID]
    /// Old voters during a joint phase.
    package private(set) var outgoing: [ReplicaID]
    /// Members that receive the log and have no vote.
    package private(set) var learners: [ReplicaID]
    /// Old voters that become learners when the joint phase ends. Until then they still count in `outgoing`.
    package private(set) var demoted: [ReplicaID]
    /// Highest member number ever assigned. A number up to it without a member was removed, and never returns.
    package private(set) var highest: ReplicaID
    /// Numbers above `highest` that were removed before they became members. Raising `highest` instead would also
    /// retire the lower numbers that still wait to be added.
    package private(set) var retired: [ReplicaID] = []

    /// Sorts the lists and removes duplicates. Raises `highest` to the highest member.
    package init(
        voters: [ReplicaID], outgoing: [ReplicaID] = [], learners: [ReplicaID] = [], demoted: [ReplicaID] = [],
        highest: ReplicaID = 0, retired: [ReplicaID] = []
    ) {
        self.voters = Membership.sorted(voters)
        self.outgoing = Membership.sorted(outgoing)
        self.learners = Membership.sorted(learners)
        self.demoted = Membership.sorted(demoted)
        self.highest = highest
        let limit = max(highest, members.last ?? 0)
        self.highest = limit
        self.retired = Membership.sorted(retired.filter { $0 > limit })
    }

    /// Membership of a replica before its first entry or snapshot. Such a replica neither votes nor becomes a
    /// candidate.
    package static let empty = Membership(voters: [])

    package var isEmpty: Bool { voters.isEmpty }

    package var isJoint: Bool { !outgoing.isEmpty }

    /// Members that receive the log, with or without a vote, in ascending order.
    package var members: [ReplicaID] { Membership.sorted(voters + outgoing + learners + demoted) }

    /// True if `id` counts in a quorum.
    package func isVoter(_ id: ReplicaID) -> Bool { voters.contains(id) || outgoing.contains(id) }

    package func isMember(_ id: ReplicaID) -> Bool {
        isVoter(id) || learners.contains(id) || demoted.contains(id)
    }

    /// True if `id` is no member and can never become one.
    package func isRetired(_ id: ReplicaID) -> Bool {
        !isEmpty && id <= highest && !isMember(id) || retired.contains(id)
    }

    /// True if `id` is the only voter.
    package func isSoleVoter(_ id: ReplicaID) -> Bool { voters == [id] && outgoing.isEmpty }

    static func sorted(_ ids: [ReplicaID]) -> [ReplicaID] {
        var result: [ReplicaID] = []
        for id in ids.sorted() where result.last != id {
            result.append(id)
        }
        return result
    }
}

// MARK: - Bytes (form: see `RaftEntry.Payload`)

extension Membership {
    package var bytes: [UInt8] {
        var result: [UInt8] = [retired.isEmpty ? 0 : 1]
        Membership.put(highest.number, into: &result)
        for list in [voters, outgoing, learners, demoted] + (retired.isEmpty ? [] : [retired]) {
            result.append(UInt8(list.count))
            for id in list {
                Membership.put(id.number, into: &result)
            }
        }
        return result
    }

    package init?(bytes: [UInt8]) {
        var rest = bytes[...]
        self.init(reading: &rest)
        guard rest.isEmpty else { return nil }
    }

    /// Reads a membership from the start of `rest`, and removes its bytes.
    init?(reading rest: inout ArraySlice<UInt8>) {
        let start = rest
        guard let form = rest.popFirst(), form <= 1, let highest = Membership.take(&rest) else { return nil }
        var lists: [[ReplicaID]] = []
        for _ in 0..<4 + Int(form) {
            guard let count = rest.popFirst() else { return nil }
            var list: [ReplicaID] = []
            for _ in 0..<count {
                guard let number = Membership.take(&rest) else { return nil }
                list.append(ReplicaID(number))
            }
            lists.append(list)
        }
        self.init(
            voters: lists[0], outgoing: lists[1], learners: lists[2], demoted: lists[3], highest: ReplicaID(highest),
            retired: form == 0 ? [] : lists[4])
        guard bytes.elementsEqual(start.dropLast(rest.count)) else { return nil }
    }

    private static func put(_ number: UInt64, into bytes: inout [UInt8]) {
        for shift in stride(from: 56, through: 0, by: -8) {
            bytes.append(UInt8(truncatingIfNeeded: number >> UInt64(shift)))
        }
    }

    private static func take(_ bytes: inout ArraySlice<UInt8>) -> UInt64? {
        guard bytes.count >= 8 else { return nil }
        let number = bytes.prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        bytes = bytes.dropFirst(8)
        return number
    }
}
