/// Terms on which a node keeps something for an officer.
struct Keeping: Sendable {
    let login: String
    /// Person to whom the login belonged, as in `Visitor`.
    let person: String
    let since: UInt64
    let until: UInt64
    /// Number of the acts about personal data that the item has followed; nil if it shows no person.
    var acts: Int?
}

extension Keeping {
    init(for visit: Visit, milliseconds: UInt64, acts: Int?) {
        self.init(
            login: visit.visitor.login, person: visit.visitor.person, since: visit.now,
            until: visit.now + milliseconds, acts: acts)
    }
}

protocol ShelfItem: Sendable {
    var keeping: Keeping { get set }
    /// Bytes that the item takes in memory.
    var size: Int { get }
}

/// Items that a node keeps for a while: begun forms, imports with refused rows, and answers. The same rule ends all.
///
/// An item ends after its time, and when another person gets its login. It loses persons and free texts with the next
/// act that blocks or destroys personal data. An act names records, so no node knows which items are about the same
/// person. If only those changed, their officers would learn whose data are blocked.
struct Shelf<Item: ShelfItem>: Sendable {
    /// Oldest first.
    var items: [Item] = []

    /// Applies the rule, and returns the items that have ended. Call this before every use of the items.
    ///
    /// - Parameters:
    ///   - acts: present number of acts about personal data.
    ///   - takePersons: removes persons and free texts from an item that an act has reached.
    @discardableResult
    mutating func tend(for visit: Visit, acts: Int, takePersons: (inout Item) -> Void) -> [Item] {
        func hasEnded(_ item: Item) -> Bool {
            let keeping = item.keeping
            return keeping.until <= visit.now
                || keeping.login == visit.visitor.login && keeping.person != visit.visitor.person
        }
        let ended = items.filter(hasEnded)
        items.removeAll(where: hasEnded)
        for place in items.indices where items[place].keeping.acts ?? acts != acts {
            items[place].keeping.acts = acts
            takePersons(&items[place])
        }
        return ended
    }

    /// Returns the items of the visitor, newest first.
    func items(of visit: Visit) -> [Item] { items.filter { $0.keeping.login == visit.visitor.login }.reversed() }

    /// Adds an item. Beyond a limit the oldest items are removed, first those of the same officer. The new item stays,
    /// because its officer is about to read it.
    ///
    /// - Parameter isFull: a further limit on all items.
    mutating func add(_ item: Item, ofOfficerMost: Int, bytesMost: Int, isFull: ([Item]) -> Bool) {
        items.append(item)
        let own = items.indices.filter { items[$0].keeping.login == item.keeping.login }
        if own.count > ofOfficerMost { items.remove(at: own[0]) }
        while items.count > 1, isFull(items) || items.reduce(0, { $0 + $1.size }) > bytesMost { items.removeFirst() }
    }

    /// Returns 128 random bits as 32 letters, for the address of an item.
    static func newKey() -> String {
        String((0..<32).map { _ in Character(Unicode.Scalar(UInt8.random(in: 97...112))) })
    }
}
