import Synchronization

/// Full names of the officers who have signed in on a page, by login.
final class OfficerNames: Sendable {
    private let names = Mutex<[String: String]>([:])

    subscript(login: String) -> String {
        get { names.withLock { $0[login] } ?? login }
        set { names.withLock { $0[login] = newValue } }
    }
}
