import Law
import Synchronization

/// Remembers the fields about the sender from each officer's last card, so that no officer types them for every card.
///
/// Nothing is written to the disk. After a restart of the node, the first card asks again.
final class CardMemory: Sendable {
    static let shared = CardMemory()

    private let cards = Mutex<[String: TypedCard]>([:])
    private static let officersMost = 10_000

    func last(of login: String) -> TypedCard { cards.withLock { $0[login] } ?? TypedCard() }

    /// Keeps the texts of the fields that describe a document and its sender, and not the case or a person.
    func keep(_ typed: TypedCard, of kind: CardKind, for login: String) {
        let fields = kind.fields.filter { field in
            field.isOfAct && CardLayout.isWritable(field) && field.role != .documentDay
                && (field.requirement == .required || field.role == .official)
        }
        cards.withLock { cards in
            if cards.count >= Self.officersMost { cards = [:] }
            cards[login] = typed.only(fields)
        }
    }
}
