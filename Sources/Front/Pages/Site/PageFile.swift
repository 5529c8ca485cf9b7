import PageData

/// File that browsers load once, such as the style sheet. Its address contains a hash of its bytes, so a browser may
/// keep it for ever, and a new release loads at once.
package struct PageFile: Hashable, Sendable {
    package var name: String
    package var type: String
    package var bytes: [UInt8]
    package var hash: String

    package var address: String { "/static/\(hash)/\(name)" }

    /// Returns the file with this hash and name.
    package static func find(hash: String, name: String) -> PageFile? {
        all.first { $0.name == name && $0.hash == hash }
    }

    /// Returns the address of a file that the program contains.
    static func address(of name: String) -> String { addresses[name] ?? "/static/0/\(name)" }

    /// Files that browsers load.
    package static let all = embedded.filter { !$0.name.hasSuffix(".txt") }

    /// Returns a file for the pages themselves: `sentences.txt` or `names.txt`.
    static func text(_ name: String) -> String {
        String(decoding: embedded.first { $0.name == name }?.bytes ?? [], as: UTF8.self)
    }

    private static let embedded: [PageFile] = (0..<esep_page_file_count()).map { position in
        let file = esep_page_file_at(position)
        let bytes = Array(UnsafeBufferPointer(start: file.bytes, count: file.length))
        let name = String(cString: file.name)
        return PageFile(name: name, type: type(of: name), bytes: bytes, hash: hash(of: bytes))
    }

    private static let addresses = Dictionary(uniqueKeysWithValues: all.map { ($0.name, $0.address) })

    private static func type(of name: String) -> String {
        switch name.split(separator: ".").last {
        case "css": "text/css; charset=utf-8"
        case "js": "text/javascript; charset=utf-8"
        case "svg": "image/svg+xml"
        default: "application/octet-stream"
        }
    }

    /// Returns the FNV-1a hash. It distinguishes contents and protects nothing.
    static func hash(of bytes: [UInt8]) -> String {
        let hash = bytes.reduce(0xcbf2_9ce4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01b3 }
        return String(hash, radix: 16)
    }
}
