package import Logging
package import Storage

/// Forms that officers have begun on web pages and not sent, sealed on the disk of this node.
package struct UnsentFormRows {
    /// If the file cannot be opened, the forms last until the node stops.
    private let opened: Result<FormFile, StorageError>
    private let failures: FailureLog
    private let logger: Logger

    package init(_ files: OpenedFiles, _ logger: Logger) {
        self.logger = logger
        let failures = FailureLog("forms that officers have begun can be lost when the node stops", logger: logger)
        self.failures = failures
        opened = Result { () throws(StorageError) in
            try failures.watching { () throws(StorageError) in
                try FormFile(path: files.directory.forms, owner: files.owner, keyring: files.keyring) { finding in
                    logger.error("forms.sqlite was damaged and is replaced: \(finding). Its unsent forms are lost")
                }
            }
        }
    }

    private var file: FormFile? { try? opened.get() }

    /// Empty if the file cannot be opened.
    package var pages: [DatabasePages] { file.map { [$0.pages] } ?? [] }

    package func all(acts: Int, now: UInt64) throws(StorageError) -> [Int64: [UInt8]] {
        try failures.watching { () throws(StorageError) in try opened.get().all(acts: acts, now: now) }
    }

    package func keep(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(StorageError) {
        try failures.watching { () throws(StorageError) in
            guard let form else { return try opened.get().delete(number) }
            try opened.get().keep(form, number: number, acts: acts, until: until)
        }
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
