/// Identity of a file. A copy of the file has another identity, even if its times are set to the same values.
package struct InodeMark: Hashable, Sendable {
    package var inode: UInt64
    /// Creation time in nanoseconds since 1970. 0 if the file system does not store it.
    package var born: UInt64
    /// Time of the last write in nanoseconds since 1970.
    package var written: UInt64

    package init(inode: UInt64, born: UInt64, written: UInt64) {
        self.inode = inode
        self.born = born
        self.written = written
    }

    /// The three numbers in decimal form, separated by spaces.
    package var text: String { "\(inode) \(born) \(written)" }

    init?(text: some StringProtocol) {
        let numbers = text.split(separator: " ").compactMap { UInt64($0) }
        guard numbers.count == 3 else { return nil }
        self.init(inode: numbers[0], born: numbers[1], written: numbers[2])
    }
}

/// Store that remembers which file marked the directory at the node's last start.
package protocol DirectoryMarkKeeping {
    /// Returns the remembered file, or nil if there is none.
    func place() throws(StorageError) -> InodeMark?
    /// Stores the identity durably. After nil, the next start accepts any file.
    func keep(_ place: InodeMark?) throws(StorageError)
}
