package import Contract
import Foundation
package import NodeBase

/// Text for people who help an operator. It never contains personal data, keys or tokens.
package struct SupportReport {
    /// The report so far.
    package private(set) var text: String

    package init(madeAt moment: String, isRemote: Bool = false) {
        text = """
            Support report of Esep \(Release.version), made at \(moment).

            It contains: version and system; the node's settings and addresses; sizes of its files; its state and
            that of the cluster; metrics; the last log messages. At a stopped node, the result of a check of its
            files stands in place of state, metrics and messages.

            It does not contain: names or numbers of persons, records, logins of officers, passwords, keys, tokens.
            The sign \(Masking.mark) stands for words that were removed because they could be such data.

            """
        add("System", isRemote ? "Fetched over the network, so without system, settings and file sizes." : Self.system)
    }

    private static var system: String {
        let process = ProcessInfo.processInfo
        return """
            \(process.operatingSystemVersionString)
            \(process.activeProcessorCount) processors, \(process.physicalMemory >> 20) MiB of memory
            """
    }

    /// - Parameter isMasked: false for a text that cannot contain words of people.
    package mutating func add(_ title: String, _ content: String, isMasked: Bool = true) {
        text += "\n== \(title)\n\(isMasked ? Masking.text(content) : content)\n"
    }

    package mutating func add(_ title: String, _ json: JSONValue) {
        add(title, String(decoding: Masking.json(json).bytes(pretty: true), as: UTF8.self), isMasked: false)
    }

    /// Adds the settings of a node, and the sizes of its files.
    package mutating func add(_ directory: NodeDirectory) {
        if let settings = try? NodeConfiguration.load(directory) {
            add(
                "Settings",
                """
                name \(settings.name), role \(settings.role.rawValue), place \(settings.place), author \
                \(settings.author), seat \(settings.seat)
                listen \(settings.listen ?? "-"), http \(settings.http ?? "-"), centre \
                \(settings.centre.joined(separator: " "))
                """)
        }
        add("Files in bytes", Self.sizes(directory.root.path).map { "\($0.bytes) \($0.name)" }.joined(separator: "\n"))
    }

    /// Returns the sizes of the node's own files. Files of others count together, because their names can name people.
    private static func sizes(_ root: String) -> [(name: String, bytes: UInt64)] {
        let own = ["store", "index", "keyring", "raft", "bundles", "before-recovery", "epoch", "place", "told", "tls"]
        var sizes: [String: UInt64] = [:]
        for path in FileManager.default.enumerator(atPath: root)?.compactMap({ $0 as? String }) ?? [] {
            let file = try? FileManager.default.attributesOfItem(atPath: "\(root)/\(path)")
            guard file?[.type] as? FileAttributeType == .typeRegular else { continue }
            let first = path.split(separator: "/").first.map(String.init) ?? path
            let name = own.contains(where: first.hasPrefix) || first == "node.json" ? first : "other files"
            sizes[name, default: 0] += (file?[.size] as? NSNumber)?.uint64Value ?? 0
        }
        return sizes.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}
