import Contract
import Glibc
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import NodeBase
import ServiceLifecycle

/// Serves one address: passes each request to the responder, and writes its response.
struct HTTPListener: Service {
    let responder: Responder
    let server: HTTPServerBuilder
    var address: BindAddress
    var onBound: @Sendable () async -> Void
    let logger: Logger

    func run() async throws {
        let places = MaximumAvailableConnections(OpenFileLimit.current.requests(atMost: Limits.connections))
        let configuration = ServerConfiguration(address: address, availableConnectionsDelegate: places)
        let service = try server.buildServer(
            configuration: configuration, eventLoopGroup: MultiThreadedEventLoopGroup.singleton, logger: logger
        ) { (request, writer: consuming ResponseWriter, channel) in
            let response = try await response(to: request, on: channel)
            do {
                try await writer.write(response: response.head, body: response.body)
            } catch is HTTPParserError {
                // The server would append a second response to the one that has begun.
                throw ChannelError.inputClosed
            }
        } onServerRunning: { _ in
            await onBound()
        }
        try await service.run()
    }

    /// Throws only for malformed HTTP, to which the server itself responds with 400.
    private func response(to request: Request, on channel: any Channel) async throws -> Response {
        var response: Response
        do {
            response = try await responder.respond(to: request, context: PortalContext(channel: channel))
        } catch let error where !(error is HTTPParserError) {
            logger.debug("a request has failed: \(error)")
            response = Response(status: .internalServerError)
        }
        response.headers[.date] = Self.date(atSeconds: time(nil))
        return response
    }

    /// Returns a value of the `Date` header. The names are English, because the process never sets a locale.
    static func date(atSeconds seconds: Int) -> String {
        var (seconds, parts) = (seconds, tm())
        gmtime_r(&seconds, &parts)
        var text = [UInt8](repeating: 0, count: 40)
        let length = strftime(&text, 40, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        return String(decoding: text[..<length], as: UTF8.self)
    }
}
