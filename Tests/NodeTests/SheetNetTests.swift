import Accounts
import CentreState
import Contract
import Foundation
import Generator
import Law
import Records
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Wire

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Number of cards. `ops/test --full processes` takes 3,000.
private let cardCount = ProcessInfo.processInfo.environment["SHEET_CARDS"].flatMap { Int($0) } ?? 300

/// Answer sheets of everybody in generated cards. The net has all sealed words of all persons.
@Suite(.serialized, .timeLimit(.minutes(cardCount > 300 ? 60 : 10)))
struct SheetNetTests {
    private struct Net {
        /// Subjects whose blocks have a word; none if only free texts have it.
        var owners: [String: Set<SubjectNumber>] = [:]
        /// Words that are not sealed. They name nobody.
        var clear: Set<String> = []

        mutating func add(_ anchor: Int64, of store: CentreStore, _ catalogue: Catalogue) throws {
            let record = try #require(try store.records.record(at: anchor))
            let slots = try store.subjects.slots(in: anchor)
            for document in record.documents {
                let writes = document.entry.writes.compactMap(\.value) + [.text(document.entry.sender)]
                clear.formUnion(writes.flatMap(Self.words))
                let kind = catalogue.edition(on: document.entry.edition).kind(document.entry.kind)
                let caseNumber = kind?.field(role: .caseNumber)?.number
                for block in document.opened {
                    // A correction counts the persons of a list anew.
                    let own = document.entry.act.opens ? [slots[block.slot]].compactMap(\.self) : Array(slots.values)
                    for write in block.writes {
                        // Everybody on a card may know the number of the case.
                        let persons = write.field == caseNumber ? Array(slots.values) : own
                        for word in write.value.map(Self.words) ?? [] {
                            owners[word, default: []].formUnion(persons)
                        }
                    }
                }
            }
        }

        /// Returns the words in a sheet that belong to others.
        func caught(in text: String, of subject: StoredSubject) -> [String] {
            Self.words(.text(text)).filter { word in
                !clear.contains(word) && owners[word].map { $0.isDisjoint(with: subject.members) } ?? false
            }
        }

        /// Returns the longer words and numbers of a value. Shorter ones can be anything.
        private static func words(_ value: Value) -> [String] {
            switch value {
            case .text(let text):
                text.split { !$0.isLetter && !$0.isNumber }.map(String.init).filter {
                    $0.count >= ($0.allSatisfy(\.isNumber) ? 9 : 4)
                }
            case .group(let members): members.flatMap { words($0.value) }
            default: []
            }
        }
    }

    /// Returns generated cards. All may be disclosed, so that the sheets show as much as possible.
    private static func cards(_ catalogue: Catalogue) throws -> [String] {
        let today = SystemClock.today
        var generator = try DocumentGenerator(
            catalogue: catalogue,
            settings: GeneratorSettings(
                territory: "KZ-39", count: cardCount, seed: 41, from: today.adding(days: -300), to: today))
        var cards: [String] = []
        var line: [UInt8] = []
        while generator.next(into: &line) != nil {
            let permission = #""disclosure_permission":{"by":"PROS","ref":"№ 5"},"confidentiality""#
            cards.append(
                String(decoding: line.dropLast(), as: UTF8.self).replacing(
                    #""confidentiality""#, with: permission, maxReplacements: 1))
            line.removeAll(keepingCapacity: true)
        }
        return cards
    }

    @Test func noSheetHasAWordOfAnybodyElse() async throws {
        let nodes = try await JoinedNodes()
        let (service, node) = (nodes.service, nodes.node)
        var numbers: Set<String> = []
        var registered = 0
        for card in try Self.cards(node.catalogue) {
            let outcome = try await node.submit(Array(card.utf8), kind: nil, caller: Caller(officer: "clerk"))
            if case .registered = outcome { registered += 1 }
            numbers.formUnion(card.matches(of: /"iin":"([0-9]{12})"/).map { String($0.output.1) })
        }
        #expect(registered > cardCount / 2, "\(registered)")
        func waiting() async throws -> UInt64 {
            let call = ServiceCall(.showTerritory, caller: Caller(officer: "a"))
            return try OwnTerritoryAnswer(json: await node.ask(call)).waiting
        }
        while try await waiting() > 0 { try await Task.sleep(for: .milliseconds(50)) }

        let disclosure = service.disclosure
        var persons: [(iin: String, subject: StoredSubject)] = []
        for iin in numbers.sorted() {
            // An officer must decide first whose number it is, if several persons have it.
            if let subject = try? disclosure.subject(iin) { persons.append((iin, subject)) }
        }
        #expect(persons.count > numbers.count / 2, "\(persons.count) of \(numbers.count)")
        var net = Net()
        for anchor in Set(persons.flatMap { $0.subject.records.map(\.anchor) }) {
            try net.add(anchor, of: service.persons.store, node.catalogue)
        }
        var shown = 0
        for (iin, subject) in persons {
            let sheet = try disclosure.sheet(for: subject, iin: iin, in: .en)
            shown += sheet.records.count
            let caught = net.caught(in: sheet.text, of: subject)
            #expect(caught.isEmpty, "\(iin): \(caught.prefix(5))")
        }
        #expect(shown > persons.count / 2, "\(shown) records on \(persons.count) sheets")
        try await nodes.close()
    }
}
