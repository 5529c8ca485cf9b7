/// A scanned JSON text as a flat list of nodes with ranges into the bytes. Scanning copies and decodes nothing. The
/// next document reuses the list, so scanning allocates memory only while the list grows.
///
/// The node of an object is followed by name, value, name, value… The node of an array is followed by its elements.
/// `Node.next` skips a node and everything in it.
package struct Tape: Sendable {
    package enum Kind: UInt8, Sendable {
        case object, array, string, number, `true`, `false`, null
    }

    package struct Node: Sendable {
        package var kind: Kind
        /// True if the string must be decoded. Without escapes its bytes are its text.
        package var hasEscapes: Bool
        /// Position of the first byte; for a string, of the first byte after the quote.
        package var start: UInt32
        /// Position after the last byte; for a string, position of the closing quote.
        package var end: UInt32
        /// Position of the next node that is not inside this one.
        package var next: UInt32
        /// Number of members or elements. For the name of a member: hash of the name.
        package var count: UInt32
    }

    /// Limits of a document (design, "Formats").
    package static let depthLimit = 32
    package static let sizeLimit = 256 * 1024

    package private(set) var nodes: ContiguousArray<Node> = []
    /// Hashes and positions of the names of one large object, sorted to find duplicates.
    private var scratch: ContiguousArray<UInt64> = []

    package init() {
        nodes.reserveCapacity(256)
    }

    /// Scans one JSON text that fills `bytes`. White space around the text is allowed.
    ///
    /// - Parameter allowsControls: true if strings can contain control characters as escapes. No document can.
    /// - Throws: the first error, with its byte offset. `nodes` is then invalid.
    package mutating func scan(
        _ bytes: UnsafeBufferPointer<UInt8>, sizeLimit: Int = Tape.sizeLimit, allowsControls: Bool = false
    ) throws(ScanProblem) {
        guard bytes.count <= sizeLimit else { throw ScanProblem(.tooLarge, at: sizeLimit) }
        guard let base = bytes.baseAddress, !bytes.isEmpty else { throw ScanProblem(.empty, at: 0) }
        nodes.removeAll(keepingCapacity: true)
        // The cursor takes the list over and returns it, so that the list grows in place.
        var cursor = Cursor(
            base: base, count: bytes.count, allowsControls: allowsControls, nodes: nodes, scratch: scratch)
        nodes = []
        scratch = []
        defer {
            swap(&nodes, &cursor.nodes)
            swap(&scratch, &cursor.scratch)
        }
        cursor.skipSpace()
        guard cursor.at < cursor.count else { throw ScanProblem(.empty, at: cursor.at) }
        try cursor.value(depth: 1)
        cursor.skipSpace()
        guard cursor.at == cursor.count else { throw ScanProblem(.trailingBytes, at: cursor.at) }
    }
}

/// An error in a JSON text, with the position of the byte.
package struct ScanProblem: Error, Hashable, Sendable {
    package enum Code: String, Hashable, Sendable, CaseIterable {
        case empty = "J001"
        case tooLarge = "J002"
        case tooDeep = "J003"
        case unexpectedByte = "J004"
        case unfinished = "J005"
        case trailingBytes = "J006"
        case invalidUTF8 = "J007"
        case controlCharacter = "J008"
        case nul = "J009"
        case badEscape = "J010"
        case loneSurrogate = "J011"
        case badNumber = "J012"
        case duplicateName = "J013"
    }

    package var code: Code
    package var offset: Int

    package init(_ code: Code, at offset: Int) {
        self.code = code
        self.offset = offset
    }
}
