import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOTLS
package import Wire

/// Time limits and sizes of connections.
package struct Configuration: Sendable {
    /// Time from the first byte of the connection to the end of the TLS handshake. A line that loses packets, or a busy
    /// processor at the other end, needs several seconds.
    package var handshakeMilliseconds: Int64 = 10_000
    /// Time from there to the whole greeting of the peer, even if it arrives byte by byte.
    package var greetingMilliseconds: Int64 = 5_000
    /// Time to reach the peer.
    package var connectMilliseconds: Int64 = 5_000
    package var lookup = HostLookup.shared
    /// Time to reach the target of a relay.
    package var relayConnectMilliseconds: Int64 = 1_500
    /// Time without a received byte after which a peer counts as lost. Both ends send keep-alives far more often.
    package var silenceMilliseconds: Int64 = 60_000
    /// Time limit for the request of a peer without a certificate, counted from its greeting.
    package var requestMilliseconds: Int64 = 10_000
    /// Bytes that may wait to be sent.
    package var backlogBytes = 8 * Limits.frameBytes
    package var connectionLimit = 1_024
    /// Limit of connections without a valid certificate, in total and from one address.
    package var strangerLimit = 256
    package var strangerLimitOfAddress = 32
    /// True if peers with an expired certificate are accepted. A listener renews the certificate. A caller reads only
    /// the time in the greeting.
    package var takesLapsed = false
    /// True if the owner admits a peer by the key in its certificate, which it knows beforehand. The certificate may
    /// then have ended, or come from an earlier or a later authority: without the centre, nodes cannot renew theirs.
    package var admitsByKey = false
    package var software = "esep"
    /// Major version of this program.
    package var level = Level.newest
    /// Returns the level of the centre's group for each greeting; the first at a territory.
    package var groupLevel: @Sendable () -> Level = { .first }
    /// Returns the last index of the Raft log for each greeting; 0 at a territory.
    package var logEnd: @Sendable () -> UInt64 = { 0 }
    /// Random number of this process, sent in the greeting. It distinguishes processes with the same certificate.
    package var life = ownLife
    /// Compression of the bytes that this end sends.
    package var density = CompressionEffort.quick

    private static let ownLife = UInt64.random(in: 1...(.max))

    package init() {}
}

/// A connection, from the TCP connect on. It sends a greeting, waits for the peer's greeting, and then passes frames
/// both ways.
///
/// States: *handshaking* → *greeting* (TLS done) → *open* (greeting read) → *ended*. Every state can change to *ended*.
final class SessionHandler: ChannelDuplexHandler {
    typealias InboundIn = [UInt8]
    typealias OutboundIn = Never
    typealias OutboundOut = ByteBuffer

    private enum State {
        case handshaking
        case greeting
        case open(Messages.Producer.Source)
        case ended
    }

    private struct QueuedFrame {
        var bytes: [UInt8]
        var promise: EventLoopPromise<Void>?
    }

    private let cluster: [UInt8]
    private let configuration: Configuration
    private let isServer: Bool
    private let peer: PeerBox
    private let decoder: FrameDecoder
    private let counters: NIOLockedValueBox<Traffic>
    /// Called once, with the connection or with the reason why there is none.
    private var onOutcome: ((Result<Connection, TransportError>) -> Void)?

    private var state = State.handshaking
    private var wasConnected = false
    private var context: ChannelHandlerContext?
    private var encoder: FrameEncoder
    private var control = CircularBuffer<QueuedFrame>()
    private var data = CircularBuffer<QueuedFrame>()
    private var waitingBytes = 0
    private var deadline: Scheduled<Void>?
    private var silenceCheck: RepeatedTask?
    private var lastReceived = NIODeadline.now()
    /// Bytes received when silence was last checked.
    private var receivedBytes = 0
    /// True if the peer has no valid certificate and has not sent its request.
    private var awaitsRequest = false
    private var mayRead = true
    private var isReadPending = false
    /// Receives Raft messages; all others go to the reader. Released at the end, because it refers to the connection.
    private var raftReceiver: (@Sendable (Message) -> Void)?

    init(
        cluster: [UInt8], configuration: Configuration, isServer: Bool, peer: PeerBox, decoder: FrameDecoder,
        counters: NIOLockedValueBox<Traffic>, onOutcome: @escaping (Result<Connection, TransportError>) -> Void
    ) {
        self.cluster = cluster
        self.configuration = configuration
        encoder = FrameEncoder(configuration.density)
        self.isServer = isServer
        self.peer = peer
        self.decoder = decoder
        self.counters = counters
        self.onOutcome = onOutcome
    }

    // MARK: The connection's life

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
    }

    func channelActive(context: ChannelHandlerContext) {
        wasConnected = true
        let milliseconds = configuration.handshakeMilliseconds
        setDeadline(context, milliseconds, .refused("no TLS handshake within \(milliseconds) ms"))
        context.fireChannelActive()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        // If the peer could not be reached, the connection attempt itself reports the error.
        if !wasConnected { onOutcome = nil }
        end(.closed("the connection is down"))
        self.context = nil
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted? = event as? TLSUserEvent, case .handshaking = state {
            state = .greeting
            let milliseconds = configuration.greetingMilliseconds
            setDeadline(context, milliseconds, .refused("no greeting within \(milliseconds) ms"))
            var greeting = Greeting(
                version: Limits.version, cluster: cluster, software: configuration.software,
                level: configuration.level, life: configuration.life, groupLevel: configuration.groupLevel(),
                logEnd: configuration.logEnd())
            greeting.wallMilliseconds = UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
            enqueue(Message.greeting(greeting).encoded(), .control, nil)
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let frame = unwrapInboundIn(data)
        if awaitsRequest {
            awaitsRequest = false
            deadline?.cancel()
        }
        switch state {
        case .handshaking: end(.refused("data arrived before the handshake"))
        case .greeting: readGreeting(frame, context)
        case .open(let source):
            if let raftReceiver, Message.isConsensus(frame) { return deliver(frame, to: raftReceiver) }
            switch source.yield(frame) {
            case .produceMore: break
            case .stopProducing: mayRead = false
            case .dropped: end(.closed("this node no longer reads the connection"))
            }
        case .ended: break
        }
    }

    func deliverConsensus(to taker: @escaping @Sendable (Message) -> Void) {
        guard case .open = state else { return }
        raftReceiver = taker
    }

    private func deliver(_ frame: [UInt8], to taker: @Sendable (Message) -> Void) {
        do throws(WireError) {
            taker(try Message(decoding: frame))
        } catch {
            end(.badMessage("\(error)"))
        }
    }

    private func readGreeting(_ frame: [UInt8], _ context: ChannelHandlerContext) {
        guard case .greeting(let greeting)? = try? Message(decoding: frame) else {
            return end(.badMessage("the first message is not a greeting"))
        }
        guard greeting.version == Limits.version else { return end(.wrongVersion(greeting.version)) }
        guard greeting.cluster == cluster else { return end(.wrongCluster) }
        let verifiedPeer: VerifiedPeer?
        switch peer.result {
        case .success(let verified): verifiedPeer = verified
        case .failure(let refusal): return end(refusal)
        case nil: verifiedPeer = nil
        }
        let isStranger = verifiedPeer?.name == nil
        guard isServer || verifiedPeer != nil else { return end(.refused("the peer sent no certificate")) }
        deadline?.cancel()
        if isStranger {
            let milliseconds = configuration.requestMilliseconds
            setDeadline(context, milliseconds, .refused("no request within \(milliseconds) ms"))
        } else {
            decoder.limit = Limits.frameBytes
        }
        let bound = NIOLoopBound(self, eventLoop: context.eventLoop)
        let made = Messages.Producer.makeSequence(
            elementType: [UInt8].self, failureType: (any Error).self,
            backPressureStrategy: .init(lowWatermark: 2, highWatermark: 8), finishOnDeinit: false,
            delegate: InboundDelegate(eventLoop: context.eventLoop, handler: bound))
        state = .open(made.source)
        awaitsRequest = isStranger
        startSilenceCheck(context)
        onOutcome?(
            .success(
                Connection(
                    peer: verifiedPeer, greeting: greeting, channel: context.channel,
                    messages: Messages(frames: made.sequence, strangerMayOnlyJoin: isStranger),
                    handler: self, counters: counters)))
        onOutcome = nil
    }

    /// The reason for refusing a certificate explains more than the handshake error that follows.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if case .failure(let refusal)? = peer.result {
            end(refusal)
        } else if case .handshaking = state, !(error is TransportError) {
            end(.refused("\(error)"))
        } else {
            end(TransportError(ending: error))
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        end(.closed("the peer closed the connection"))
        context.fireChannelInactive()
    }

    /// Ends the session. Only the first reason is reported.
    func end(_ reason: TransportError) {
        let before = state
        if case .ended = before { return }
        state = .ended
        raftReceiver = nil
        deadline?.cancel()
        silenceCheck?.cancel()
        if case .open(let source) = before { source.finish(reason) }
        for waiting in control + data {
            waiting.promise?.fail(reason)
        }
        control.removeAll()
        data.removeAll()
        waitingBytes = 0
        onOutcome?(.failure(reason))
        onOutcome = nil
        context?.close(promise: nil)
    }

    /// Gives up a session before its handshake, and leaves the socket open for a relay.
    func abandon() {
        state = .ended
        deadline?.cancel()
        onOutcome = nil
    }

    private func setDeadline(_ context: ChannelHandlerContext, _ milliseconds: Int64, _ reason: TransportError) {
        deadline?.cancel()
        deadline = context.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(milliseconds)) { self.end(reason) }
    }

    private func startSilenceCheck(_ context: ChannelHandlerContext) {
        lastReceived = .now()
        receivedBytes = counters.withLockedValue { $0.wireIn }
        let limit = TimeAmount.milliseconds(configuration.silenceMilliseconds)
        let interval = TimeAmount.nanoseconds(max(1_000_000, limit.nanoseconds / 4))
        let bound = NIOLoopBound(self, eventLoop: context.eventLoop)
        silenceCheck = context.eventLoop.scheduleRepeatedTask(initialDelay: interval, delay: interval) { _ in
            let session = bound.value
            // Bytes count, not messages: on a slow line one message can take longer than the allowed silence.
            let bytes = session.counters.withLockedValue { $0.wireIn }
            if bytes != session.receivedBytes {
                session.receivedBytes = bytes
                session.lastReceived = .now()
            }
            // While this end does not read, a missing byte is not the peer's fault.
            if session.mayRead, .now() - session.lastReceived > limit {
                session.end(.silent(milliseconds: session.configuration.silenceMilliseconds))
            }
        }
    }

    // MARK: Reading, as fast as the reader asks

    func read(context: ChannelHandlerContext) {
        if mayRead {
            context.read()
        } else {
            isReadPending = true
        }
    }

    func produceMore() {
        guard !mayRead else { return }
        mayRead = true
        lastReceived = .now()
        if isReadPending {
            isReadPending = false
            context?.read()
        }
    }

    // MARK: Sending, control before data

    func enqueue(_ bytes: [UInt8], _ priority: Priority, _ promise: EventLoopPromise<Void>?) {
        if case .ended = state {
            promise?.fail(TransportError.closed("the connection is down"))
            return
        }
        guard waitingBytes + bytes.count <= configuration.backlogBytes else {
            promise?.fail(TransportError.backlogFull)
            return end(.backlogFull)
        }
        waitingBytes += bytes.count
        switch priority {
        case .control: control.append(QueuedFrame(bytes: bytes, promise: promise))
        case .data: data.append(QueuedFrame(bytes: bytes, promise: promise))
        }
        drain()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        drain()
        context.fireChannelWritabilityChanged()
    }

    private static let flushBytes = 32 << 10

    private func drain() {
        guard let context else { return }
        // The channel does not see unflushed bytes in the TLS handler and stays writable. So small frames share a
        // flush, but not more than `flushBytes` wait for it.
        var unflushed = 0
        while context.channel.isWritable, let next = control.popFirst() ?? data.popFirst() {
            waitingBytes -= next.bytes.count
            let frame = encoder.encode(next.bytes, allocator: context.channel.allocator)
            counters.withLockedValue {
                $0.rawOut += next.bytes.count
                $0.framesOut += 1
            }
            let size = frame.readableBytes
            context.write(wrapOutboundOut(frame), promise: nil)
            next.promise?.succeed()
            unflushed += size
            if unflushed >= Self.flushBytes {
                context.flush()
                unflushed = 0
            }
        }
        if unflushed > 0 { context.flush() }
    }
}
