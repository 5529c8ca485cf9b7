import CentreState
import Contract
import Foundation
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Transport
import Vault

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Replication

/// Proofs for auditors: their files, the checks of a territory, and the sample program.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ProofTests {
    /// Tree in memory with the heads that an authority signs.
    private struct Tree {
        let authority: Authority
        var leaves: [LogLeaf]
        var name = TreeName(cluster: String(repeating: "07", count: 16), recovery: 0)

        init(_ authority: Authority? = nil, changing changed: UInt64? = nil) throws {
            self.authority =
                try authority ?? Authority(cluster: Array(repeating: 7, count: 16), nowSeconds: 1_780_000_000)
            leaves = (1...40).map {
                LogLeaf(author: 2, index: $0, digest: Digest.of([UInt8($0), $0 == changed ? 1 : 0]))
            }
        }

        private func hash(_ range: Range<UInt64>) -> Digest {
            MerkleTree.hash(of: range) { part in
                MerkleTree.hash(ofParts: leaves[Int(part.lowerBound)..<Int(part.upperBound)].map(\.hash))
            }
        }

        var pem: String {
            let lines = Data(authority.certificate).base64EncodedString(
                options: [.lineLength64Characters, .endLineWithLineFeed])
            return "-----BEGIN CERTIFICATE-----\n\(lines)\n-----END CERTIFICATE-----\n"
        }

        func head(_ size: UInt64) throws -> TreeHead {
            var head = TreeHead(tree: name, size: size, root: hash(0..<size))
            try head.sign(by: try X509File(der: authority.certificate).signer) { try authority.signature(over: $0) }
            return head
        }

        func proof(of leaf: UInt64, in size: UInt64, since former: UInt64? = nil) throws -> EntryProof {
            EntryProof(
                leaf: leaves[Int(leaf)], place: leaf, path: MerkleTree.path(of: leaf, in: size).map(hash),
                growth: former.map { .init(size: $0, hashes: MerkleTree.growth(from: $0, to: size).map(hash)) },
                head: try head(size))
        }
    }

    private func check(_ text: String, _ tree: Tree?, kept: String? = nil) -> Result<ProofCheck.Finding, NodeError> {
        Result { () throws(NodeError) in
            try ProofCheck(authority: tree?.pem, kept: kept, cosigners: []).check(text)
        }
    }

    private func reason(_ result: Result<ProofCheck.Finding, NodeError>) -> String {
        if case .failure(let error) = result { error.sentence.text } else { "it holds" }
    }

    @Test func aProofHoldsForTheSignedTreeAndAKeptHead() throws {
        let tree = try Tree()
        let proof = try tree.proof(of: 4, in: 33, since: 21)
        let finding = try check(proof.text, tree, kept: tree.head(21).text).get()
        #expect(finding.author == 2 && finding.index == 5 && finding.size == 33 && finding.keptSize == 21)
        #expect(
            try check(proof.text, nil, kept: tree.head(33).text).get().index == 5, "the kept head needs no authority")
        #expect(try check(proof.text, tree, kept: tree.proof(of: 0, in: 21).text).get().keptSize == 21)
    }

    @Test func aChangedProofAnOtherClusterAndARewrittenLogAreRefusedWithTheReason() throws {
        let tree = try Tree()
        let proof = try tree.proof(of: 4, in: 33, since: 21)
        var changed = proof
        changed.leaf.index = 6
        #expect(reason(check(changed.text, tree)).contains("is not in the tree"))
        changed = proof
        changed.head.size = 34
        #expect(reason(check(changed.text, tree)) != "it holds")
        #expect(reason(check(proof.text + " ", tree)).contains("no proof in its original form"))
        #expect(reason(check("", tree)).contains("no proof in its original form"))
        #expect(reason(check(proof.text, nil)).contains("nothing shows who signed"))

        var other = try Tree()
        #expect(reason(check(proof.text, other)).contains("has not signed the head"))
        other.name.cluster = String(repeating: "08", count: 16)
        #expect(reason(check(proof.text, tree, kept: try other.head(21).text)).contains("of another cluster"))

        let rewritten = try Tree(tree.authority, changing: 3)
        let forged = try rewritten.proof(of: 4, in: 33, since: 21).text
        #expect(try check(forged, tree).get().index == 5, "without an earlier head, nobody can see it")
        #expect(
            reason(check(forged, tree, kept: try tree.head(21).text)).contains("were rewritten after the kept head"))
        #expect(
            reason(check(forged, tree, kept: try tree.head(33).text)).contains("were rewritten after the kept head"))
        #expect(reason(check(forged, tree, kept: try tree.head(20).text)).contains("does not connect"))
        #expect(reason(check(forged, tree, kept: try tree.head(40).text)).contains("only 33 entries"))
    }

    @Test func aTextInAnotherFormIsNoHead() throws {
        let head = try Tree().head(7)
        #expect(TreeHead(head.text) == head)
        for wrong in [
            head.text.replacing("\n7\n", with: "\n07\n"), head.text.replacing("esep/", with: "esep/recovery-1/"),
            String(head.text.dropLast()), head.text + "\n", head.body, head.text.replacing("\u{2014}", with: "-"),
        ] {
            #expect(TreeHead(wrong) == nil, "\(wrong)")
        }
        var later = head
        later.tree.recovery = 2
        #expect(TreeHead(later.text)?.tree.text.hasSuffix("/recovery-2") == true)
    }

    private static let hasCryptography = (try? Tool(["python3", "-c", "import cryptography"]))?.status == 0

    @Test(.enabled(if: hasCryptography, "needs python3 with the package cryptography"))
    func theSampleProgramComesToTheSameResults() throws {
        let (tree, folder) = (try Tree(), try TemporaryFolder())
        let rewritten = try Tree(tree.authority, changing: 3)
        let program = Repository.root.appending(path: "ops/clients/check_proof.py").path
        func verdict(_ proof: EntryProof, _ authority: Tree, kept: String? = nil) throws -> String {
            let files = [("proof", proof.text), ("authority", authority.pem)] + (kept.map { [("kept", $0)] } ?? [])
            for (name, text) in files { try TestFile.write(text.utf8, to: folder.path(name)) }
            let result = try Tool(["python3", program] + files.map { folder.path($0.0) })
            #expect((result.status == 0) == result.output.hasPrefix("holds"), "\(result)")
            return result.output
        }
        for (size, former) in [(1, 1), (5, 4), (8, 3), (33, 21), (40, 32), (40, 40)] as [(UInt64, UInt64)] {
            let proof = try tree.proof(of: size / 2, in: size, since: former)
            #expect(try verdict(proof, tree, kept: tree.head(former).text).hasPrefix("holds"), "\(size), \(former)")
        }
        let forged = try rewritten.proof(of: 4, in: 33, since: 21)
        #expect(try verdict(forged, tree, kept: tree.head(21).text).contains("rewritten"))
        #expect(try verdict(forged, Tree()).contains("has not signed"))
        var changed = forged
        changed.leaf.index += 1
        #expect(try verdict(changed, tree).contains("not in the tree"))
    }

    // MARK: Nodes

    private func ask(_ centre: BadPeerTests.Centre, _ operation: Contract.Operation, _ query: [String: String])
        async throws
        -> JSONValue
    {
        try await centre.node.ask(ServiceCall(operation, query: query, caller: Caller(officer: "auditor")))
    }

    @Test func aTerritoryCountersignsAHeadWithItsLogAndRefusesAContradiction() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        let node = try #require(territory.node as? TerritoryService)
        try await centre.untilConnected(node)
        let kind = try #require(node.catalogue.newest.kind("WN-1"))
        let outcome = try await node.submit(Array(kind.example.utf8), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered(let number, _) = outcome else {
            Issue.record("refused: \(outcome)")
            return
        }
        var proof: ProofAnswer?
        try await centre.until("the centre proves the document") {
            proof = try? ProofAnswer(json: await ask(centre, .proveEntry, ["entry": number]))
            return proof != nil
        }
        let first = try #require(proof)
        let authority = String(decoding: try TestFile.bytes(territory.directory.authority), as: UTF8.self)
        let finding = try ProofCheck(authority: authority, kept: nil, cosigners: []).check(first.proof)
        #expect(finding.index == first.index && first.log == "KZ-39" && finding.others.isEmpty)

        #expect(try await !node.witness.look(expecting: 1 << 30), "the head lacks a confirmed entry")
        #expect(!FileManager.default.fileExists(atPath: territory.directory.headProof))
        #expect(try await node.witness.look(expecting: first.index))
        let key = String(decoding: try TestFile.bytes(territory.directory.cosigner), as: UTF8.self)
        try await centre.until("the centre lists the territory's signature") {
            try HeadAnswer.list(await ask(centre, .listHeads, [:])).first?.witnesses.first?.agrees == true
        }
        let second = try ProofAnswer(
            json: await ask(centre, .proveEntry, ["entry": "KZ-39/1", "since": String(first.size)]))
        let signed = try ProofCheck(authority: authority, kept: first.proof, cosigners: [key]).check(second.proof)
        #expect(signed.cosigners.count == 1 && signed.keptSize == first.size)

        // The next head does not continue the one that this file claims.
        var held = try #require(
            EntryProof(String(decoding: try TestFile.bytes(territory.directory.headProof), as: UTF8.self)))
        held.head.size -= 1
        try TestFile.write(held.text.utf8, to: territory.directory.headProof)
        try await node.witness.look(expecting: 0)
        #expect(try await node.nodeStatus().warnings.contains { $0.contains("countersigns no more heads") })
        try await centre.until("the journal names the refusal") {
            let lines = try await centre.node.journal(
                AuditLogFilter(action: TreeHeadAction.refused, limit: 9), caller: Caller(officer: "auditor"))
            return lines.count == 1
        }
        try await territory.stop()

        let service = try #require(centre.node as? CentreService)
        let compared = try SignedHeads(store: service.store).compare(limit: 9)
        #expect(compared.count > 0 && compared.contradicted == nil)
        var forged = try #require(EntryProof(first.proof)).head
        forged.size = 3
        let entry = try service.acts.access(
            TreeHeadAction.signed, [], at: forged.size, terms: forged.text, Caller(officer: ""))
        _ = try await service.acts.commit([.access(entry)])
        #expect(try SignedHeads(store: service.store).compare(limit: 9).contradicted == forged)
        let error = await #expect(throws: NodeError.self) { try await service.heads.sign() }
        #expect(error?.code == .damaged, "the centre signs no head that contradicts an earlier one")
        try await centre.close()
    }

    @Test func aHeadWithAnotherNameThanTheTreesIsNotSentToTerritories() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        let node = try #require(territory.node as? TerritoryService)
        try await centre.untilConnected(node)
        let service = try #require(centre.node as? CentreService)
        let question = HeadQuestion(author: node.node.seat.author.number, tree: "", size: 0)
        try await centre.until("the centre proves the territory's last entry") {
            _ = try await service.heads.sign()
            return try await !service.heads.answer(question, from: "KZ-39").isEmpty
        }
        try await territory.stop()

        // A recovery changes the name of the tree, so the surviving heads have another one.
        let present = try #require(try service.store.tree.present())
        var other = TreeHead(tree: try service.heads.name(), size: present.size, root: present.root)
        other.tree.recovery += 1
        try other.sign(by: try X509File(der: centre.authority.certificate).signer) {
            try centre.authority.signature(over: $0)
        }
        let entry = try service.acts.access(
            TreeHeadAction.signed, [], at: other.size, terms: other.text, Caller(officer: ""))
        _ = try await service.acts.commit([.access(entry)])
        #expect(try await service.heads.answer(question, from: "KZ-39").isEmpty)
        _ = try await service.heads.sign()
        #expect(try await !service.heads.answer(question, from: "KZ-39").isEmpty, "the next head has the present name")
        try await centre.close()
    }
}
