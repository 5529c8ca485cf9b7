import Accounts
import Dispatch
import Storage
import Synchronization

/// Caches the table of open records for similarity matching between transactions.
///
/// The table loads in the background at startup, because the load time grows with the number of open cases. The first
/// transaction that compares records waits for the load.
final class LikenessCache: Sendable {
    private let table = Mutex<Result<LikenessTable?, StorageError>>(.success(nil))
    /// Available while no start reads the table.
    private let idle = DispatchSemaphore(value: 1)
    private let queue = DispatchQueue(label: "esep.likeness", qos: .userInitiated)

    /// Begins to read the table.
    ///
    /// - Parameter read: reads the table. Calls its argument once it has a snapshot. This method returns then, so that
    ///   the table shows the store before the next transaction.
    func begin(_ read: @escaping @Sendable (_ hasSnapshot: () -> Void) throws(StorageError) -> LikenessTable) {
        let snapshot = DispatchSemaphore(value: 0)
        idle.wait()
        queue.async { [self] in
            let result: Result<LikenessTable?, StorageError>
            do throws(StorageError) {
                result = .success(try read { snapshot.signal() })
            } catch {
                result = .failure(error)
            }
            table.withLock { $0 = result }
            // Without a snapshot there is an error, which the next transaction gets.
            snapshot.signal()
            idle.signal()
        }
        snapshot.wait()
    }

    /// Returns and forgets the table. Nil after a transaction that has failed.
    func take() throws(StorageError) -> LikenessTable? {
        awaitReading()
        let taken = table.withLock { table in
            defer { table = .success(nil) }
            return table
        }
        return try taken.get()
    }

    func keep(_ new: LikenessTable) {
        awaitReading()
        table.withLock { $0 = .success(new) }
    }

    private func awaitReading() {
        idle.wait()
        idle.signal()
    }
}
