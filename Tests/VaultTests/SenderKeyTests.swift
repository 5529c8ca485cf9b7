import TestSupport
import Testing
import Vault

struct SenderKeyTests {
    @Test(arguments: [
        (SampleKeys.p256, SampleKeys.p256Signature), (SampleKeys.ed25519, SampleKeys.ed25519Signature),
        (SampleKeys.rsa, SampleKeys.rsaSignature), (SampleKeys.rsa, SampleKeys.rsaSignaturePSS),
    ])
    func aSignatureMadeByOpenSSLIsVerified(key: [UInt8], signature: [UInt8]) throws {
        let read = try SenderKey(subjectPublicKeyInfo: key)
        #expect(read.subjectPublicKeyInfo == key)
        #expect(read.verifies(signature, over: SampleKeys.message))
        #expect(!read.verifies(signature, over: SampleKeys.message + [0]))
        #expect(!read.verifies([], over: SampleKeys.message))
        #expect(!read.verifies(signature.dropLast() + [signature.last.map { $0 ^ 1 } ?? 0], over: SampleKeys.message))
    }

    @Test func aSignatureWithAnotherHashIsRefused() throws {
        let key = try SenderKey(subjectPublicKeyInfo: SampleKeys.rsa)
        #expect(!key.verifies(SampleKeys.rsaSignatureSHA512, over: SampleKeys.message))
    }

    @Test(arguments: [
        SampleKeys.p384, SampleKeys.rsa1024, SampleKeys.rsa5120, SampleKeys.rsaOnlyPSS, [],
        Array(SampleKeys.rsa.dropLast()),
    ])
    func aKeyOfAnotherKindOrLengthIsRefused(key: [UInt8]) {
        #expect(throws: SenderKey.Failure.unknownKey) { try SenderKey(subjectPublicKeyInfo: key) }
    }

    @Test func theSupportedKindsAreNamed() {
        #expect(SenderKey.supported == "P-256, Ed25519 or RSA of 2048 to 4096 bits")
    }

    @Test func anRSAKeySignsLikeOpenSSL() throws {
        let key = try SenderPrivateKey(pem: SampleKeys.rsaPrivateKey)
        #expect(try key.publicKey == SenderKey(subjectPublicKeyInfo: SampleKeys.rsa))
        #expect(key.signature(over: SampleKeys.message) == SampleKeys.rsaSignature)
    }
}
