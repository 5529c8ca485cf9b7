import Consensus
import Foundation
import Law
import Roles
import Simulation
import Storage

/// Texts that look like stored frames, and bytes that change on the disk of a stopped node, in seeds from
/// `withHostileTexts` on.
extension SystemWorld {
    /// The first seed with these events. Earlier seeds keep the events that they had.
    package static let withHostileTexts: UInt64 = 9_000_000_000

    var hasHostileTexts: Bool { has(.hostileTexts) }

    // MARK: - Cards

    /// Returns a document whose clear text looks like a part of a file. Every copy of a document gets the same text.
    func hostile(_ document: CheckedDocument) -> CheckedDocument {
        guard hasHostileTexts, let field = document.kind.field(path: "case_body") else { return document }
        reach(.hostileTexts)
        let sum = document.document.utf8.reduce(0) { $0 + Int($1) }
        let text = sum % 4 == 0 ? HostileText.all[sum / 4 % HostileText.all.count] : HostileText.frame(shift: sum / 4)
        var document = document
        document.values.removeAll { $0.field == field.number }
        let place = document.values.firstIndex { $0.field > field.number } ?? document.values.count
        document.values.insert(FieldValue(field: field.number, value: .text(text)), at: place)
        return document
    }

    // MARK: - A changed byte

    /// Stops a voter in order and changes one byte of the last frame in its Raft log. The frame can hold a vote or an
    /// acknowledged entry, so this counts as a lost disk.
    func damage(_ host: CentreHost, _ dice: inout SplitMix) throws {
        guard host.isUp, canLose(host), let written = host.log?.written else { return }
        try host.close()
        // The last eight bytes can be padding.
        let place = written.bytes - 8 - dice.next(in: 1...96)
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: written.file))
        try file.seek(toOffset: UInt64(place))
        let byte = try file.read(upToCount: 1)?.first ?? 0
        try file.seek(toOffset: UInt64(place))
        try file.write(contentsOf: [byte ^ (1 << UInt8(dice.next(below: 8)))])
        try file.close()
        host.isDamaged = true
        reach(.damagedLogs)
        say("centre-\(host.id) stops, and byte \(place) of its Raft log changes")
        breakLines { $0.centre === host }
        agenda.add(.startCentre(host), after: dice.next(in: 1_000...2_000_000))
    }

    /// Returns true if the other voters are a quorum without this one, and no other node left the group for good.
    func canLose(_ host: CentreHost) -> Bool {
        guard !isHealing, !host.isRetired, let group = leader?.role?.replica.committedMembership, !group.isJoint else {
            return false
        }
        return group.voters.count > 2 && group.isVoter(host.id)
            && !centres.contains {
                ($0.isRetired || $0.isDamaged || $0.isRestored && !$0.isUp) && group.isMember($0.id)
            }
    }

    /// Starts a node. Returns false if the node refuses its damaged log.
    func startsWithLog(_ host: CentreHost) throws -> Bool {
        do {
            try host.start()
        } catch StorageError.damagedLog where host.isDamaged {
            return false
        }
        // Applied entries can be lost. The header of their frame then still holds the vote.
        // The head of a segment only repeats the segments before it.
        guard !host.isDamaged || host.log?.hasDamagedHead == true || host.log?.mended.isEmpty == false else {
            throw Violation("storage", "centre-\(host.id) starts, but the last frame of its Raft log was damaged")
        }
        host.isDamaged = false
        return true
    }
}
