import NIOConcurrencyHelpers
import NIOCore

/// Tickets of a listener. A ticket lets one connection pass through this node to another address, so that a territory
/// reaches the leader through a follower.
///
/// The ticket travels to a verified peer inside TLS. The peer opens a new connection, sends `marker` and the ticket in
/// clear, and then runs TLS with the other address. This node copies bytes that it cannot read, and the other end sees
/// an ordinary connection. A ticket works once, so a listener on the line cannot repeat it.
package final class Relays: Sendable {
    /// First byte of a relayed connection. TLS begins with 0x16.
    static let marker: UInt8 = 0xE5
    package static let ticketBytes = 16
    /// Validity of a ticket. Its holder can first try the other address directly.
    private static let life = TimeAmount.seconds(30)

    struct Target {
        var host: String
        var port: Int
    }

    private struct State {
        /// The newest ticket of each holder, so that no holder displaces another.
        var offers: [String: (ticket: [UInt8], target: Target, end: NIODeadline)] = [:]
        var open = 0
    }

    private let state = NIOLockedValueBox(State())
    /// Most relayed connections at a time. Each needs a second socket.
    private let limit: Int

    init(limit: Int) {
        self.limit = limit
    }

    /// Accepts this ticket once, in place of an earlier one of the same holder.
    ///
    /// - Parameter ticket: `ticketBytes` random bytes.
    package func offer(_ ticket: [UInt8], to holder: String, host: String, port: Int) {
        let now = NIODeadline.now()
        state.withLockedValue { state in
            state.offers = state.offers.filter { $0.value.end > now }
            state.offers[holder] = (ticket, Target(host: host, port: port), now + Self.life)
        }
    }

    /// Spends a ticket. Returns nil if it is unknown, used or expired, or if the limit is reached. Otherwise the caller
    /// must call `closed()` later.
    func redeem(_ ticket: [UInt8]) -> Target? {
        state.withLockedValue { state in
            guard let holder = state.offers.first(where: { $0.value.ticket == ticket })?.key,
                let offer = state.offers.removeValue(forKey: holder), offer.end > .now(), state.open < limit
            else { return nil }
            state.open += 1
            return offer.target
        }
    }

    func closed() { state.withLockedValue { $0.open -= 1 } }
}

/// First handler of an accepted connection. It passes TLS on, and turns a connection with a ticket into a relay.
final class RelayGate: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let relays: Relays
    private let session: SessionHandler
    private let configuration: Configuration
    private let onRedeemed: () -> Void
    private var isTLS = false
    private var head = ByteBuffer()

    init(_ relays: Relays, session: SessionHandler, configuration: Configuration, onRedeemed: @escaping () -> Void) {
        self.relays = relays
        self.session = session
        self.configuration = configuration
        self.onRedeemed = onRedeemed
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if isTLS { return context.fireChannelRead(data) }
        let bytes = unwrapInboundIn(data)
        if head.readableBytes == 0, bytes.readableBytesView.first != Relays.marker {
            isTLS = true
            return context.fireChannelRead(data)
        }
        head.writeImmutableBuffer(bytes)
        guard let preamble = head.readBytes(length: 1 + Relays.ticketBytes) else { return }
        defer { head = ByteBuffer() }
        guard let target = relays.redeem(Array(preamble.dropFirst())) else {
            return session.end(.refused("the ticket for a relay is not valid, or too many relays are open"))
        }
        context.channel.closeFuture.whenComplete { [relays] _ in relays.closed() }
        session.abandon()
        onRedeemed()
        RelayEnd.join(context.channel, to: target, early: head, configuration)
    }
}

/// First handler of a dialled connection that passes through another node. It sends the ticket before TLS begins.
final class RelayPreamble: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let ticket: [UInt8]
    private let counters: NIOLockedValueBox<Traffic>

    init(_ ticket: [UInt8], _ counters: NIOLockedValueBox<Traffic>) {
        self.ticket = ticket
        self.counters = counters
    }

    func channelActive(context: ChannelHandlerContext) {
        let bytes = ByteBuffer(bytes: [Relays.marker] + ticket)
        counters.withLockedValue { $0.wireOut += bytes.readableBytes }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: nil)
        context.fireChannelActive()
    }
}
