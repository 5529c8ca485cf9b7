import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Replication
import Transport
package import Vault

/// Asks other bodies' systems about the person of a verified request (Law 510, Art. 16-1 and 16-2).
package struct ResourceGateway {
    let resources: ResourceOperations
    let client: ResourceClient
    let digestKey: BlindIndexKey

    package init(resources: ResourceOperations, client: ResourceClient, digestKey: BlindIndexKey) {
        (self.resources, self.client, self.digestKey) = (resources, client, digestKey)
    }

    /// Resources that a card names, and everything of the card that they receive besides the person.
    struct Request {
        let codes: [String]
        let number: String
        let body: String

        private static let maxCodes = 16

        init(_ card: ReadRecord) throws(NodeError) {
            let texts = card.kind.field(path: "asked_resources").map { card.values[$0.number].map(\.value) } ?? []
            codes = Set(texts.compactMap { $0.plainText?.uppercased() }).sorted()
            (number, body) = (card.provisional(of: card.documents[0]), card.documents[0].entry.sender)
            guard codes.count > Self.maxCodes else { return }
            throw NodeError(
                .refused, "The request names more than \(Self.maxCodes) resources. Nothing was released.",
                remedy: "Divide the resources among several requests.", field: "asked_resources")
        }
    }

    /// Appends one part for each resource.
    ///
    /// - Parameter person: nil if the person has not passed the verification. No resource is then called.
    func complete(
        _ answer: inout ReleaseDraft, _ request: Request, about person: JSONValue?, _ language: Language,
        _ caller: Caller
    ) async throws(NodeError) {
        var (parts, targets): ([ResourcePart], [ResourceConnection]) = ([], [])
        for code in request.codes {
            let target = resources.connected[code]
            let listed = try target.map(resources.describe)
            let failure: ResourceFailure = listed.map { $0.isInForce ? .notVerified : .notInForce } ?? .notConnected
            parts.append(ResourcePart(code: code, name: listed?.name ?? "", outcome: .failure(failure)))
            if let target, listed?.isInForce == true { targets.append(target) }
        }
        if let person, !targets.isEmpty {
            try await audit("resource.called", targets.map(\.code), request, caller)
            let responses = try await call(targets, request, person)
            for place in parts.indices {
                guard let response = responses[parts[place].code] else { continue }
                parts[place].outcome = response.flatMap { ResourcePart.outcome(of: $0, request: request.number) }
                parts[place].digest = (try? response.get()).map { digestKey.token("resource", bytes: $0).hex }
                Instruments.note(callOf: parts[place].code, hasFailed: parts[place].failure != nil)
            }
        }
        parts = parts.fitting(into: Limits.forwardedBytes - (1 << 20), language)
        for part in parts {
            let words = [part.code, part.status, part.failure?.text.code, part.digest]
            try await audit("resource.result", words.compactMap(\.self), request, caller)
        }
        answer.lines += parts.flatMap { $0.lines(in: language) }
        if let person, person["iin"] == nil { answer.lines.append(Self.byName[language]) }
        // The audit log has a plain hash of this text. Without a random part, it would confirm a guess of the data.
        answer.lines.append("\(Self.responseID[language]): \(Hex.encode(SystemRandom.bytes(16)))")
        guard case .object(var members) = answer.content else { return }
        if parts.contains(where: { $0.failure != nil }), answer.content["incomplete"] == nil {
            members.append(.init("incomplete", .bool(true)))
        }
        answer.content = .object(members + [.init("resources", .array(parts.map(\.json)))])
    }

    private var store: CentreStore { resources.queries.store }

    private func call(
        _ targets: [ResourceConnection], _ request: Request, _ person: JSONValue
    ) async throws(NodeError) -> [String: Result<[UInt8], ResourceFailure>] {
        let authority = try resources.clientAuthority()
        let own: ResourceClient.Credential
        do { own = try authority.issue(nowSeconds: SystemClock.wallSeconds) } catch {
            throw NodeError(.inner, "The certificate could not be signed: \(error).")
        }
        let body = JSONValue.members([
            "request": .string(request.number), "body": .string(request.body), "person": person,
        ])
        return await withTaskGroup(of: (String, Result<[UInt8], ResourceFailure>).self) { [client] group in
            for target in targets {
                group.addTask { (target.code, await client.post(body.bytes(), to: target, as: own)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    private func audit(_ action: String, _ words: [String], _ request: Request, _ caller: Caller)
        async throws(NodeError)
    {
        var caller = caller
        (caller.basis, caller.purpose) = (request.number, words.joined(separator: " "))
        let position = try NodeError.translated(store.applied()).number
        try await resources.queries.acts.journal(action, [], at: position, terms: request.number, caller)
    }

    private static let responseID = Labels(en: "Response id", kk: "Жауап идентификаторы", ru: "Идентификатор ответа")
    private static let byName = Labels(
        en: "Without an IIN, a resource can return a namesake, or miss another spelling of the name.",
        kk: "ЖСН болмаса, ресурс аттас адамды көрсетуі не аты басқаша жазылған адамды таппауы мүмкін.",
        ru: "Без ИИН ресурс может выдать тёзку или пропустить другое написание имени.")
}
