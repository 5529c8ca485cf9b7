import Foundation
import Law
package import Logging
import NodeBase
import Terminal

/// Log of a node on stderr, with one line for each message.
///
/// Messages can contain text of other people, such as the name of a peer. Such a text can neither begin a line nor
/// control a terminal. The journal of systemd adds the time to a line, and takes the priority from it.
package struct LineLog: LogHandler {
    package var logLevel = Logger.Level.info
    package var metadata: Logger.Metadata = [:]
    package var metadataProvider: Logger.MetadataProvider?
    private let isJournal: Bool

    /// Longest line in bytes. The journal would divide a line of 48 KiB.
    private static let length = 8_000

    package init(level: Logger.Level, isJournal: Bool = Journal.receivesErrors) {
        logLevel = level
        self.isJournal = isJournal
    }

    package subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    package func log(event: LogEvent) {
        let text = text(of: event)
        RecentMessages.shared.add(level: event.level.rawValue, text)
        Instruments.note(logMessage: event.level.rawValue)
        let time = Int64(Date().timeIntervalSince1970 * 1000)
        Console.write(Array((line(text, event.level, milliseconds: time) + "\n").utf8), to: STDERR_FILENO)
    }

    package func line(_ text: String, _ level: Logger.Level, milliseconds: Int64) -> String {
        guard !isJournal else { return Journal.lines(text, level.priority) }
        return "\(Moments.value(milliseconds: milliseconds)) \(level.rawValue) \(text)"
    }

    /// Returns the message and its values as one line.
    package func text(of event: LogEvent) -> String {
        var values = metadata
        if let provided = metadataProvider?.get() { values.merge(provided) { _, new in new } }
        if let given = event.metadata { values.merge(given) { _, new in new } }
        if let error = event.error { values["error"] = "\(error)" }
        let pairs = values.sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }
        let bytes = (["\(event.message)"] + pairs).joined().utf8.prefix(Self.length)
        let line = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline).joined(separator: " ")
        return DisplayText.printable(line)
    }
}

extension Logger.Level {
    fileprivate var priority: Journal.Priority {
        switch self {
        case .trace, .debug: .debug
        case .info: .info
        case .notice: .notice
        case .warning: .warning
        case .error: .error
        case .critical: .critical
        }
    }
}
