import Foundation
import NodeBase

/// Protection of keys and personal data from other users of the machine.
enum Secrecy {
    /// Makes new files readable only for the present user, and disables core dumps.
    static func begin() {
        umask(0o077)
        CoreDumps.forbid()
    }
}
