import Contract
import HTTPTypes
import HummingbirdCore
import NIOCore
import NodeBase

/// Addresses for monitoring systems, beside `/v1`.
///
/// Anybody can read the one word of a probe. The metrics are for programs on this machine, and for officers who may see
/// the state of the cluster.
enum WatchPoint: String {
    /// Fails if only a restart can help.
    case alive = "/livez"
    /// Fails while the node cannot register documents, or at the centre cannot answer.
    case ready = "/readyz"
    case metrics = "/metrics"

    /// Name of the request in the metrics.
    var name: String { String(rawValue.dropFirst()) }

    init?(target: String) { self.init(rawValue: String(target.prefix { $0 != "?" })) }
}

extension Responder {
    func answer(
        _ point: WatchPoint, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> Reply {
        switch point {
        case .alive: return Self.probe(node.condition.isAlive, "alive", else: "stuck")
        case .ready: return Self.probe(node.condition.outage == nil, "ready", else: "unready")
        case .metrics:
            guard !isOperator, !Peer.isLocal(context.channel) else { return try await answering.metrics(for: nil) }
            let call = ServiceCall(.showNode, caller: Caller(officer: ""))
            return try await answering.metrics(for: try await identified(call, request, context))
        }
    }

    private static func probe(_ isGood: Bool, _ good: String, else bad: String) -> Reply {
        Reply(
            status: isGood ? 200 : 503, contentType: "text/plain; charset=utf-8",
            body: Array((isGood ? good : bad).utf8) + [0x0A])
    }
}

extension Answering {
    /// Returns the metrics of the node.
    ///
    /// - Parameter question: request of a caller on another machine, who needs the right to see the state of the nodes;
    ///   nil for a program on this machine.
    func metrics(for question: Question?) async throws(ProblemAnswer) -> Reply {
        if let question {
            // A node without its store knows neither its officers nor whether they are required.
            guard node.condition.outage?.cause != .damagedStore else { throw .needsOfficer(.showNode) }
            _ = try await judge(question)
        }
        return await QuestionThreads.of(.showNode).answer {
            do throws(NodeError) {
                let status = try await statusMetrics()
                let expiring = ExpiryWarning.family(of: node.expiryWarnings + certificate.expiryWarnings)
                let looks = node.unusualLookers.map { [MetricFamily.unusualLookers($0)] } ?? []
                let text = MetricFamily.text(of: status + [expiring] + looks + Instruments.families)
                return Reply(status: 200, contentType: MetricFamily.contentType, body: Array(text.utf8))
            } catch {
                return .problem(error.problem)
            }
        }
    }

    /// Returns the metrics of the status. If a damaged table ends the status, they report the damage instead: a failed
    /// request would hide all other metrics, and the node would seem to be down.
    private func statusMetrics() async throws(NodeError) -> [MetricFamily] {
        do throws(NodeError) {
            return StatusMetrics.families(
                certificate.completing(try await node.quickStatus()), try await node.clusterStatus())
        } catch {
            guard error.code == .damaged else { throw error }
            let help = "1 if this node cannot read its status, because a database is damaged."
            return [MetricFamily("esep_database_damaged", .gauge, help, [.init([], 1)])]
        }
    }
}

extension Peer {
    /// True if the caller is a program on this machine.
    static func isLocal(_ channel: any Channel) -> Bool { Network.isLoopback(address(of: channel)) }
}

extension Response {
    /// Returns the response, and counts it in the metrics. The end of a stream counts as the end of its request.
    func counted(as operation: String, since begun: ContinuousClock.Instant) -> Response {
        let status = Int(status.code)
        guard body.contentLength == nil else {
            Instruments.note(request: operation, status: status, .now - begun)
            return self
        }
        var response = self
        response.body = ResponseBody { [body] writer in
            defer { Instruments.note(request: operation, status: status, .now - begun) }
            try await body.write(writer)
        }
        return response
    }
}
