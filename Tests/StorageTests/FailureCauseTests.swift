import Foundation
import Storage
import Testing

/// Remedies for the codes of SQLite and of the system.
struct FailureCauseTests {
    /// 8458 is `SQLITE_IOERR_CORRUPTFS`, 266 `SQLITE_IOERR_READ`, 3850 `SQLITE_IOERR_LOCK`.
    @Test(arguments: [
        (Int32(8458), "mount the file system again"), (266, "Check the disk"), (3850, "supports locks"),
        (7, "Free memory"), (8, "mounted read-only"), (14, "limit of open files"), (1, "esep node report"),
    ])
    func aCodeOfSQLiteComesWithItsRemedy(code: Int32, remedy: String) {
        let error = StorageError(sqlite: code, message: "failure", file: "store.sqlite")
        #expect(error.description.hasPrefix("store.sqlite: failure (code \(code)); nothing was stored. "))
        #expect(error.description.contains(remedy))
    }

    @Test(arguments: [
        (EIO, "mount the file system again"), (EROFS, "mounted read-only"), (ENOENT, "Check the path"),
        (EMFILE, "LimitNOFILE"), (EFBIG, "ulimit -f"), (EINVAL, "esep node report"),
    ])
    func aCodeOfTheSystemComesWithItsRemedy(code: Int32, remedy: String) {
        errno = code
        let error = SmallFile.failure("node.json")
        #expect(error.description.contains(remedy))
    }
}
