/// Pieces of one author's log from bundles (files for offline transfer). They can arrive in any order, and wait until
/// the frontier reaches them.
///
/// 1. A piece that ends at or before the frontier is dropped.
/// 2. A piece that continues the frontier and ends after it is taken. If there are several, the one that ends last is
///    taken. The reader skips the entries up to the frontier.
/// 3. Otherwise all pieces wait. `missing` names the entries between.
/// 4. The number of pieces and their bytes are limited. A piece whose entries are all stored already is not kept.
package struct BundleStaging: Sendable {
    package struct Piece: Hashable, Sendable {
        package var first: UInt64
        package var last: UInt64
        /// Name of the file.
        package var name: String
        package var bytes: Int

        package init(first: UInt64, last: UInt64, name: String, bytes: Int) {
            self.first = first
            self.last = last
            self.name = name
            self.bytes = bytes
        }
    }

    package enum Step: Hashable, Sendable {
        case drop(Piece)
        case take(Piece)
        case wait
    }

    /// Maximum number of stored pieces of one author, and of their bytes.
    package static let piecesMost = 4_096
    package static let bytesMost = 4 << 30

    /// Pieces in ascending order of their first entry.
    package private(set) var pieces: [Piece] = []
    package var bytes: Int { pieces.reduce(0) { $0 + $1.bytes } }

    package init() {}

    package enum Admission: Hashable, Sendable {
        case staged
        /// The stored pieces already contain all entries of this one.
        case covered
        case full
    }

    /// Returns whether the piece must be stored, and has room.
    package func admission(of piece: Piece) -> Admission {
        if pieces.contains(where: { $0.first <= piece.first && $0.last >= piece.last }) { return .covered }
        return pieces.count < Self.piecesMost && bytes + piece.bytes <= Self.bytesMost ? .staged : .full
    }

    package mutating func add(_ piece: Piece) {
        let place = pieces.firstIndex { ($0.first, $0.last) > (piece.first, piece.last) } ?? pieces.endIndex
        pieces.insert(piece, at: place)
    }

    package mutating func remove(_ piece: Piece) {
        pieces.removeAll { $0 == piece }
    }

    /// Returns the next step for this frontier; nil if there are no pieces.
    package func next(frontier: UInt64) -> Step? {
        guard !pieces.isEmpty else { return nil }
        if let passed = pieces.first(where: { $0.last <= frontier }) { return .drop(passed) }
        let reaching = pieces.filter { $0.first <= frontier + 1 }
        return reaching.max { $0.last < $1.last }.map { .take($0) } ?? .wait
    }

    /// Returns the missing entries between the frontier and the last stored piece, in ascending order.
    package func missing(after frontier: UInt64) -> [ClosedRange<UInt64>] {
        var gaps: [ClosedRange<UInt64>] = []
        var end = frontier
        for piece in pieces {
            if piece.first > end + 1 { gaps.append(end + 1...piece.first - 1) }
            end = max(end, piece.last)
        }
        return gaps
    }
}
