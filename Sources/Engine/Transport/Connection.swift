import NIOConcurrencyHelpers
import NIOCore
package import Wire

/// The traffic of one connection in both directions. Wire bytes are all bytes of TCP: handshake, TLS records and
/// frames.
package struct Traffic: Hashable, Sendable {
    package var wireIn = 0
    package var rawIn = 0
    package var wireOut = 0
    package var rawOut = 0
    package var framesIn = 0
    /// Bytes that have arrived of a frame that is not complete.
    package var pendingIn = 0
    package var framesOut = 0

    package init() {}
}

/// The priority of a message that waits to be sent.
package enum Priority: Hashable, Sendable {
    /// Consensus, hellos, frontiers, acknowledgements.
    case control
    /// Batches, snapshots, answers.
    case data
}

/// A connection to a peer whose greeting was read. Version and cluster match, and the certificate is verified if the
/// peer sent one.
package final class Connection: Sendable {
    /// Name in the peer's certificate; nil without a valid certificate. Such a peer can only send join requests.
    package let peer: PeerName?
    /// Certificate of the peer. If `peer` is nil, this machine's clock is outside the validity of the certificate.
    package let certificate: PeerCertificate?
    package let greeting: Greeting
    /// Address of the peer, for the log.
    package let remoteAddress: String
    /// Messages of the peer, in order. Read by one task. While the task does not read, the socket is not read either.
    package let messages: Messages

    private let channel: any Channel
    private let handler: NIOLoopBound<SessionHandler>
    private let counters: NIOLockedValueBox<Traffic>

    init(
        peer: VerifiedPeer?, greeting: Greeting, channel: any Channel, messages: Messages, handler: SessionHandler,
        counters: NIOLockedValueBox<Traffic>
    ) {
        self.peer = peer?.name
        certificate = peer?.certificate
        self.greeting = greeting
        self.channel = channel
        self.messages = messages
        self.handler = NIOLoopBound(handler, eventLoop: channel.eventLoop)
        self.counters = counters
        remoteAddress = channel.remoteAddress.map { "\($0)" } ?? "unknown"
    }

    package var traffic: Traffic {
        counters.withLockedValue { $0 }
    }

    /// Sends a message. Returns when the message has left the queue, so a caller that waits holds one message in
    /// memory.
    package func send(_ message: Message, _ priority: Priority = .data) async throws(TransportError) {
        let bytes = try Self.bytes(of: message)
        let promise = channel.eventLoop.makePromise(of: Void.self)
        enqueue(bytes, priority, promise)
        do {
            try await promise.futureResult.get()
        } catch {
            throw TransportError(ending: error)
        }
    }

    /// Sends a message without waiting, in order with `send`. The connection is closed if more than
    /// `Configuration.backlogBytes` wait, so the caller must limit what it posts.
    package func post(_ message: Message, _ priority: Priority = .data) {
        do throws(TransportError) {
            enqueue(try Self.bytes(of: message), priority, nil)
        } catch {
            close("\(error)")
        }
    }

    private func enqueue(_ bytes: [UInt8], _ priority: Priority, _ promise: EventLoopPromise<Void>?) {
        channel.eventLoop.execute { [handler] in
            handler.value.enqueue(bytes, priority, promise)
        }
    }

    private static func bytes(of message: Message) throws(TransportError) -> [UInt8] {
        let bytes = message.encoded()
        guard bytes.count <= Limits.frameBytes else {
            throw .badMessage("\(bytes.count) bytes, but a frame holds at most \(Limits.frameBytes)")
        }
        return bytes
    }

    /// Passes Raft messages to `taker` from now on, and no longer to `messages`. `taker` runs on the connection's own
    /// thread, which saves a change of threads for each message. Raft limits the number of messages in progress.
    package func deliverConsensus(to taker: @escaping @Sendable (Message) -> Void) {
        channel.eventLoop.execute { [handler] in handler.value.deliverConsensus(to: taker) }
    }

    /// Closes the connection after the bytes that the socket already has. `messages` ends with this reason.
    package func close(_ reason: String) {
        channel.eventLoop.execute { [handler] in
            handler.value.end(.closed(reason))
        }
    }

    /// Returns when the connection is closed, for any reason.
    package func waitUntilClosed() async {
        // The close future of a channel never fails.
        try? await channel.closeFuture.get()
    }
}

/// The received messages of one connection. The sequence ends with a `TransportError` that gives the reason.
package struct Messages: AsyncSequence, Sendable {
    package typealias Element = Message
    typealias Producer = NIOThrowingAsyncSequenceProducer<
        [UInt8], any Error, NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark, InboundDelegate
    >

    let frames: Producer
    let strangerMayOnlyJoin: Bool

    package struct AsyncIterator: AsyncIteratorProtocol {
        fileprivate var frames: Producer.AsyncIterator
        fileprivate let strangerMayOnlyJoin: Bool

        package mutating func next() async throws(TransportError) -> Message? {
            let bytes: [UInt8]?
            do {
                bytes = try await frames.next()
            } catch {
                throw TransportError(ending: error)
            }
            guard let bytes else { return nil }
            return try Messages.message(bytes, strangerMayOnlyJoin: strangerMayOnlyJoin)
        }
    }

    package func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(frames: frames.makeAsyncIterator(), strangerMayOnlyJoin: strangerMayOnlyJoin)
    }

    private static func message(_ bytes: [UInt8], strangerMayOnlyJoin: Bool) throws(TransportError) -> Message {
        let message: Message
        do throws(WireError) {
            message = try Message(decoding: bytes)
        } catch {
            throw .badMessage("\(error)")
        }
        if strangerMayOnlyJoin {
            guard case .join = message else { throw .strangerMayOnlyJoin }
        }
        return message
    }
}

/// Tells the session that the reader wants more messages, or has ended.
struct InboundDelegate: NIOAsyncSequenceProducerDelegate {
    let eventLoop: any EventLoop
    let handler: NIOLoopBound<SessionHandler>

    func produceMore() {
        eventLoop.execute { handler.value.produceMore() }
    }

    func didTerminate() {
        eventLoop.execute { handler.value.end(.closed("this node no longer reads the connection")) }
    }
}
