import CentreState
import Logging
package import Records
package import Storage
package import Uplink
import Vault
import Wire

extension CentreKeys {
    /// Returns the answer to a node that has got a new seat. The answer has the keys of its territory's logs, because a
    /// restored node lacks those of later seats and CAs.
    package func reseated(_ author: AuthorNumber, seat: UInt32, of territory: String) throws(StorageError) -> Reseated {
        var answer = Reseated(
            author: author.number, seat: seat, formers: try store.seating.formers(of: territory, before: author))
        let copied = try latestKeys(of: Set(store.seating.others(beside: author).map(\.author)))
        answer.keys = (copied + (try latestKeys(of: Set(answer.formers.map(\.author))))).suffix(Reseated.keysMost)
        return answer
    }

    /// Returns the keys that CA rotations created for the other logs of an author's territory. A partner may have
    /// encrypted blocks with keys from a rotation that this author's node missed.
    func replacedKeys(beside author: AuthorNumber) throws(StorageError) -> [KeyringCopy.Node] {
        let nodes = try copy(of: Set(store.seating.others(beside: author).map(\.author))).nodes
        // Rotations use the upper half of a tree.
        return nodes.filter { $0.depth > 0 && $0.place >> ($0.depth - 1) == 1 }.suffix(Reseated.keysMost)
    }

    /// Adds the keys to the logs that are marked with `hasKeys`. A log whose keys cannot be read loses the mark, and
    /// its node gets them in its next session.
    package func addingKeys(to logs: [TerritoryLog]) -> [TerritoryLog] {
        logs.map { log in
            guard log.hasKeys else { return log }
            var log = log
            do throws(StorageError) {
                log.keys = try latestKeys(of: [log.author])
            } catch {
                logger.error("the keys of author \(log.author) cannot be sent to its territory: \(error)")
            }
            log.hasKeys = !log.keys.isEmpty
            return log
        }
    }

    /// Returns the keys of these authors. Each destroyed block adds nodes to a tree. If they are too many for a
    /// message, the latest ones are returned: backups and the answer to a join lack these.
    private func latestKeys(of authors: Set<UInt32>) throws(StorageError) -> [Reseated.Key] {
        try copy(of: authors).nodes.suffix(Reseated.keysMost).map {
            Reseated.Key(author: $0.author, node: KeyNode(depth: $0.depth, place: $0.place, key: $0.key))
        }
    }
}
