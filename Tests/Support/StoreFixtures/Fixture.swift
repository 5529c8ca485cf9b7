import Foundation
import Law
package import Records
package import Roles
package import Storage
import Synchronization
import TerritoryShard
import Uplink
package import Vault
import Wire

package enum Fixture {
    package static let owner = FileOwner(cluster: [UInt8](repeating: 1, count: 16), node: "territory KZ-75")
    package static let seat = TerritorySeat(
        cluster: [UInt8](repeating: 1, count: 16), territory: "KZ-75", author: AuthorNumber(4), seat: 1)

    /// Returns a number that looks like part of a digest.
    package static func mixed(_ number: UInt64) -> UInt64 {
        var word = number &+ 0x9E37_79B9_7F4A_7C15
        word = (word ^ word >> 30) &* 0xBF58_476D_1CE4_E5B9
        word = (word ^ word >> 27) &* 0x94D0_49BB_1331_11EB
        return word ^ word >> 31
    }

    private static func word(_ number: Int) -> UInt64 { UInt64(bitPattern: Int64(number)) }

    package static func identity(_ number: Int) -> RecordID {
        RecordID(high: mixed(word(number)), low: mixed(word(number) << 32 | 1))
    }

    package static func token(_ number: Int) -> Token {
        Token(high: mixed(word(number) ^ 1 << 50), low: mixed(word(number) ^ 1 << 51))
    }

    package static func draft(
        _ number: Int, act: DocumentAct = .register, of superseded: Int? = nil, sealedBytes: Int = 60, tokens: Int = 0
    ) -> Draft {
        let block = SealedBlock(
            leaf: word(number), slot: 0, rawLength: UInt32(sealedBytes),
            sealed: [UInt8](repeating: UInt8(truncatingIfNeeded: number), count: sealedBytes))
        return Draft(
            act: act, record: identity(superseded ?? number), identity: identity(number),
            content: token(-number - 1), kind: number % 3 == 0 ? "CR-1" : "AD-1", edition: Day(20_000),
            sender: "SUBJ-1", document: "doc-\(number)", writes: [Write(field: 1, place: 0, value: .integer(5))],
            blocks: [block], tokens: (0..<tokens).map { token(number * 100 + $0) })
    }
}
