package import Law
import Synchronization
import Transport

/// Prepared LZ4 dictionaries of all card kinds of all editions.
package final class BlockDictionaries: Sendable {
    private struct Key: Hashable {
        var edition: Day
        var kind: String
    }

    private let prepared = Mutex<[Key: LZ4Dictionary]>([:])
    /// Empty dictionary, for blocks of access entries.
    let none = LZ4Dictionary([])

    package init(_ catalogue: Catalogue) {
        learn(catalogue)
    }

    /// Adds the dictionaries of new editions. Existing dictionaries do not change.
    func learn(_ catalogue: Catalogue) {
        prepared.withLock { prepared in
            for edition in catalogue.editions {
                for kind in edition.kinds {
                    let key = Key(edition: edition.from, kind: kind.code)
                    if prepared[key] == nil { prepared[key] = LZ4Dictionary(kind.dictionary) }
                }
            }
        }
    }

    /// Returns the dictionary of a card kind, or the empty one if this node does not know the edition or kind.
    func dictionary(kind: String, edition: Day) -> LZ4Dictionary {
        prepared.withLock { $0[Key(edition: edition, kind: kind)] } ?? none
    }
}
