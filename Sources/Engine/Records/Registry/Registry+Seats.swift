/// Rules by which a node gets an author number and a seat.
extension Registry {
    /// Join token, or the secret of an earlier new seat, as the centre stores it.
    package struct Token: Hashable, Sendable {
        package var role: String
        package var territory: String
        package var expiresMilliseconds: UInt64
        /// Author that was created with this token. A token creates at most one author.
        package var user: AuthorNumber?
        /// Seat of this author in its territory. Nil for an unused token and for a node of the centre.
        package var seat: UInt32?

        package init(
            role: String, territory: String, expiresMilliseconds: UInt64, user: AuthorNumber? = nil, seat: UInt32? = nil
        ) {
            self.role = role
            self.territory = territory
            self.expiresMilliseconds = expiresMilliseconds
            self.user = user
            self.seat = seat
        }
    }

    /// Checks whether a token admits a new node.
    ///
    /// - Parameter now: the leader's clock, in milliseconds since 1970.
    package func checkJoin(
        role: String, territory: String, token: Token?, now: UInt64
    ) throws(Refusal) {
        guard let token else { throw Refusal("token-unknown", "the centre gave out no such token") }
        guard token.user == nil else {
            throw Refusal("token-used", "the token has been used: issue another one")
        }
        guard token.expiresMilliseconds >= now else {
            throw Refusal("token-expired", "the token has expired, or a node has joined since: issue another one")
        }
        guard token.role == role, token.territory == territory else {
            throw Refusal(
                "token-role", "the token is for \(token.role) \(token.territory), not for \(role) \(territory)")
        }
        guard !isClosed(territory) else {
            throw Refusal("territory-closed", "\(territory) was closed: no node of it can join")
        }
    }

    /// Answer to a node that asks for a new seat in place of its former one.
    package enum Reseating: Hashable, Sendable {
        /// The same request was granted before. The node gets the same answer, so a lost response wastes no author
        /// number.
        case repeated(author: AuthorNumber, seat: UInt32)
        /// A new author replaces these authors, in ascending order.
        case new(replacing: [AuthorNumber])
    }

    /// Decides on a new seat for a territory's node.
    ///
    /// - Parameters:
    ///   - former: the author whose log ends. After the loss of a disk, 0 ends all logs of the territory.
    ///   - token: the token or secret of the request. Nil if the centre does not know it.
    ///   - now: the leader's clock, in milliseconds since 1970.
    package func reseat(
        _ territory: String, former: AuthorNumber, cause: ReseatCause, token: Token?, now: UInt64
    ) throws(Refusal) -> Reseating {
        if let token, token.territory != territory {
            throw Refusal("token-role", "the token is for \(token.territory), not for \(territory)")
        }
        if let token, let user = token.user { return try repeated(user, seat: token.seat, cause: cause) }
        // A restored node of a closing office needs a new seat to deliver its entries.
        guard !isClosed(territory) || cause != .rebuilt && authors[former].map({ $0.closed == nil }) == true else {
            throw Refusal("closed", "\(territory) was closed: no node of it is seated")
        }
        let own = authors.filter { $0.value.territory == territory }
        if cause == .rebuilt {
            guard let token else { throw Refusal("token-unknown", "the centre gave out no such token") }
            guard token.expiresMilliseconds >= now else {
                throw Refusal("token-expired", "the token has expired, or a node has joined since: issue another one")
            }
            guard !own.isEmpty else {
                throw Refusal("nothing-to-rebuild", "\(territory) was never seated: join without --rebuild")
            }
        }
        let open = own.filter { $0.value.successor == nil }.keys.sorted()
        if cause == .rebuilt, former.number == 0 { return .new(replacing: open) }
        guard open.contains(former) else { throw succeeded(territory) }
        if cause != .rebuilt, let closed = own[former]?.closed { throw Refusal("closed", closed) }
        return .new(replacing: [former])
    }

    /// Returns the closed logs that a node continues if it joins without replacing another, in ascending order.
    package func orphans(of territory: String) -> [AuthorNumber] {
        authors.filter { $1.territory == territory && $1.closed != nil && $1.successor == nil }.keys.sorted()
    }

    /// Answers a request whose token or secret has created an author before. A node may repeat a request with the
    /// secret of its seed. A token from an operator works once.
    private func repeated(
        _ author: AuthorNumber, seat: UInt32?, cause: ReseatCause
    ) throws(Refusal) -> Reseating {
        guard cause != .rebuilt, let known = authors[author], let seat else {
            throw Refusal("token-used", "the token has been used: issue another one")
        }
        // After the refusal `token-used` the node would repeat its request without end.
        guard known.successor == nil else { throw succeeded(known.territory) }
        return .repeated(author: author, seat: seat)
    }

    private func succeeded(_ territory: String) -> Refusal {
        let newest = authors.filter { $0.value.territory == territory }.keys.max()
        let name = newest.map { "author \($0.number)" } ?? "nobody"
        return Refusal("succeeded", "\(territory) goes on under \(name): this copy of its node is fenced")
    }
}
