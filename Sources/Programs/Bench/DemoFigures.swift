import Contract
import Generator
import Law
import NodeBase

/// Signed cards with a territory's totals for the last period. Some forms use such totals instead of counting cases.
struct DemoFigures {
    /// Requests that register the senders with their certificates and duties.
    private(set) var registrations: [SenderRegisterRequest] = []
    private(set) var cards: [[UInt8]] = []

    init(catalogue: Catalogue, territory: String, today: Day) throws {
        // Two weeks always contain a working day.
        let first = today.adding(days: -14)
        for kind in catalogue.edition(on: today).kinds where kind.isOwed {
            let settings = GeneratorSettings(
                kind: kind.code, territory: territory, count: 150, seed: 1, from: first, to: today, signs: true,
                rareLives: 1000)
            try add(DocumentGenerator(catalogue: catalogue, settings: settings))
        }
    }

    private mutating func add(_ generator: DocumentGenerator) throws {
        var generator = generator
        var senders: [String: SeededSender] = [:]
        var submitted: Set<[String]> = []
        for _ in 0..<generator.count {
            var bytes: [UInt8] = []
            guard let line = generator.next(into: &bytes), let code = line.signer else { continue }
            bytes.removeLast()
            // A sender may submit each figure only once per period.
            let card = try JSONFields(JSONReader.read(bytes))
            guard try submitted.insert([card.text("figure"), card.text("period_to")]).inserted else { continue }
            let sender = try senders[code] ?? SeededSender(code: code, seed: 1)
            cards.append(try sender.sign(bytes, .soundly))
            guard senders.updateValue(sender, forKey: code) == nil else { continue }
            registrations.append(
                SenderRegisterRequest(
                    code: code, certificate: sender.certificatePEM, owes: [line.kind],
                    territory: generator.settings.territory,
                    act: ActFields(number: "1", date: generator.settings.from.text, basis: "demo")))
        }
    }
}
