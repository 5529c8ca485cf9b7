import CentreState
import Records
import Storage
import Testing
import Uplink
import Vault
import Wire

/// Parts in which the centre reads a territory's downlink.
struct DownlinkTests {
    /// A territory without a line gets its downlink in receipts, and refuses a receipt with too many items.
    @Test func aReceiptCanBeOpenedHoweverManySmallItemsWait() throws {
        let fixture = try CentreFixture()
        let most = UplinkLimits.downlinkItems
        try fixture.reopen {
            try fixture.damage(
                """
                WITH RECURSIVE item(place) AS (
                    SELECT 1 UNION ALL SELECT place + 1 FROM item WHERE place < \(most + 900))
                INSERT INTO downlink(territory, position, bytes) SELECT 'KZ-75', place, x'0102' FROM item
                """)
        }
        var read = 0
        for expected in [most, 900, 0] {
            let items = try fixture.store.downlink(
                of: "KZ-75", from: DownlinkPosition(read) + 1, maximumBytes: UplinkLimits.downlinkBytes)
            #expect(items.count == expected)
            let receipt = BundleReceipt(frontier: 1, digest: Digest.of([1]), items: items)
            #expect(try BundleReceipt(decoding: receipt.encoded()) == receipt)
            read += items.count
        }
    }
}
