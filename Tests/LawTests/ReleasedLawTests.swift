import Law
import Testing

/// The text of each earlier level is that of its release, byte for byte. Otherwise a renewal would take an edit of the
/// built-in law for a change by the nation, and keep the old rule.
@Suite struct ReleasedLawTests {
    /// FNV-1a over names and contents of the files, in the order of the names.
    private static func sum(of source: EditionSource) -> UInt64 {
        source.files.sorted { $0.key < $1.key }.flatMap { Array($0.key.utf8) + $0.value }
            .reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    }

    /// If this fails, a file of `Editions` has changed, and `Released/7` lacks the released one: run `ops/fix`. Never
    /// change a sum.
    @Test func releasedLevelsHaveTheReleasedFiles() {
        #expect(ReleasedLaw.sources(at: 7).map(Self.sum) == [0x28e5_31ba_a310_be55])
        #expect(ReleasedLaw.sources(at: 6).map(Self.sum) == [0x975e_d621_8b51_40fc])
        #expect(ReleasedLaw.sources(at: 5).map(Self.sum) == [0x6fb4_b4ab_c967_8d54])
        #expect(ReleasedLaw.sources(at: 4).map(Self.sum) == [0xd50e_522b_da16_15b3])
        #expect(ReleasedLaw.sources(at: 3).map(Self.sum) == [0x9a4d_1de7_6116_fdfc])
        #expect(ReleasedLaw.sources(at: 3, of: .first).map(Self.sum) == [0x9f7d_e8a0_fc7d_0a07])
    }

    @Test(arguments: 3...ReleasedLaw.presentLevel) func anEditionKnowsItsLevel(level: Int) throws {
        let source = try #require(ReleasedLaw.sources(at: level).last)
        #expect(source.level == level)
        #expect(try source.load().level == level)
    }

    /// Blocks are compressed with the dictionary of their edition, which keeps its first day at every level.
    @Test(arguments: 4..<ReleasedLaw.presentLevel) func storedBlocksOpenAtEveryLevel(level: Int) throws {
        let present = try Catalogue.embedded().newest.kinds[0].dictionary
        #expect(try ReleasedLaw.catalogue(at: level).newest.kinds[0].dictionary == present)
    }

    @Test(arguments: 4..<ReleasedLaw.presentLevel)
    func anEditionOfAnEarlierReleaseTakesThePresentText(level: Int) throws {
        var source = try #require(ReleasedLaw.sources(at: level).last)
        let lists = String(decoding: try #require(source.files["code_lists.json"]), as: UTF8.self)
        source.files["code_lists.json"] = Array(lists.replacing(#""murder""#, with: #""homicide""#).utf8)
        let (renewed, kept) = source.renewed()
        #expect(kept == ["code_lists.json article CC-99"])
        let (edition, present) = (try renewed.load(), try Catalogue.embedded().newest)
        #expect(edition.level == ReleasedLaw.presentLevel)
        #expect(edition.rules == present.rules)
        #expect(edition.kinds.map(\.fields) == present.kinds.map(\.fields))
        #expect(
            Set(edition.codeLists.flatMap(\.codes).map(\.code)) == Set(present.codeLists.flatMap(\.codes).map(\.code)))
        #expect(edition.forms.map(\.indicators.count) == present.forms.map(\.indicators.count))
    }
}
