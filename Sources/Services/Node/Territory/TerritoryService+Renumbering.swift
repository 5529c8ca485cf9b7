import Contract
import NodeBase
import Records
import Replication
import Roles
import StoreBase
import TerritoryShard

/// Confirmed numbers that a recovered centre has replaced. Printouts with such a number lead to another card.
extension TerritoryService {
    private static let warningMilliseconds: UInt64 = 90 * 86_400_000
    private static let maxWarnings = 20

    /// Returns the replaced numbers of a record's documents.
    func replacedNumbers(of record: ReadRecord) throws(NodeError) -> [String] {
        var numbers: [String] = []
        for at in record.documents.map(\.at) {
            let notices = try NodeError.translated(node.store.renumberings(at: at.index, limit: Self.maxWarnings))
            numbers += notices.filter { address(of: $0) == at }.map(\.formerNumber)
        }
        return numbers
    }

    func renumberingWarnings() throws(NodeError) -> [String] {
        let notices = try NodeError.translated(node.store.renumberings(limit: Self.maxWarnings + 1))
        var warnings: [Sentence] = []
        for notice in notices {
            let at = address(of: notice)
            // A damaged record must not hide the status, which has its own warning about damage.
            let record = at.flatMap { try? read(opening: $0) }
            let document = record?.documents.first { $0.at == at }
            guard let time = notice.milliseconds ?? document?.stamp.milliseconds,
                now() - min(now(), time) < Self.warningMilliseconds
            else { continue }
            let card = document.flatMap { record?.provisional(of: $0) } ?? "#\(notice.index)"
            warnings.append(
                """
                The card \(card) has a new confirmed number, because the centre lost data and gave \
                \(notice.formerNumber) to another card. Replace the printouts with that number.
                """)
        }
        if warnings.count > Self.maxWarnings {
            warnings[Self.maxWarnings] = "More cards have new numbers: `esep record show` prints the former ones."
        }
        return warnings.map(\.text)
    }

    /// A stored notice can lack its author. It can then also concern another node of this territory.
    private func address(of notice: RenumberingNotice) -> LogAddress? {
        if let author = notice.author { return LogAddress(author: AuthorNumber(author), index: notice.index) }
        guard node.seat.seat == 1, node.partner == nil else { return nil }
        return LogAddress(author: node.seat.author, index: notice.index)
    }
}
