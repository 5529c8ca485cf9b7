import Records
import Uplink

/// Session with one territory's node.
struct TerritorySession: Sendable {
    var peer: CentrePeer
    var receiver: UplinkReceiver
    /// Random session token for the welcome of this session. It is used once.
    var pass: [UInt8]
    var carrier: LogDeliverySession

    var isStreaming: Bool { receiver.state == .streaming }

    /// Author that the centre has welcomed; nil before that.
    var author: AuthorNumber? { receiver.author.map { AuthorNumber($0) } }

    /// Returns the author of the session. Before the welcome, that is the seat that the hello or the certificate names.
    fileprivate func author(in seats: CentreSeats) -> AuthorNumber? {
        if let author { return author }
        if let named = receiver.named.map({ AuthorNumber($0) }), seats[named]?.territory == peer.territory {
            return named
        }
        return seats.author(namedBy: peer)
    }
}

/// Sessions with the territories' nodes, and what the centre last learned of each node.
struct TerritoryLinks: Sendable {
    private var links: [Session: TerritorySession] = [:]
    private(set) var contacts: [AuthorNumber: CentreContact] = [:]

    subscript(session: Session) -> TerritorySession? { links[session] }

    /// Open sessions in ascending order.
    var sessions: [Session] { links.keys.sorted { $0.number < $1.number } }

    /// Returns the sessions of this author, in ascending order.
    func sessions(of author: AuthorNumber) -> [Session] {
        links.filter { $0.value.author == author }.keys.sorted { $0.number < $1.number }
    }

    /// Territories with an open session, in ascending order.
    var territories: [String] { Set(links.values.map(\.peer.territory)).sorted() }

    mutating func open(_ session: Session, _ link: TerritorySession) { links[session] = link }

    mutating func keep(_ carrier: LogDeliverySession, of session: Session) { links[session]?.carrier = carrier }

    /// True if a node of this author has a session, or waits for the answer to its hello.
    func isClaimed(_ author: AuthorNumber) -> Bool {
        links.values.contains { link in
            if case .judging(let hello) = link.receiver.state {
                hello.author == author.number
            } else {
                link.author == author
            }
        }
    }

    /// Changes a session's receiver. Returns the actions that the caller must perform.
    mutating func change(
        _ session: Session, _ body: (inout UplinkReceiver) -> [UplinkReceiver.Action]
    ) -> [UplinkReceiver.Action] {
        guard var link = links[session] else { return [] }
        defer { links[session] = link }
        return body(&link.receiver)
    }

    mutating func remove(_ session: Session, _ seats: CentreSeats) -> TerritorySession? {
        guard let link = links.removeValue(forKey: session) else { return nil }
        if let author = link.author(in: seats), sessions(of: author).isEmpty {
            contacts[author]?.isConnected = false
            contacts[author]?.connectedMilliseconds = nil
        }
        return link
    }

    mutating func noteCopy(of author: AuthorNumber, _ moment: Moment) {
        contacts[author]?.copyMilliseconds = moment.wallMilliseconds
    }

    /// - Returns: the author whose contact was changed.
    @discardableResult
    mutating func updateContact(
        _ session: Session, _ seats: CentreSeats, _ moment: Moment, _ change: (inout CentreContact) -> Void
    ) -> AuthorNumber? {
        // Refusing a clone must not change the contact of the node that is connected.
        guard let author = links[session]?.author(in: seats), sessions(of: author).allSatisfy({ $0 == session })
        else { return nil }
        var contact = contacts[author] ?? CentreContact(isConnected: true, heardMilliseconds: 0, refusal: nil)
        contact.heardMilliseconds = moment.wallMilliseconds
        change(&contact)
        contact.isConnected = contact.refusal == nil
        let since = contact.connectedMilliseconds ?? moment.wallMilliseconds
        contact.connectedMilliseconds = contact.isConnected ? since : nil
        contacts[author] = contact
        return author
    }
}
