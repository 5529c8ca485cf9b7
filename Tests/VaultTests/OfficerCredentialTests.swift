import TestSupport
import Testing
import Vault

struct OfficerCredentialTests {
    /// The standard cost would make these tests slow.
    private let cost = EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1)

    private func hash(_ password: String, seed: UInt64 = 1) -> PasswordHash {
        var dice = Dice(seed: seed)
        return PasswordHash(of: password, salt: dice.bytes(PasswordHash.saltLength), cost: cost)
    }

    @Test func onlyTheSamePasswordIsAccepted() {
        let hash = hash("hkm-rtw-pzc")
        #expect(hash.verifies("hkm-rtw-pzc"))
        for other in ["", "hkm-rtw-pzd", "hkm-rtw-pz", "hkm-rtw-pzcc", "hkm-rtw-pzcж", "hkm-rtw-pzc\0"] {
            #expect(!hash.verifies(other), "\(other)")
        }
    }

    @Test func hyphensSpacesAndCapitalLettersDoNotCount() {
        let hash = hash("hkm-rtw-pzc")
        #expect(hash.verifies("hkmrtwpzc") && hash.verifies(" HKM RTW PZC\n"))
    }

    @Test func equalPasswordsHaveDifferentHashes() {
        #expect(hash("hkm", seed: 1) != hash("hkm", seed: 2))
        #expect(hash("hkm", seed: 1) == hash("hkm", seed: 1))
    }

    @Test func aDrawnPasswordHasNoLettersThatLookAlike() {
        var dice = Dice(seed: 3)
        var passwords: Set<String> = []
        for _ in 0..<200 {
            let password = GeneratedPassword.draw { dice.bytes($0) }
            #expect(password.split(separator: "-").map(\.count) == [3, 3, 3, 3, 3, 3])
            #expect(password.allSatisfy { $0 == "-" || ($0.isLowercase && !"iloqv".contains($0)) })
            passwords.insert(password)
        }
        #expect(passwords.count == 200)
        #expect(Set(passwords.joined()).count == 22, "every letter is drawn")
    }

    @Test func aCredentialReadsBack() throws {
        var dice = Dice(seed: 4)
        let credential = OfficerCredential(
            password: hash("hkm"), oneTimeSecret: dice.bytes(OneTimeCode.secretLength))
        let read = try #require(OfficerCredential(bytes: credential.bytes))
        #expect(read == credential && read.password.verifies("hkm"))
    }

    @Test func bytesOfAnotherVersionLengthOrCostAreRefused() {
        var dice = Dice(seed: 5)
        let bytes = OfficerCredential(
            password: hash("hkm"), oneTimeSecret: dice.bytes(OneTimeCode.secretLength)
        ).bytes
        #expect(OfficerCredential(bytes: Array(bytes.dropLast())) == nil)
        #expect(OfficerCredential(bytes: bytes + [0]) == nil)
        #expect(OfficerCredential(bytes: []) == nil)
        // The version, and a cost that would take all memory.
        for (place, value) in [(0, 2), (1, 60), (2, 0), (3, 200)] as [(Int, UInt8)] {
            var changed = bytes
            changed[place] = value
            #expect(OfficerCredential(bytes: changed) == nil, "byte \(place)")
        }
    }
}

struct OfficerSessionTokenTests {
    private let pass = OfficerSessionToken(login: "a.serikova", revision: 3, endSeconds: 1_800_000_000)

    private func key(_ seed: UInt64) throws -> OfficerSessionToken.Key {
        var dice = Dice(seed: seed)
        return OfficerSessionToken.Key(searchKey: try dice.secret())
    }

    @Test func aPassReadsBackWithTheSameKeyOnly() throws {
        let word = pass.word(try key(1))
        #expect(OfficerSessionToken(word: word, try key(1)) == pass)
        #expect(OfficerSessionToken(word: word, try key(2)) == nil)
    }

    @Test func aChangedPassIsRefused() throws {
        let key = try key(1)
        let word = Array(pass.word(key))
        for place in word.indices {
            var changed = word
            changed[place] = changed[place] == "A" ? "B" : "A"
            #expect(OfficerSessionToken(word: String(changed), key) == nil, "character \(place)")
        }
        for count in 0..<word.count { #expect(OfficerSessionToken(word: String(word.prefix(count)), key) == nil) }
    }
}
