import Vault

/// `POST /v1/bundles/export` and `/v1/bundles/receipt`: requests one part of a bundle or receipt.
package struct BundlePartQuestion: PlainRequest, DescribedValue {
    package static let schema = Schema("BundlePartRequest", Self.self)

    /// Addressee of a receipt: the newest node of a territory, or the node with this author number.
    package var territory: String?
    package var author: UInt64?
    /// `last` of the previous part. Nil for the first part, except if the export of a log begins at a chosen entry.
    package var after: UInt64?
    /// `until` of the first part; nil for the first part.
    package var until: UInt64?
    /// Approximate number of bytes of entries in the part.
    package var bytes: UInt64?
    /// Request for a part with messages: `start`, or `step` of the previous part. These parts precede all others.
    @OptionalMember package var step: String = ""

    package static let firstStep = "start"

    package init(
        territory: String? = nil, author: UInt64? = nil, after: UInt64? = nil, until: UInt64? = nil,
        bytes: UInt64? = nil, step: String = ""
    ) {
        self.step = step
        self.territory = territory
        self.author = author
        self.after = after
        self.until = until
        self.bytes = bytes
    }
}

/// Frame of a bundle, with the range of its entries.
package struct BundlePartAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("BundlePart", Self.self)

    package var author: UInt64
    package var first: UInt64
    /// Last entry of the frame; `first` - 1 if the frame has no entries.
    package var last: UInt64
    /// Last entry of the whole bundle. The frame that ends with it is the final one.
    package var until: UInt64
    /// Empty in a part with messages if the other end cannot read any.
    @HexMember package var frame: [UInt8]
    /// Value that requests the next part with messages; empty after the last one.
    @OptionalMember package var step: String = ""
    /// True if no entries or downlink items follow the messages.
    @OptionalMember package var isFinal: Bool = false
    /// Advice about further exchanges; empty if none is needed.
    @OptionalMember package var next: String = ""

    package init(author: UInt64, first: UInt64, last: UInt64, until: UInt64, frame: [UInt8]) {
        self.author = author
        self.first = first
        self.last = last
        self.until = until
        self.frame = frame
    }

    /// Creates a part with messages.
    package init(author: UInt32, messages frame: [UInt8], step: String = "", isFinal: Bool = false, next: String = "") {
        self.init(author: UInt64(author), first: 1, last: 0, until: 0, frame: frame)
        self.step = step
        self.isFinal = isFinal
        self.next = next
    }
}

/// Property whose member is a text of hexadecimal digits.
@propertyWrapper package struct HexMember: MemberWrapper {
    package var wrappedValue: [UInt8]

    package init(wrappedValue: [UInt8]) { self.wrappedValue = wrappedValue }

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        guard let bytes = Hex.decode(try String.read(json)) else {
            throw ContractError("Hexadecimal digits are expected.")
        }
        return Self(wrappedValue: bytes)
    }

    package var member: JSONValue? { .string(Hex.encode(wrappedValue)) }
    package static var shape: Shape { .string }
    package static var blank: Self { Self(wrappedValue: []) }
}

/// `POST /v1/bundles/import`: the result for one frame.
package struct BundleImportAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("BundleImport", Self.self)

    package enum Outcome: String, CaseIterable, MemberValue {
        /// The frame is valid and could be imported.
        case sound
        /// The centre has the log to the end of the frame or further.
        case taken
        /// The frame is staged until earlier entries arrive, or until the centre can import it.
        case waits
    }

    package var author: UInt64
    package var territory: String
    package var first: UInt64
    package var last: UInt64
    package var outcome: Outcome
    /// Last entry of the log that the centre is known to have.
    package var frontier: UInt64
    /// Entries that must arrive before all staged entries can be imported, in ascending order.
    package var missing: [ClosedRange<UInt64>]
    /// Last position of the downlink that a territory's node has stored; 0 at the centre.
    package var downlink: UInt64
    /// True if the node restarts now. The next frame must wait until the node answers again.
    @OptionalMember package var restarts: Bool = false
    /// Advice about further exchanges; empty if none is needed.
    @OptionalMember package var next: String = ""

    package init(
        author: UInt64, territory: String, first: UInt64, last: UInt64, outcome: Outcome, frontier: UInt64,
        missing: [ClosedRange<UInt64>] = [], downlink: UInt64 = 0
    ) {
        self.author = author
        self.territory = territory
        self.first = first
        self.last = last
        self.outcome = outcome
        self.frontier = frontier
        self.missing = missing
        self.downlink = downlink
    }
}

/// `POST /v1/bundles/rekey`.
package struct BundleRekeyRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("BundleRekeyRequest", Self.self)

    /// True if the centre destroys all earlier keys and so refuses bundles for them.
    package var isClosing: Bool

    package init(isClosing: Bool) { self.isClosing = isClosing }
}

/// `GET /v1/bundles`.
package struct BundlesAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Bundles", Self.self)

    package struct Staged: PlainAnswer {
        package var author: UInt64
        package var territory: String
        package var frontier: UInt64
        package var pieces: UInt64
        package var bytes: UInt64
        package var last: UInt64
        package var missing: [ClosedRange<UInt64>]

        package init(
            author: UInt64, territory: String, frontier: UInt64, pieces: UInt64, bytes: UInt64, last: UInt64,
            missing: [ClosedRange<UInt64>]
        ) {
            self.author = author
            self.territory = territory
            self.frontier = frontier
            self.pieces = pieces
            self.bytes = bytes
            self.last = last
            self.missing = missing
        }
    }

    /// Epoch of the key for new bundles; 0 if this node has none.
    package var epoch: UInt64
    /// Oldest epoch whose bundles the centre can still decrypt; 0 at a territory.
    package var openFrom: UInt64
    package var staged: [Staged]

    package init(epoch: UInt64, openFrom: UInt64, staged: [Staged]) {
        self.epoch = epoch
        self.openFrom = openFrom
        self.staged = staged
    }
}

/// First and last entry of a range, as `[3, 9]`.
extension ClosedRange: MemberValue where Bound == UInt64 {
    package static func read(_ json: JSONValue?) throws(ContractError) -> ClosedRange<UInt64> {
        guard case .array(let ends) = json, ends.count == 2, case .integer(let first) = ends[0],
            case .integer(let last) = ends[1], first >= 0, last >= first
        else { throw ContractError("Pairs of whole numbers are expected.") }
        return UInt64(first)...UInt64(last)
    }

    package var member: JSONValue? { .array([.count(lowerBound), .count(upperBound)]) }
    package static var shape: Shape { .list(.count) }
    package static var blank: ClosedRange<UInt64> { 0...0 }
}
