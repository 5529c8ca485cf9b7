import JSON

/// A catalogue file during loading.
package final class SourceFile {
    let name: String
    let bytes: UnsafeBufferPointer<UInt8>
    let tape: Tape
    /// The record of all members that the loader reads; nil except during `UnreadValidator`.
    var readMembers: ReadMembers?

    /// - Throws: a defect with the place of the first JSON error.
    init(name: String, bytes: UnsafeBufferPointer<UInt8>) throws(CatalogueDefect) {
        self.name = name
        self.bytes = bytes
        var tape = Tape()
        do {
            try tape.scan(bytes, sizeLimit: .max)
        } catch {
            throw CatalogueDefect(error, in: name, bytes)
        }
        self.tape = tape
    }

    package var root: Cell { Cell(file: self, index: 0) }

    /// Returns `line 17, column 5`, both counted from 1, columns in characters.
    static func place(of offset: Int, in bytes: UnsafeBufferPointer<UInt8>) -> String {
        var (line, column) = (1, 1)
        for byte in bytes.prefix(offset) {
            if byte == 0x0A {
                (line, column) = (line + 1, 1)
            } else if byte & 0xC0 != 0x80 {
                column += 1
            }
        }
        return "line \(line), column \(column)"
    }
}

/// The members of a file that the loader has read. A member that is never read has no effect: its name is misspelt or
/// belongs elsewhere.
final class ReadMembers {
    enum Extent {
        case names(Set<String>)
        /// Every member counts as read, because the names are data.
        case all
        /// The value was read as a whole.
        case whole
    }

    /// Members that were read, by the index of the object's node.
    private(set) var byObject: [Int: Extent] = [:]

    func note(_ name: StaticString, of object: Int) {
        switch byObject[object] {
        case .all, .whole: return
        case .names(var names):
            // Removed first, so that the set is not copied when it changes.
            byObject[object] = nil
            names.insert(name.description)
            byObject[object] = .names(names)
        case nil: byObject[object] = .names([name.description])
        }
    }

    func noteAll(of object: Int) { byObject[object] = .all }

    func noteWhole(_ object: Int) { byObject[object] = .whole }
}
