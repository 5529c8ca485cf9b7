import CentreState
package import Records
package import Storage
package import Uplink
import Vault
import Wire

extension CentreKeys {
    /// Returns the answer to a node that has got a new seat. The answer has the keys of the former logs, because a
    /// restored node lacks those of later seats and authorities.
    ///
    /// Each destroyed block adds nodes to a tree. If they are too many, the latest ones are sent: backups lack these.
    package func reseated(_ author: AuthorNumber, seat: UInt32, of territory: String) throws(StorageError) -> Reseated {
        var answer = Reseated(
            author: author.number, seat: seat, formers: try store.seating.formers(of: territory, before: author))
        guard store.levelInForce.current >= .fifth else { return answer }
        answer.keys = try copy(of: Set(answer.formers.map(\.author))).nodes.suffix(Reseated.keysMost).map {
            Reseated.Key(author: $0.author, node: KeyNode(depth: $0.depth, place: $0.place, key: $0.key))
        }
        return answer
    }
}
