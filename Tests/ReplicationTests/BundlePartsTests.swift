import Testing
import Uplink
import Vault

@testable import Replication

/// Parts in which a batch of a bundle is proposed, so that administrative operations do not wait for all of it.
@Suite struct BundlePartsTests {
    @Test(arguments: [[], [10], [500_000, 10, 500_000], Array(repeating: 7_000, count: 100)])
    func thePartsContinueEachOtherAndHoldEveryEntryOnce(sizes: [Int]) {
        var chain = LogChain.genesis(cluster: [UInt8](repeating: 5, count: 16), author: 2)
        let entries = sizes.enumerated().map { [UInt8](repeating: UInt8($0), count: $1) }
        let last = ChainDigests(before: chain.digest, entries).last
        let parts = BundleImports.parts(
            of: Batch(author: 2, first: 1, entries: entries, digest: last), previous: chain.digest)
        #expect(!parts.isEmpty, "a batch without entries reports the position of the downlink")
        #expect(parts.flatMap(\.batch.entries) == entries)
        for (part, previous) in parts {
            #expect(part.first == chain.index + 1 && previous == chain.digest)
            for entry in part.entries { chain.extend(entry) }
            #expect(part.digest == chain.digest)
            #expect(part.entries.count == 1 || part.entries.reduce(0) { $0 + $1.count } <= BundleImports.partBytes)
        }
    }
}
