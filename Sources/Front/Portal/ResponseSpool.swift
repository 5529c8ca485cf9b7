import Crypto
import Foundation
import Synchronization

/// Queue of response bytes that the client has not read yet. The newest bytes are in memory, and older ones in an
/// unlinked file. Problems can quote personal data, so the file is encrypted with a key that exists only in memory.
package final class ResponseSpool: Sendable {
    private struct State {
        var tail: [UInt8] = []
        var descriptor: Int32 = -1
        /// Positions of the unread blocks in the file, oldest first.
        var blocks: [Range<Int>] = []
        let key = SymmetricKey(size: .bits256)
    }

    private struct ReadFailure: Error {}

    /// Disk space that the spool leaves to the node's stores.
    private static let reservedBytes: UInt = 512 << 20

    private let state = Mutex(State())
    private let directory: String
    private let blockBytes: Int
    private let fileBytes: Int
    private let signal = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    package init(directory: String, blockBytes: Int = 1 << 20, fileBytes: Int = 4 << 30) {
        self.directory = directory
        self.blockBytes = blockBytes
        self.fileBytes = fileBytes
    }

    deinit {
        let descriptor = state.withLock { $0.descriptor }
        if descriptor >= 0 { close(descriptor) }
    }

    /// Yields after bytes were appended, and ends after `finish`.
    var arrivals: AsyncStream<Void> { signal.stream }

    /// True if the file has no room. Appended bytes then stay in memory, so the producer must pause.
    package var isFull: Bool { state.withLock { $0.tail.count >= blockBytes } }

    package func append(_ bytes: [UInt8]) {
        guard !bytes.isEmpty else { return }
        state.withLock { state in
            state.tail += bytes
            if state.tail.count >= blockBytes { spill(&state) }
        }
        signal.continuation.yield()
    }

    func finish() { signal.continuation.finish() }

    /// Removes and returns the oldest bytes; nil if the queue is empty.
    package func take() throws -> [UInt8]? {
        try state.withLock { state -> [UInt8]? in
            guard !state.blocks.isEmpty else {
                defer { state.tail = [] }
                return state.tail.isEmpty ? nil : state.tail
            }
            let block = state.blocks.removeFirst()
            var sealed = [UInt8](repeating: 0, count: block.count)
            guard pread(state.descriptor, &sealed, block.count, block.lowerBound) == block.count else {
                throw ReadFailure()
            }
            return Array(try ChaChaPoly.open(ChaChaPoly.SealedBox(combined: sealed), using: state.key))
        }
    }

    /// Moves the tail to the file. After any failure the tail stays in memory, which `isFull` reports.
    private func spill(_ state: inout State) {
        if state.descriptor < 0 {
            var name = Array((directory + "/response-XXXXXX").utf8CString)
            state.descriptor = mkstemp(&name)
            guard state.descriptor >= 0 else { return }
            unlink(name)
            _ = fcntl(state.descriptor, F_SETFD, FD_CLOEXEC)
        }
        let start = state.blocks.last?.upperBound ?? 0
        var disk = statvfs()
        guard start + state.tail.count <= fileBytes, fstatvfs(state.descriptor, &disk) == 0,
            disk.f_bavail * disk.f_frsize > Self.reservedBytes,
            let sealed = try? [UInt8](ChaChaPoly.seal(state.tail, using: state.key).combined),
            pwrite(state.descriptor, sealed, sealed.count, start) == sealed.count
        else { return }
        state.blocks.append(start..<start + sealed.count)
        state.tail.removeAll(keepingCapacity: true)
    }
}
