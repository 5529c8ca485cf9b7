import TestSupport
import Testing

extension ProcessTests {
    /// Texts that stay without a blocked person.
    @Suite struct KeptTexts {
        private static let act = ["--act", "12-p", "--basis", "claim 12"]

        /// The territory has corrected the first text before it knew of the block.
        @Test func anUnblockBringsBackAllTextsButTheOneWithSeveralValues() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let line = try Line(to: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
            let desk = try Desk(cluster.join("KZ-39", peer: line.address))
            let texts = (1...3).map { "Әбдірахманов Қ. пәтері, \($0)-қабат" }
            let cards = try texts.map { try desk.open("WN-1", ["address_text": $0]) }
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the cards") {
                try cards.allSatisfy { try centre.run(["record", "show", $0]).status == 0 }
            }
            func shown(_ card: String) throws -> Reading { try centre.json(["record", "show", card]) }
            func text(of card: String) throws -> String? { try shown(card)["fields"]["address_text"].text }

            line.cut()
            let block = ["personal", "block", "--iin", "850707100017", "--ground", "94-V/24/1/4"]
            _ = try centre.done(block + cards.flatMap { ["--keep-text", $0] } + Self.act)
            for card in cards { #expect(try text(of: card)?.hasPrefix("***") == true) }
            _ = try desk.seat.done(
                ["record", "correct", cards[0], "--set", "address_text=Абай к-сі, 7", "--reason", "ERR"])
            try line.mend()
            // A blocked card does not show that its text has two values. The block has written the other one.
            try untilTrue("the centre has the correction") {
                try centre.json(["record", "history", cards[0]]).list.count == 3
            }

            let ended = try centre.run(["personal", "unblock", "1"] + Self.act)
            let number = try #require(try shown(cards[0])["number"].text)
            #expect(ended.status == 1 && ended.errors.contains("several values: \(number) address_text."), "\(ended)")
            #expect(try cards.dropFirst().compactMap(text(of:)) == Array(texts.dropFirst()))
        }
    }
}
