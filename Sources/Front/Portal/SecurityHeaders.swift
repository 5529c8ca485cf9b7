import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Adds headers to every answer of the network API, refusals too. They tell browsers to be careful with it.
final class SecurityHeaders: ChannelOutboundHandler, RemovableChannelHandler {
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private let fields: [HTTPField]

    init(hasTLS: Bool) {
        // Browsers ignore `Strict-Transport-Security` on connections without TLS.
        fields = Self.always + (hasTLS ? [HTTPField(name: .strictTransportSecurity, value: "max-age=31536000")] : [])
    }

    private static let always: [HTTPField] =
        [
            HTTPField(name: .xContentTypeOptions, value: "nosniff"),
            HTTPField(name: .contentSecurityPolicy, value: "default-src 'none'; frame-ancestors 'none'"),
        ] + (HTTPField.Name("Referrer-Policy").map { [HTTPField(name: $0, value: "no-referrer")] } ?? [])

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .head(var head) = unwrapOutboundIn(data) else { return context.write(data, promise: promise) }
        for field in fields where !head.headerFields.contains(field.name) { head.headerFields.append(field) }
        context.write(wrapOutboundOut(.head(head)), promise: promise)
    }
}
