package import Records
package import Vault
import Wire

/// Note of the decisions whose signatures this node has verified. Every start applies all decisions again, and without
/// the note it would also verify all their signatures, which takes longer each year.
///
/// The note is a keyed hash over the decisions. If one of them was changed on the disk, all signatures are verified.
package struct VerifiedDecisions: Sendable {
    private let path: String
    private let key: BlindIndexKey

    /// - Parameters:
    ///   - path: path of the note.
    ///   - key: key that only the operator's secret opens.
    package init(path: String, key: BlindIndexKey) {
        self.path = path
        self.key = key
    }

    /// Returns how many of the decisions have verified signatures, from the first one on.
    package func count(in decisions: [Decision]) -> Int {
        guard let note = try? SmallFile.read(path, limit: 100) else { return 0 }
        let words = String(decoding: note, as: UTF8.self).split(separator: " ")
        guard words.count == 2, let count = Int(words[0]), (0...decisions.count).contains(count),
            words[1] == hash(of: decisions.prefix(count))
        else { return 0 }
        return count
    }

    /// Notes that all signatures are verified.
    ///
    /// - Parameter count: number of decisions in the present note.
    package func note(_ decisions: [Decision], after count: Int) {
        guard decisions.count > count else { return }
        // Without the note, the next start only takes longer.
        try? SmallFile.replace(path, with: Array("\(decisions.count) \(hash(of: decisions[...]))".utf8))
    }

    private func hash(of decisions: ArraySlice<Decision>) -> String {
        var digest = RunningDigest()
        for decision in decisions {
            digest.add(Digest.of(DecisionCodec.signed(decision, cluster: [])).bytes)
            digest.add(Digest.of(decision.signature).bytes)
        }
        return key.token("verified decisions", bytes: digest.digest.bytes).hex
    }
}
