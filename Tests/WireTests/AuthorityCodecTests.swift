import Records
import Testing
import Wire

struct AuthorityCodecTests {
    @Test(arguments: ["decision-authority-replaced", "decision-certificate-renewed"])
    func aReplacementOfTheAuthorityReadsBack(name: String) throws {
        let matter = try #require(Samples.decisions.first { $0.name == name }?.matter)
        let entry = Samples.decided(matter)
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }
}
