import Synchronization

/// Numbers of rows that officers corrected on the page of an import.
///
/// The file of the officer still has the wrong row. If the file is loaded again, the row is recognised by its text.
/// Only a hash of the text is kept, because rows contain data of persons.
final class CorrectedRows: Sendable {
    static let shared = CorrectedRows()

    private struct Key: Hashable {
        var login: String
        var hash: Int
        var length: Int

        init(_ row: ImportFile.Row, by login: String) {
            self.login = login
            hash = row.document.hashValue
            length = row.document.count
        }
    }

    private let numbers = Mutex<[Key: String]>([:])
    private static let rowsMost = 100_000

    func number(of row: ImportFile.Row, by login: String) -> String? {
        numbers.withLock { $0[Key(row, by: login)] }
    }

    /// - Parameter row: the row as it was loaded.
    func keep(_ number: String, of row: ImportFile.Row, by login: String) {
        numbers.withLock { numbers in
            if numbers.count >= Self.rowsMost { numbers = [:] }
            numbers[Key(row, by: login)] = number
        }
    }
}
