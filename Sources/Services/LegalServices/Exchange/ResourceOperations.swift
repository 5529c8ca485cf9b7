package import Admin
import CentreState
import Consensus
import Contract
import Foundation
import Law
package import NodeBase
import Records
import Replication
import StoreBase
package import Transport

/// Connects the resources that `RS-1` cards list. Only these decisions give the centre an address to call.
package struct ResourceOperations: Sendable {
    let cards: any ProceedingStore
    let queries: RecordQueries
    let decisions: DecisionOperations
    let authority: Authority

    package init(
        cards: any ProceedingStore, queries: RecordQueries, decisions: DecisionOperations, authority: Authority
    ) {
        (self.cards, self.queries, self.decisions, self.authority) = (cards, queries, decisions, authority)
    }

    private static let maxResources = 256

    var connected: [String: ResourceConnection] { queries.law.current.resources }

    package func add(to handlers: inout Handlers) {
        handlers[.listResources] = { _ throws(NodeError) in .value(try list()) }
        handlers[.connectResource] = { call throws(NodeError) in
            let request: ResourceConnectRequest = try call.request()
            let (resource, act) = (try connection(of: request), try ActRequest(request.act))
            try await decisions.dryRun([.resourceConnected(resource)], act, call.caller)
            guard !request.isDryRun else { return .value(try list(adding: resource)) }
            try await audit("connect \(resource.code) \(resource.record) \(resource.url)", act, call.caller)
            try await decisions.decide([.resourceConnected(resource)], act, call.caller)
            return .value(try list())
        }
        handlers.repeats[.connectResource] = { call throws(NodeError) in
            let request: ResourceConnectRequest = try call.request()
            let matters: [Decision.Matter] = [.resourceConnected(try connection(of: request))]
            return try decisions.areInEffect(matters, by: request.act) ? list() : nil
        }
        handlers.repeats[.disconnectResource] = { call throws(NodeError) in
            let (_, code): (ResourceDisconnectRequest, _) = (try call.request(), call.name("code").uppercased())
            guard connected[code] == nil else { return nil }
            // A mistyped code is refused.
            let matters = try NodeError.translated(queries.store.decisions()).map(\.decision.matter)
            return try matters.contains(.resourceDisconnected(code: code)) ? list() : nil
        }
        handlers[.disconnectResource] = { call throws(NodeError) in
            let (request, code): (ResourceDisconnectRequest, _) = (try call.request(), call.name("code").uppercased())
            guard connected[code] != nil else {
                throw NodeError(
                    .notFound, "The resource \(code) is not connected. Nothing was changed.",
                    remedy: "See `esep resource list`.", field: "resource")
            }
            let act = try ActRequest(request.act)
            try decisions.check([.resourceDisconnected(code: code)], act, call.caller)
            try await audit("disconnect \(code)", act, call.caller)
            try await decisions.decide([.resourceDisconnected(code: code)], act, call.caller)
            return .value(try list())
        }
    }

    /// The audit entry of a decision names only its act.
    private func audit(_ change: String, _ act: ActRequest, _ caller: Caller) async throws(NodeError) {
        var caller = caller
        (caller.basis, caller.purpose) = (act.basis, change)
        let position = try NodeError.translated(queries.store.applied()).number
        try await queries.acts.journal("resource.change", [], at: position, terms: change, caller)
    }

    func clientAuthority() throws(NodeError) -> ExchangeAuthority {
        do { return try ExchangeAuthority(of: authority) } catch {
            throw NodeError(.inner, "The certificate could not be signed: \(error).")
        }
    }

    private func list(adding planned: ResourceConnection? = nil) throws(NodeError) -> ResourcesAnswer {
        var all = connected
        if let planned { all[planned.code] = planned }
        let pem = NodeCertificates.text(of: [try clientAuthority().certificate])
        return ResourcesAnswer(
            resources: try all.values.sorted { $0.code < $1.code }.map(describe),
            clientAuthority: String(decoding: pem, as: UTF8.self))
    }

    /// Reads the resource's card as it is now.
    func describe(_ resource: ResourceConnection) throws(NodeError) -> ResourcesAnswer.Resource {
        var line = ResourcesAnswer.Resource(
            resource: resource.code, record: resource.record, name: "", url: resource.url, isInForce: false)
        guard let card = try queries.card(named: resource.record)?.record else { return line }
        line.name = ["name", "owner"].compactMap { card.values.text(at: $0, of: card.kind) }.joined(separator: ", ")
        let start = card.kind.field(path: "valid_from").flatMap { card.values.day($0.number) }
        line.isInForce = try isListed(card) && start.map { $0 <= SystemClock.today } == true
        return line
    }

    private func isListed(_ card: ReadRecord) throws(NodeError) -> Bool {
        guard card.kind.code == "RS-1", !card.merged.isCancelled, let found = try cards.proceeding(openedBy: card)
        else {
            return false
        }
        // The first state is the listing. An edition can add others, such as a suspension.
        let state = found.state.state
        return !found.state.isForked && state.isClosed && state == found.state.proceeding.states.first
    }

    private func connection(of request: ResourceConnectRequest) throws(NodeError) -> ResourceConnection {
        func invalid(_ field: String, remedy: Sentence) -> NodeError {
            NodeError(.invalid, "The resource was not connected.", remedy: remedy, field: field)
        }
        let code = request.resource.uppercased()
        guard code.wholeMatch(of: /[A-Z0-9-]{1,32}/.matchingSemantics(.unicodeScalar)) != nil else {
            throw invalid("resource", remedy: "Give a code of up to 32 Latin letters, digits and dashes.")
        }
        guard connected[code] != nil || connected.count < Self.maxResources else {
            throw invalid("resource", remedy: "Disconnect one of the \(Self.maxResources) connected resources.")
        }
        guard let card = try queries.card(named: request.record)?.record, try isListed(card) else {
            throw invalid("record", remedy: "Give the number of an RS-1 that has reached the centre and is listed.")
        }
        guard ResourceClient.host(of: request.url) != nil else {
            throw invalid("url", remedy: "Give an https:// URL without a password or a query, up to 250 characters.")
        }
        let certificates = NodeCertificates.certificates(request.authority)
        guard !request.authority.contains("PRIVATE KEY"), ResourceClient.areCertificates(certificates) else {
            throw invalid("authority", remedy: "Give the certificate of the server's CA, without a private key.")
        }
        return ResourceConnection(
            code: code, record: card.provisional(of: card.documents[0]), url: request.url,
            authority: String(decoding: NodeCertificates.text(of: certificates), as: UTF8.self))
    }
}
