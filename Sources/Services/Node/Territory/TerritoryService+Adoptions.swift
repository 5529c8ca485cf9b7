import Logging
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase

extension TerritoryService {
    /// Appends the notes of `esep node adopt` to the log, and then waits until the task is cancelled.
    func reportAdoptions() async {
        var isDone = false
        var hasFailed = false
        repeat {
            do throws(NodeError) {
                if !isDone { isDone = try await appendAdoptionNotes() }
            } catch {
                if !hasFailed, !Task.isCancelled {
                    logger.warning("the result of an adoption is not in the log yet; the node retries: \(error)")
                }
                hasFailed = true
            }
        } while (try? await Task.sleep(for: .milliseconds(isDone ? 3_600_000 : 500))) != nil
    }

    /// Returns true if no note is left.
    private func appendAdoptionNotes() async throws(NodeError) -> Bool {
        for note in try NodeError.translated(files.keyring.adoptionNotes()) {
            let standing = await node.standing
            // The centre ends the gap of an adopted log at this note, so the moved entries must come first.
            guard standing.unavailability == nil, note.kind == .lost || standing.state.aside == 0 else { return false }
            let what = note.last.map { "up to entry \($0.index) of author \($0.author.number)" } ?? "another directory"
            try await ownJournal.write(note.kind.rawValue, what, at: note.position, Caller(officer: "node"))
            try NodeError.translated(files.keyring.remove(note.name))
        }
        return true
    }
}

extension AdoptionNote {
    fileprivate static let prefix = "adoption "

    /// Name of the row in the keyring, where the note waits for the start of the node.
    fileprivate var name: String { "\(Self.prefix)\(kind.rawValue) \(position)" }
}

extension Keyring {
    func keep(_ notes: [AdoptionNote]) throws(StorageError) {
        for note in notes { try store([1], name: note.name) }
    }

    /// Returns the waiting notes, the losses first.
    fileprivate func adoptionNotes() throws(StorageError) -> [AdoptionNote] {
        let notes = try names(withPrefix: AdoptionNote.prefix).compactMap { name -> AdoptionNote? in
            let words = name.split(separator: " ")
            guard words.count == 3, let position = UInt64(words[2]) else { return nil }
            return AdoptionNote(action: String(words[1]), position: position)
        }
        return notes.filter { $0.kind == .lost } + notes.filter { $0.kind != .lost }
    }
}
