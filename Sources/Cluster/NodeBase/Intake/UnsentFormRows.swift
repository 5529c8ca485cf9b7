package import Logging
package import Storage

/// Forms that officers have begun on web pages and not sent, sealed on the disk of this node.
package struct UnsentFormRows {
    /// Nil if the file cannot be opened. The forms then last until the node stops.
    private let file: FormFile?
    private let logger: Logger

    package init(_ files: OpenedFiles, _ logger: Logger) {
        self.logger = logger
        file = Self.open(files, logger)
    }

    private static func open(_ files: OpenedFiles, _ logger: Logger) -> FormFile? {
        do throws(StorageError) {
            return try FormFile(path: files.directory.forms, owner: files.owner, keyring: files.keyring)
        } catch {
            logger.error("forms that officers begin end with the next stop of the node: \(error)")
            return nil
        }
    }

    package func all(acts: Int, now: UInt64) throws(StorageError) -> [Int64: [UInt8]] {
        try file?.all(acts: acts, now: now) ?? [:]
    }

    package func keep(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(StorageError) {
        guard let form else {
            try file?.delete(number)
            return
        }
        try file?.keep(form, number: number, acts: acts, until: until)
    }

    /// Deletes forms at their end, and after each act that blocks or destroys personal data.
    package func tend(acts: () -> Int, now: () -> UInt64) async {
        while !Task.isCancelled {
            do throws(StorageError) {
                try file?.deleteEnded(acts: acts(), now: now())
            } catch {
                logger.error("forms with personal data are not deleted yet; the node tries again: \(error)")
            }
            do { try await Task.sleep(for: .seconds(5)) } catch { return }
        }
    }

    package func close() { try? file?.close() }
}
