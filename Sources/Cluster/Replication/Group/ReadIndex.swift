import Contract
import NodeBase
import Records
import Roles

/// Request of a follower or learner to the leader during a local read.
struct ReadIndexRequest: PlainAnswer {
    /// Audit log entry that names no person.
    struct Audit: PlainAnswer {
        var action: String
        var position: UInt64
        var terms: String
        var officer: String
        var basis: String
        var purpose: String

        var caller: Caller { Caller(officer: officer, basis: basis, purpose: purpose) }
    }

    /// First bytes of the request. A forwarded request begins with `{`.
    static let prefix = Array("read-index\n".utf8)
    /// Response to a request with an audit log entry, after the commit.
    static let committed = Array("committed".utf8)

    var member: UInt64
    /// Index that the leader must have applied before it responds.
    var minimum: UInt64 = 0
    /// Entry to commit. A request without an entry gets a `ReadIndex`.
    @OptionalMember var audit: Audit?
}

/// Applied index of a leader that a quorum has confirmed, with the leader's state that is not replicated.
struct ReadIndex: PlainAnswer {
    /// Part of a `CentreContact` that decides whether a territory's data are complete.
    struct Contact: PlainAnswer {
        var author: UInt64
        var connected: Bool
        var restoring: Bool
        @OptionalMember var last: UInt64?
        @OptionalMember var complete: UInt64?
    }

    var index: UInt64
    /// The leader's date, which decides whether a period has ended.
    var today: String
    var seats: [Contact]
    /// Territories with a refused log.
    @OptionalMember var refused: [String] = []

    var contacts: [AuthorNumber: CentreContact] {
        let pairs = seats.map { seat in
            let contact = CentreContact(
                isConnected: seat.connected, last: seat.last, completeMilliseconds: seat.complete,
                isRestoring: seat.restoring)
            return (AuthorNumber(UInt32(clamping: seat.author)), contact)
        }
        return Dictionary(pairs) { first, _ in first }
    }
}

extension ReadIndex {
    init(index: UInt64, today: String, contacts: [AuthorNumber: CentreContact], refused: [String] = []) {
        let seats = contacts.map { author, contact in
            Contact(
                author: UInt64(author.number), connected: contact.isConnected, restoring: contact.isRestoring,
                last: contact.last, complete: contact.completeMilliseconds)
        }
        self.init(index: index, today: today, seats: seats, refused: refused)
    }
}
