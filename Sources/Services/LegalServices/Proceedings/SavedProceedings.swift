package import Records
package import Storage
import Vault

/// File with a territory's list of open proceedings, so that a node need not read all their cards again after a start.
///
///     SHA-256 of the lines below
///     rules by which the cards were read
///     last own entry, position of the downlink
///     place and code of each proceeding, such as `20450.8796093022209 REQUEST`
///
/// The file has no personal data. A missing, damaged or older file only costs time.
package struct SavedProceedings {
    /// Entries that a list includes.
    package struct Position: Hashable {
        package var last: EntryIndex
        package var downlink: DownlinkPosition

        package init(last: EntryIndex, downlink: DownlinkPosition) {
            self.last = last
            self.downlink = downlink
        }
    }

    package let path: String
    let rules: String

    package init(path: String, rules: String) {
        self.path = path
        self.rules = rules
    }

    private static let bytesMost = 64 << 20

    package func write(_ lines: [OpenProceedings.Line], _ position: Position) throws(StorageError) {
        let content = [rules, "\(position.last) \(position.downlink)"] + lines.map { "\($0.place.text) \($0.code)" }
        let bytes = Array(content.joined(separator: "\n").utf8)
        guard bytes.count < Self.bytesMost else { return }
        try SmallFile.replace(path, with: Array(Digest.of(bytes).hex.utf8) + [UInt8(ascii: "\n")] + bytes)
    }

    /// Returns nil if there is no list that this node can continue.
    package func read() -> (lines: [OpenProceedings.Line], position: Position)? {
        guard let file = (try? SmallFile.read(path, limit: Self.bytesMost + 100)) ?? nil,
            let end = file.firstIndex(of: UInt8(ascii: "\n"))
        else { return nil }
        let bytes = Array(file[(end + 1)...])
        guard Array(Digest.of(bytes).hex.utf8) == Array(file[..<end]) else { return nil }
        let content = String(decoding: bytes, as: UTF8.self).split(separator: "\n")
        guard content.count >= 2, content[0] == rules else { return nil }
        let numbers = content[1].split(separator: " ").compactMap { UInt64($0) }
        guard numbers.count == 2 else { return nil }
        var lines: [OpenProceedings.Line] = []
        for line in content.dropFirst(2) {
            let words = line.split(separator: " ")
            guard words.count == 2, let place = try? ProceedingCursor(text: String(words[0])) else { return nil }
            lines.append(.init(place: place, code: String(words[1])))
        }
        return (lines, Position(last: numbers[0], downlink: numbers[1]))
    }
}
