import CFiles
import Foundation
package import Storage

/// Mark that reveals copied or restored files of a node without the help of other machines.
///
/// The file `place` is created when a territory's node joins, and replaced at each start of any node. A record of its
/// inode, birth time and last write is kept in the store of a territory, or in a file beside the centre's Raft log. In
/// a copied directory the file does not match the record, even if its times were set back. A store or log that was
/// restored beside the file of a later start does not match either.
///
/// A snapshot of btrfs or ZFS keeps inodes and times. There the file also names its volume, and a snapshot is another
/// volume. A stored file can lack the volume.
///
/// Two cases stay undetected: a restored image of a whole file system, and files that were overwritten in place, with
/// their old times, by a copy made since the last mark. So a node of the centre renews its mark while it runs. A
/// territory then learns the truth from the centre (`DirectoryTrust`), and the centre's other nodes notice two
/// processes under one number (`DuplicatePeers`).
package struct DirectoryMark {
    private let directory: NodeDirectory

    package init(directory: NodeDirectory) {
        self.directory = directory
    }

    private static let text = "Made when the node joined or last started here: tells its store from a copy. Leave it.\n"
    private static let volumeLabel = "Volume: "

    /// Replaces the mark if the files were not copied. Returns false and changes nothing if they were, so that later
    /// starts get the same result until the node has a new seat or its operator has run `esep node moved`.
    package func renew(in store: some DirectoryMarkKeeping) throws(StorageError) -> Bool {
        guard try isInPlace(store) else { return false }
        try make(in: store)
        return true
    }

    /// Replaces the mark even if the files were copied. Call this when a node gets a new seat, so that a copy is
    /// recognised even if it is made before the first start under that seat.
    package func make(in store: some DirectoryMarkKeeping) throws(StorageError) {
        // If the last step failed earlier, the store knows only the file that the first step would replace.
        if let kept = try store.place(), try Self.place(of: next) == kept { try SmallFile.move(next, to: path) }
        let volume = FileSystem(of: directory.root.path).volume.map { Self.volumeLabel + "\($0)\n" } ?? ""
        try SmallFile.replace(next, with: Array((Self.text + volume).utf8))
        try store.keep(try Self.place(of: next))
        try SmallFile.move(next, to: path)
    }

    /// Returns true if the files were not copied. Changes nothing.
    package func isInPlace(_ store: some DirectoryMarkKeeping) throws(StorageError) -> Bool {
        guard let kept = try store.place() else { return true }
        // The process can have ended in `make` before the new file was renamed.
        for file in [next, path] where try Self.place(of: file) == kept { return try !isOfOtherVolume(file) }
        return false
    }

    /// Returns true if the file names another volume than that on which it lies.
    private func isOfOtherVolume(_ file: String) throws(StorageError) -> Bool {
        let text = try SmallFile.read(file, limit: 1_000).map { String(decoding: $0, as: UTF8.self) } ?? ""
        guard let named = text.split(separator: "\n").first(where: { $0.hasPrefix(Self.volumeLabel) }) else {
            return false
        }
        return FileSystem(of: file).volume.map { Self.volumeLabel + "\($0)" } != String(named)
    }

    /// Returns an identifier of this copy, or nil if the files were not copied. It is the same at every start of one
    /// copy, and differs between copies.
    package func nameOfCopy(of store: some DirectoryMarkKeeping) throws(StorageError) -> String? {
        guard try !isInPlace(store) else { return nil }
        let place = try Self.place(of: path)?.text ?? "nowhere"
        // Snapshots of one volume have equal inodes and times.
        return try isOfOtherVolume(path) ? "\(place) in \(FileSystem(of: directory.root.path).volume ?? 0)" : place
    }

    private var path: String { directory.place }
    private var next: String { directory.place + ".next" }

    /// Returns the identity of a file, or nil if the file does not exist.
    static func place(of path: String) throws(StorageError) -> InodeMark? {
        var place = InodeMark(inode: 0, born: 0, written: 0)
        guard esep_file_place(path, &place.inode, &place.born, &place.written) != 0 else { return place }
        guard SmallFile.exists(path) else { return nil }
        throw SmallFile.failure(path)
    }
}
