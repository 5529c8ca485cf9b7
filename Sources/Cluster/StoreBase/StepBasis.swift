package import Law
package import Records
import Vault

/// Versions of the cards on which a step of a proceeding rests. The step stores their digest, and counts only while
/// the cards have these versions.
///
/// A version is the list of a card's corrections, not its values. So the digest confirms no guess of a person's data,
/// and it stays the same when data are blocked or destroyed. A correction back to a former value is a new version, so
/// a clerk alone cannot put a decision in force again.
package struct StepBasis: Hashable, Sendable {
    package struct Version: Hashable, Sendable {
        fileprivate var lines: [String]

        /// - Parameter documents: all documents of a record, with blocked data.
        package init(of documents: [some OpenedDocument]) {
            // A key path into a generic type is built at run time, which costs more than the rest of a small version.
            let corrections = Dictionary(grouping: documents.filter { $0.entry.changesValues }) {
                $0.entry.sender + "/" + $0.entry.document
            }
            lines = corrections.flatMap { name, copies in
                // A retry is no new version. Stored digests count each copy that names no seen entries.
                let older = copies.count { $0.entry.writes.seenEntries.isEmpty }
                return repeatElement(name, count: max(1, older, Set(copies.compactMap(\.contentDigest)).count))
            }.sorted()
            // Cards with one id and different content can become one record, which then shows values of both.
            let contents = Set(documents.filter { $0.entry.act.opens }.flatMap { $0.opened }.compactMap(\.content))
            if contents.count > 1 { lines.append("\(contents.count) contents") }
        }
    }

    /// Digest of the opening card under 0, and those of other cards under the fields that name them.
    private var digests: [FieldNumber: String]
    /// Last day that the cards request, if officers decide on it. Another day outdates no step, but needs a new one.
    package var requestedDay: Day?

    package init(opening: Version) { digests = [0: Self.digest(opening.lines)] }

    /// Adds a card that a field of the opening card names.
    ///
    /// - Parameter name: name of the card at this node. A later card with the same id can take over a name.
    package mutating func add(_ version: Version, name: String, namedBy field: FieldNumber) {
        digests[field] = Self.digest([name] + version.lines)
    }

    /// Text that a step stores.
    package var text: String {
        let day = requestedDay.map { [Validity.basisPrefix + $0.text] } ?? []
        return (digests.sorted { $0.key < $1.key }.map(Self.word) + day).joined(separator: " ")
    }

    /// Returns true if a step rests on other versions than these, or was corrected itself. A named card counts only if
    /// both the author and this node have it.
    ///
    /// - Parameter own: version of the step's card.
    package func outdates(_ step: ProceedingCard, own: Version) -> Bool {
        guard let stored = step.basis else { return false }
        return !own.lines.isEmpty || differs(from: stored)
    }

    /// Returns true if a card has another version than in this `text`.
    package func differs(from stored: String) -> Bool {
        let words = stored.split(separator: " ")
        return digests.contains { part in
            words.first { $0.hasPrefix("\(part.key):") }.map { $0 != Self.word(part) } ?? (part.key == 0)
        }
    }

    private static func word(_ part: (key: FieldNumber, value: String)) -> String { "\(part.key):\(part.value)" }

    private static func digest(_ lines: [String]) -> String {
        String(Digest.of(Array(lines.map { "\($0.utf8.count):\($0)" }.joined().utf8)).hex.prefix(32))
    }
}

extension DocumentEntry {
    /// True for a correction, unless it has no effect, or only removes or restores names of a person in texts.
    package var changesValues: Bool {
        act == .correct
            && !writes.contains { write in
                write.field == RecordField.cancelled && write.replaces.contains { $0.place == Dot.placeOfCleaning }
            }
    }
}

extension Proceeding {
    /// Returns the fields of the opening card that name cards on which some step rests.
    package func namingFields(in edition: Edition) -> [Field] {
        steps.first { $0.reference != nil && !$0.needs.isEmpty }.map { namingFields(for: $0, in: edition) } ?? []
    }
}

extension Field {
    /// True if the field can name a card of this kind.
    package func canName(_ kind: String) -> Bool {
        if case .reference(let kinds) = type { kinds.contains(kind) } else { false }
    }
}

extension Edition {
    /// Returns the fields by which opening cards name a card of this kind, if steps rest on it.
    package func fieldsResting(on kind: String) -> [(opening: String, path: String)] {
        proceedings.flatMap { proceeding in
            proceeding.namingFields(in: self).filter { $0.canName(kind) }.map { (proceeding.opening, $0.path) }
        }
    }
}

extension SenderRegister {
    /// True if a legacy record consists of cards of closed loads, which a supervisor has reconciled with their source.
    /// A correction can turn such a card into another act.
    package func isMigrated(_ documents: [DocumentEntry]) -> Bool {
        documents.allSatisfy { $0.act.opens && sender($0.sender)?.closedLoad != nil }
    }
}
