package import Contract
import Foundation
import Terminal

/// File with the sessions in which a user of this machine has signed in, one for each node. Only this user can read it.
package struct SessionFile: Sendable {
    /// Session at one node, or at a list of addresses.
    package struct Entry: PlainAnswer {
        /// Absolute directory of the node, or its addresses with commas.
        package var node: String
        package var login: String
        /// Role of the officer, so that commands omit requests that the node would refuse.
        package var role: String
        package var session: String
        /// Header `Esep-Cluster` at the sign-in; nil for a directory, or if the server did not send it.
        @OptionalMember package var cluster: String?
        /// Absolute paths of the TLS options of the sign-in.
        @OptionalMember package var authority: String?
        @OptionalMember package var clientCert: String?
        @OptionalMember package var clientKey: String?
        /// True if commands without an address may use this entry. Any later sign-in clears it.
        @OptionalMember package var isDefault: Bool = false

        /// The directory, or the addresses in lower case.
        package var places: Set<String> {
            node.hasPrefix("/") ? [node] : Set(node.lowercased().split(separator: ",").map(String.init))
        }

        package init(node: String, login: String, role: String, session: String) {
            self.node = node
            self.login = login
            self.role = role
            self.session = session
        }
    }

    private let path: String

    package init(path: String) {
        self.path = path
    }

    /// Returns the file of the present user.
    ///
    /// - Parameter variables: the environment. `XDG_RUNTIME_DIR` is emptied when the user leaves the machine.
    package static func ofUser(_ variables: [String: String]) -> SessionFile {
        // After `su`, the variable can name the folder of another user.
        if let folder = variables["XDG_RUNTIME_DIR"], folder.hasPrefix("/"), isOwn(folder) {
            return SessionFile(path: folder + "/esep/sessions.json")
        }
        return SessionFile(path: (variables["HOME"] ?? NSHomeDirectory()) + "/.cache/esep/sessions.json")
    }

    private static func isOwn(_ folder: String) -> Bool {
        var status = stat()
        return stat(folder, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR && status.st_uid == geteuid()
    }

    /// Returns the session at a node; nil if the user has not signed in there.
    package func entry(for node: String) throws -> Entry? { try all().first { $0.node == node } }

    /// Returns all sessions, the latest last.
    package func all() throws -> [Entry] {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
        guard descriptor >= 0 else { return [] }
        defer { close(descriptor) }
        // With sudo, the home directory can be another user's. Those sessions are not for this account.
        guard try owner(of: descriptor) == geteuid() else { return [] }
        flock(descriptor, LOCK_SH)
        return entries(descriptor)
    }

    /// Stores a session. It replaces earlier ones at any of its nodes.
    package func keep(_ entry: Entry) throws {
        try change { entries in
            entries.removeAll { !$0.places.isDisjoint(with: entry.places) }
            for index in entries.indices { entries[index].isDefault = false }
            entries.append(entry)
        }
    }

    /// Removes a session that has ended. A newer session at the same node stays.
    package func forget(_ entry: Entry) throws {
        try change { $0.removeAll { $0.node == entry.node && $0.session == entry.session } }
    }

    private func change(_ change: (inout [Entry]) -> Void) throws {
        // An error shows when the file is opened.
        try? FileManager.default.createDirectory(
            at: URL(fileURLWithPath: path).deletingLastPathComponent(), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
        guard descriptor >= 0 else { throw unusable(String(cString: strerror(errno))) }
        defer { close(descriptor) }
        guard try owner(of: descriptor) == geteuid() else { throw unusable("it belongs to another user") }
        flock(descriptor, LOCK_EX)
        var entries = entries(descriptor)
        change(&entries)
        let bytes = JSONValue.values(entries).bytes()
        guard ftruncate(descriptor, 0) == 0, pwrite(descriptor, bytes, bytes.count, 0) == bytes.count else {
            throw unusable(String(cString: strerror(errno)))
        }
    }

    /// Returns the entries of an open file. A damaged file holds none: its user signs in again.
    private func entries(_ descriptor: Int32) -> [Entry] {
        let handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: false)
        guard let data = try? handle.readToEnd(), let json = try? JSONReader.read([UInt8](data)) else { return [] }
        return (try? Entry.list(json)) ?? []
    }

    /// Returns the owner of an open file. Throws if other users can open it, because they may have copied a session.
    private func owner(of descriptor: Int32) throws -> uid_t {
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & 0o077 == 0 else {
            throw unusable("other users can open it")
        }
        return status.st_uid
    }

    private func unusable(_ why: String) -> Failure {
        Failure("The file of your sessions, \(path), cannot be used: \(why).", remedy: "Delete it, then sign in again.")
    }
}
