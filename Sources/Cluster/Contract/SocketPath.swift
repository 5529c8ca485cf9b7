/// Path of a node's socket, for the server that binds the socket and for the client that connects to it.
///
/// The path is `DATA/esep.sock`. If that path is longer than the system allows (107 bytes and an end mark), the socket
/// lies in a new folder of mode 0700 under `/tmp`, and `DATA/esep.sock.path` contains its path.
package enum SocketPath {
    /// Maximum length of a socket's path: the size of `sun_path` without its final zero.
    package static let bytesMost = 107

    /// Returns the path of the socket in the node's directory.
    package static func direct(_ directory: String) -> String { directory + "/esep.sock" }

    /// Returns the path of the file that contains the path of a socket in another folder.
    package static func note(_ directory: String) -> String { directory + "/esep.sock.path" }
}
