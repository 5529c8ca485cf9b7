package import Contract
import Glibc
import Storage

extension SocketPath {
    /// Returns the path to bind. If the path in the node's directory is too long for a socket, this makes a folder
    /// under `/tmp` and writes a note with its path to the node's directory.
    package static func prepare(directory: String) throws(NodeError) -> String {
        let path = direct(directory)
        unlink(note(directory))
        guard path.utf8.count > bytesMost else { return path }
        do throws(StorageError) {
            // The folder of TMPDIR could have a long path.
            let folder = try SmallFile.makeTemporaryFolder(in: "/tmp")
            let socket = direct(folder)
            do throws(StorageError) {
                try SmallFile.replace(note(directory), with: Array(socket.utf8))
            } catch {
                rmdir(folder)
                throw error
            }
            return socket
        } catch {
            throw NodeError(
                .conflict, "The node's socket could not be prepared: \(error).",
                remedy: "Give a shorter --data path, or make the folder writable.")
        }
    }

    /// Removes the socket, its note and its folder.
    package static func remove(_ socket: String, directory: String) {
        unlink(socket)
        unlink(note(directory))
        if socket != direct(directory), let slash = socket.lastIndex(of: "/") { rmdir(String(socket[..<slash])) }
    }
}
