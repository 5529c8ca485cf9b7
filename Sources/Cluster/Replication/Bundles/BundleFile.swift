import Contract
import Foundation
package import NodeBase
import Wire

/// Reader of a bundle file. Only one frame is in memory at a time.
package struct BundleFile {
    private let handle: FileHandle
    /// Size of the file in bytes.
    package let size: UInt64
    /// Offset of the next frame.
    package private(set) var position: UInt64 = 0

    package init(path: String) throws(NodeError) {
        do {
            let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            self.handle = handle
            size = try handle.seekToEnd()
        } catch {
            throw NodeError(
                .notFound, "The file \(path) cannot be read.", remedy: "Give a file that this user can read.",
                field: "file")
        }
    }

    /// Returns the next frame, or nil at the end of the file. Throws if the next frame is incomplete or malformed.
    package mutating func next() throws(NodeError) -> [UInt8]? {
        guard position < size else { return nil }
        let bytes: [UInt8]
        do {
            try handle.seek(toOffset: position)
            bytes = [UInt8](try handle.read(upToCount: BundleFrame.limit) ?? Data())
        } catch {
            throw NodeError(.inner, "The file cannot be read at byte \(position): \(error).")
        }
        let length: Int
        do throws(BundleFrame.Failure) {
            length = try BundleFrame.length(of: bytes)
            guard length <= bytes.count else { throw .truncated }
        } catch {
            throw BundleSealing.named(error)
        }
        position += UInt64(length)
        return Array(bytes[..<length])
    }

    package mutating func rewind() { position = 0 }
}
