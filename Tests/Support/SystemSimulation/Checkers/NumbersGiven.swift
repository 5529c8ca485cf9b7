import Records
import Roles
import Simulation
import Vault

/// Checks that a provisional number belongs to one document, over all branches of a log (design, "Formats"). Only a
/// node whose whole machine was restored or copied is exempt, because it cannot detect this. Such a node numbers
/// documents without the centre only if it has no line, and its log says so.
struct NumbersGiven {
    private struct Given {
        var digest: Digest
        var isExcused: Bool
    }

    private var given: [String: Given] = [:]
    /// Numbers that several documents have, because a machine was restored or copied as a whole.
    private var repeated: Set<String> = []

    mutating func wrote(_ line: WrittenLogs.Line, by host: TerritoryHost) throws {
        guard case .document(let document) = line.appended.entry.body else { return }
        let name = ProvisionalNumber(
            territory: host.name, kind: document.kind, number: document.number, seat: host.shard.seat.seat
        ).text
        if let before = given[name], before.digest != line.after {
            guard before.isExcused || host.isExcused else {
                throw Violation("numbers", "\(host.label) gives \(name) a second time")
            }
            repeated.insert(name)
        }
        given[name] = Given(digest: line.after, isExcused: host.isExcused)
    }

    /// True if a number leads to one document only.
    func isUnique(_ number: ProvisionalNumber) -> Bool { !repeated.contains(number.text) }
}
