package import Contract
import Law
import Synchronization

/// Last log messages of this process, for support reports.
package final class RecentMessages: Sendable {
    package static let shared = RecentMessages()
    static let most = 300
    /// Characters of a message that are kept.
    static let length = 600

    private let messages = Mutex<[LogMessageAnswer]>([])

    package func add(level: String, _ text: String) {
        let message = LogMessageAnswer(
            at: Moments.text(milliseconds: SystemClock.wallMilliseconds), level: level,
            text: String(text.prefix(Self.length)))
        messages.withLock { messages in
            // Dropping many at once costs less than one at each message.
            if messages.count >= 2 * Self.most { messages.removeFirst(Self.most) }
            messages.append(message)
        }
    }

    /// Last serious error among these messages, without anything that could name a person.
    package var lastError: LogMessageAnswer? {
        let last = messages.withLock { $0.last { ["error", "critical"].contains($0.level) } }
        return last.map { LogMessageAnswer(at: $0.at, level: $0.level, text: Masking.text($0.text)) }
    }

    /// Returns the messages, oldest first, without anything that could name a person.
    package var masked: [LogMessageAnswer] {
        messages.withLock { Array($0.suffix(Self.most)) }.map { message in
            var message = message
            message.text = Masking.text(message.text)
            return message
        }
    }
}
