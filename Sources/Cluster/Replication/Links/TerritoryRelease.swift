import CentreState
package import Contract
import Law
import NodeBase
import Records
package import Roles
package import Storage
import StoreBase
import Uplink
import Wire

/// Program that a territory's node runs, and what the node lacks if the centre has another major version.
struct TerritoryRelease: Hashable {
    var software: String
    var level: Level

    /// Returns what the node lacks, with the next step. Nil for the centre's major version.
    ///
    /// - Parameters:
    ///   - node: name of the node in the text.
    ///   - editions: enacted editions in force.
    ///   - unsent: first downlink items that the node has not acknowledged.
    ///   - backlog: number of all such items.
    func warning(about node: String, editions: [EditionSource], unsent: [[UInt8]], backlog: UInt64) -> String? {
        if level.isNewer {
            return """
                \(node) runs \(software), and sends nothing to this older centre. It still registers cards. Upgrade \
                the centre: the node then sends them.
                """
        }
        guard level.isOlder else { return nil }
        guard level.isServedTerritory else {
            return """
                \(node) runs \(software) at level \(level.number), so the centre refuses its connection. It still \
                registers cards, but cannot send them or ask national questions. Install \(Release.software) there: \
                the node then sends all its cards.
                """
        }
        var sentences = ["\(node) runs \(software), so it checks cards without the rules of \(Release.software)."]
        let days = editions.filter { !level.knowsEdition(ofLevel: $0.level) }.map(\.from.text)
        if !days.isEmpty {
            sentences.append(
                """
                It may be unable to load the \(days.count == 1 ? "edition" : "editions") from \
                \(days.joined(separator: ", ")): `esep catalogue editions` there shows the editions in force.
                """)
        }
        let readable = DownlinkItem.readable(unsent, at: level).count
        if readable < unsent.count {
            let waiting = backlog - min(backlog, UInt64(readable))
            sentences.append(
                """
                It cannot read an item from the centre, so \(waiting) \(waiting == 1 ? "item waits" : "items wait"), \
                which can include numbers, restrictions and decisions.
                """)
        }
        return (sentences + ["Nothing is lost. Install \(Release.software) there."]).joined(separator: " ")
    }
}

extension CentreNode {
    /// Returns what a territory's node lacks because of its release, with the next step. Nil if the node has the
    /// centre's major version, or if its program is unknown.
    ///
    /// - Parameter report: last report of the node.
    package nonisolated func releaseWarning(
        of seat: CentreSeat, report: NodeReportAnswer?
    ) throws(StorageError) -> String? {
        guard let release = lines.releases.release(of: seat.name, in: seat.territory, report: report),
            release.level.isOlder || release.level.isNewer
        else { return nil }
        // A later decision replaces the edition with the same first day.
        let texts = Dictionary(try store.decisions().compactMap(\.decision.editionText).map { ($0.from, $0) }) { $1 }
        let backlog = seat.downlinkLast - min(seat.downlinkLast, seat.downlinkTaken)
        let unsent =
            try backlog == 0
            ? []
            : store.downlink(of: seat.territory, from: seat.downlinkTaken + 1, maximumBytes: UplinkLimits.downlinkBytes)
        return release.warning(
            about: "\(seat.name) of \(seat.territory)",
            editions: texts.values.sorted { $0.from < $1.from }.map(EditionSource.init), unsent: unsent,
            backlog: backlog)
    }
}
