import Foundation
import TestSupport
import Testing
import Vault
import Wire

/// Compares the bytes of fixed values with hexadecimal files, so that an accidental change of a format is found.
///
/// `ESEP_GOLDEN=write` writes the files again. Find out why they differ before you commit them.
struct GoldenTests {
    static let cases: [(name: String, bytes: [UInt8])] =
        Samples.entries.map { ($0.name, EntryCodec.encode($0.entry)) }
        + [("block-plain", WritesCodec.encode(Samples.plain))]
        + Samples.proposals.map { ($0.name, $0.proposal.encoded()) }
        + Samples.downlink.map { ($0.name, $0.item.encoded()) }
        + BundleFrameTests.samples
        + zip(["reseat", "reseated", "former-asked", "former"], MessageTests.reseating)
        .map { ("message-" + $0, Message.uplink($1).encoded()) }
        + Samples.messages.map { ($0.name, $0.message.encoded()) }
        + [("message-batch-slim", SlimBatchTests.sample.encoded()), ("packed-items", PackedItemsTests.sample)]
        + [("message-node-report", Message.nodeReport(PeerMessageTests.report).encoded())]
        + [("message-web-certificate", Message.webCertificate(Array("PEM".utf8)).encoded())]
        + MessageTests.all.enumerated().map { ("message-\($0.offset + 1)", $0.element.encoded()) }

    @Test(arguments: cases.map(\.name)) func bytesMatchTheGoldenFile(name: String) throws {
        let bytes = try #require(Self.cases.first { $0.name == name }?.bytes)
        let path = "Tests/WireTests/Golden/\(name).hex"
        if ProcessInfo.processInfo.environment["ESEP_GOLDEN"] == "write" {
            try Data((Self.lines(of: bytes) + "\n").utf8).write(to: Repository.root.appendingPathComponent(path))
        }
        #expect(try Repository.text(of: path) == Self.lines(of: bytes) + "\n")
    }

    /// A new message needs a sample, or its bytes could change unnoticed.
    @Test func everyMessageOfTheSchemaHasAGoldenFile() throws {
        func fields(_ path: Int...) -> Set<Int> {
            Set(
                Self.cases.filter { $0.name.hasPrefix("message-") }.flatMap { sample in
                    ProtoFields(path.reduce(sample.bytes) { ProtoFields($0)[$1] }).numbers
                })
        }
        #expect(try Self.choices(of: "Message", in: "message") == fields())
        #expect(try Self.choices(of: "PeerMessage", in: "message") == fields(18))
        #expect(try Self.choices(of: "Raft", in: "message") == fields(10).subtracting(1...3))
        let items = Self.cases.filter { $0.name.hasPrefix("downlink-") }.flatMap { ProtoFields($0.bytes).numbers }
        #expect(try Self.choices(of: "DownlinkItem", in: "downlink") == Set(items))
        let proposals = Self.cases.filter { $0.name.hasPrefix("proposal-") }.flatMap { ProtoFields($0.bytes).numbers }
        #expect(try Self.choices(of: "Proposal", in: "proposal") == Set(proposals).subtracting([1]))
    }

    /// Returns the field numbers of a message's `oneof`, which are indented by four spaces.
    private static func choices(of message: String, in schema: String) throws -> Set<Int> {
        let text = try Repository.text(of: "Sources/Engine/Wire/Schema/\(schema).proto")
        let start = try #require(text.firstRange(of: "\nmessage \(message) {\n")).upperBound
        let end = try #require(text[start...].firstRange(of: "\n}")).lowerBound
        let lines = text[start..<end].split(separator: "\n").filter { $0.hasPrefix("    ") && $0.hasSuffix(";") }
        return Set(lines.compactMap { $0.split(separator: " ").last.flatMap { Int($0.dropLast()) } })
    }

    /// Returns the bytes in hexadecimal, 32 per line.
    static func lines(of bytes: [UInt8]) -> String {
        stride(from: 0, to: bytes.count, by: 32)
            .map { Hex.encode(bytes[$0..<min($0 + 32, bytes.count)]) }
            .joined(separator: "\n")
    }
}

/// Speed of the codec. Printed only if `ESEP_FIGURES` is set. No figure makes a test fail.
@Suite(.enabled(if: ProcessInfo.processInfo.environment["ESEP_FIGURES"] != nil, "only with ESEP_FIGURES"))
struct Figures {
    @Test func howFastEntriesAreWrittenAndRead() throws {
        var dice = Dice(seed: 1)
        let entries = (0..<200).map { _ in dice.entry() }
        let bytes = entries.map { EntryCodec.encode($0) }
        let average = bytes.map(\.count).reduce(0, +) / bytes.count
        let rounds = 500
        let clock = ContinuousClock()
        let encoding = clock.measure {
            for _ in 0..<rounds {
                for entry in entries { _ = EntryCodec.encode(entry) }
            }
        }
        let decoding = try clock.measure {
            for _ in 0..<rounds {
                for one in bytes { _ = try EntryCodec.decode(one) }
            }
        }
        for (what, spent) in [("encode", encoding), ("decode", decoding)] {
            let seconds = Double(spent.components.attoseconds) / 1e18 + Double(spent.components.seconds)
            print("figure: \(what): \(Int(Double(rounds * entries.count) / seconds))/s, entries of \(average) bytes")
        }
    }
}
