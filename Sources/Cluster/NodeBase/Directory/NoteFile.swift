package import Logging
import Storage

/// Small text file without which a node can work. Its failures go to the log.
package struct NoteFile: Sendable {
    private static let bytesMost = 1 << 20

    private let path: String
    private let failures: FailureLog

    /// - Parameter loss: consequence of a failure, for the log.
    package init(_ path: String, loss: String, logger: Logger) {
        self.path = path
        failures = FailureLog(loss, logger: logger)
    }

    /// Returns the text, which is empty if there is no file; nil if the file cannot be read.
    package func read() -> String? {
        try? failures.watching { () throws(StorageError) in
            String(decoding: try SmallFile.read(path, limit: Self.bytesMost) ?? [], as: UTF8.self)
        }
    }

    /// Returns false if the text was not written.
    package func write(_ text: String) -> Bool {
        let done: Void? = try? failures.watching { () throws(StorageError) in
            try SmallFile.replace(path, with: Array(text.utf8))
        }
        return done != nil
    }
}
