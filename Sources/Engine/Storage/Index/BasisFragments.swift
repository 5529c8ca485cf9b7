package import Vault

/// Index that finds the bases of audit log entries by a substring. It stores only keyed hashes.
///
/// Many entries state the same basis. An entry therefore stores one token for its whole basis, and this index lists the
/// fragments of each distinct basis once. Different texts can share a token, so readers check each candidate.
package struct BasisFragments {
    private let key: BlindIndexKey
    private let connection: Connection

    package static let tables = """
        CREATE TABLE basis_fragment(
            basis INTEGER NOT NULL, fragment INTEGER NOT NULL, PRIMARY KEY(basis, fragment)) WITHOUT ROWID;
        CREATE INDEX basis_of_fragment ON basis_fragment(fragment);
        """

    /// Characters in a fragment. Case numbers are mostly digits, of which three would select too many bases.
    private static let length = 4
    /// Distance between stored fragments. It halves the index, and a search tries both alignments.
    private static let spacing = 2
    /// Characters of the longest indexed basis.
    private static let maxLength = 2_000
    /// A search makes one lookup for each matching basis, so a scan fills a page sooner for a more common substring.
    private static let maxMatches = 1_000

    /// Codes of the distinguished characters. A dictionary equates composed and decomposed letters, as the filter does.
    private static let codes: [Character: UInt8] = Dictionary(
        uniqueKeysWithValues: zip(
            " -/.0123456789abcdefghijklmnopqrstuvwxyzабвгдеёжзийклмнопрстуфхцчшщъыьэюяәғқңөұүһі", 1...UInt8.max))

    package init(_ key: BlindIndexKey, _ connection: Connection) {
        self.key = key
        self.connection = connection
    }

    /// Indexes a basis and returns its token. Returns nil if it is too long, so that every search must examine it.
    package func add(_ basis: String) throws -> Int64? {
        let text = Self.folded(basis)
        guard text.count <= Self.maxLength else { return nil }
        let token = Int64(bitPattern: key.short(Array("basis ".utf8) + text))
        guard text.count >= Self.length, try !connection.holds("SELECT 1 FROM basis_fragment WHERE basis = ?", token)
        else { return token }
        let insert = try connection.statement("INSERT INTO basis_fragment(basis, fragment) VALUES(?, ?)")
        for fragment in fragments(of: text) { try insert.run(token, fragment) }
        return token
    }

    /// Returns the tokens of the bases that can contain a text. Returns nil if the text is too short or too common.
    package func bases(containing text: String) throws -> [Int64]? {
        let text = Self.folded(text).prefix(Self.maxLength)
        var found: Set<Int64> = []
        for offset in 0..<Self.spacing {
            guard let matches = try bases(with: fragments(of: Array(text.dropFirst(offset)))) else { return nil }
            found.formUnion(matches)
        }
        return found.sorted()
    }

    private func bases(with wanted: [Int64]) throws -> [Int64]? {
        guard !wanted.isEmpty else { return nil }
        var found: [Int64] = []
        var (bound, place, agreeing) = (Int64.min, 0, 0)
        // Each fragment skips to the basis that the others have reached, so the cost follows the rarest fragment.
        while let basis = try firstBasis(with: wanted[place], from: bound) {
            agreeing = basis == bound ? agreeing + 1 : 1
            (bound, place) = (basis, (place + 1) % wanted.count)
            guard agreeing == wanted.count else { continue }
            guard found.count < Self.maxMatches, basis < .max else { return nil }
            found.append(basis)
            (bound, agreeing) = (basis + 1, 0)
        }
        return found
    }

    private func firstBasis(with fragment: Int64, from bound: Int64) throws -> Int64? {
        try connection.row(
            "SELECT basis FROM basis_fragment WHERE fragment = ? AND basis >= ? ORDER BY basis LIMIT 1", fragment, bound
        ) { $0.integer(0) }
    }

    /// Returns hashes of 24 bits, which SQLite stores in three bytes.
    private func fragments(of text: [UInt8]) -> [Int64] {
        let hashes = stride(from: 0, through: text.count - Self.length, by: Self.spacing).map { start -> Int64 in
            let bytes: [UInt8] = Array("fragment ".utf8) + text[start..<start + Self.length]
            return Int64(bitPattern: key.short(bytes)) >> 40
        }
        return Set(hashes).sorted()
    }

    private static func folded(_ text: String) -> [UInt8] { text.lowercased().map { codes[$0] ?? 0 } }
}
