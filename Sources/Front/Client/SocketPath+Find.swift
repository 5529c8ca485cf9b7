package import Contract
import Glibc

extension SocketPath {
    /// Returns the path of a node's socket.
    package static func find(directory: String) -> String {
        let path = direct(directory)
        guard path.utf8.count > bytesMost else { return path }
        let descriptor = open(note(directory), O_RDONLY)
        guard descriptor >= 0 else { return path }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: bytesMost + 1)
        let count = read(descriptor, &bytes, bytes.count)
        return count > 0 && count <= bytesMost ? String(decoding: bytes[..<count], as: UTF8.self) : path
    }
}
