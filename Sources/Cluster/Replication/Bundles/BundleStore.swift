import Contract
import Foundation
import NodeBase
import Storage
import Uplink
import Vault
import Wire

/// Folder `bundles` of a centre's node. It contains staged frames, still encrypted, and for each author the reply key
/// of the next receipt. All files are durable before a function returns. After a restart every frame in the folder is
/// staged.
///
///     AUTHOR-FIRST-LAST-DIGEST.frame   a frame; the digest is the beginning of its SHA-256
///     AUTHOR.reply                     number of the reply key (4) ‖ key (32) ‖ downlink taken (8) ‖ written (8, ms) ‖
///                                      certificate of the node (rest)
///     AUTHOR.asked                     the first frame with messages of the newest bundle, which receipts answer
///
/// Callers change the folder within `access.runAlone`.
package actor BundleStore {
    /// Reply key of an author, with the time at which the node wrote the frame that contained the key.
    struct Reply: Hashable {
        var content: BundleFrame.Reply
        var wallMilliseconds: UInt64
        /// Certificate with which the node signed the frame, in DER. A stored file can lack it.
        var certificate: [UInt8]
    }

    private let folder: String
    private var staged: [UInt32: BundleStaging]?
    /// Last part of each author's report that was imported, and the time of its export.
    private var reported: [UInt32: (time: UInt64, part: UInt64)] = [:]
    /// Lets one caller after another change the folder.
    let access = SerialAccess(waitingMost: 64)
    private static let replyBytes = 4 + Envelope.keyLength + 16

    package init(folder: String) {
        self.folder = folder
    }

    // MARK: Staged frames

    /// Returns the authors of staged frames, ascending.
    func authors() throws(NodeError) -> [UInt32] { try all().filter { !$0.value.pieces.isEmpty }.keys.sorted() }

    func staging(of author: UInt32) throws(NodeError) -> BundleStaging { try all()[author] ?? BundleStaging() }

    /// Stages a frame, unless staged frames already cover its entries.
    func stage(_ bytes: [UInt8], author: UInt32, first: UInt64, last: UInt64) throws(NodeError) {
        let digest = Digest.of(bytes).hex.prefix(16)
        let piece = BundleStaging.Piece(
            first: first, last: last, name: "\(author)-\(first)-\(last)-\(digest).frame", bytes: bytes.count)
        var staging = try staging(of: author)
        switch staging.admission(of: piece) {
        case .covered: return
        case .full:
            throw NodeError(
                .refused,
                "\(staging.pieces.count) frames of author \(author) already wait for earlier entries. There is no "
                    + "space for this one.",
                remedy: "Import the missing entries first. `esep bundle status` lists them.", field: "bundle")
        case .staged: break
        }
        try NodeError.translated(SmallFile.replace(path(piece.name), with: bytes))
        staging.add(piece)
        staged?[author] = staging
    }

    func read(_ piece: BundleStaging.Piece) throws(NodeError) -> [UInt8] {
        let bytes = try NodeError.translated(SmallFile.read(path(piece.name), limit: piece.bytes))
        guard let bytes else { throw NodeError(.damaged, "The staged frame \(piece.name) is missing.") }
        return bytes
    }

    func drop(_ piece: BundleStaging.Piece, of author: UInt32) throws(NodeError) {
        var staging = try staging(of: author)
        staging.remove(piece)
        staged?[author] = staging
        try NodeError.translated(SmallFile.remove([path(piece.name)]))
    }

    // MARK: Replies

    /// Returns the reply key for an author's next receipt, or nil if no bundle of this author was imported here.
    func reply(to author: UInt32) throws(NodeError) -> Reply? {
        let path = path("\(author).reply")
        let bytes = try NodeError.translated(
            SmallFile.read(path, limit: Self.replyBytes + BundleFrame.certificateLimit))
        guard let bytes else { return nil }
        guard bytes.count >= Self.replyBytes else { throw NodeError(.damaged, "\(path) has a wrong length.") }
        func number(_ range: Range<Int>) -> UInt64 { bytes[range].reduce(0) { $0 << 8 | UInt64($1) } }
        return Reply(
            content: BundleFrame.Reply(
                downlink: number(36..<44), markedNumber: UInt32(number(0..<4)), key: Array(bytes[4..<36])),
            wallMilliseconds: number(44..<52), certificate: Array(bytes[Self.replyBytes...]))
    }

    /// Stores the reply key and the requests of a frame, unless newer ones are stored. Frames can arrive in any order.
    ///
    /// - Parameter heir: new author of the frame's node, whose receipts are encrypted to the same key.
    func keepReply(of frame: BundleFrame, for heir: UInt32? = nil) throws(NodeError) {
        // This makes the folder if it does not exist.
        _ = try all()
        let (author, reply) = (heir ?? frame.author, frame.reply)
        // A restored node has an older number, and a corrected clock an older time. So one later value is enough.
        func isNewer(than number: UInt32, _ time: UInt64) -> Bool {
            reply.number > number || frame.wallMilliseconds > time
        }
        if heir == nil, frame.what == .messages, frame.first == 1,
            try storedRequests(of: author).map({ isNewer(than: $0.reply.number, $0.wallMilliseconds) }) ?? true
        {
            try NodeError.translated(SmallFile.replace(path("\(author).asked"), with: frame.bytes))
        }
        if let held = try self.reply(to: author), !isNewer(than: held.content.number, held.wallMilliseconds) { return }
        let bytes =
            bigEndianBytes(reply.markedNumber) + reply.key + bigEndianBytes(reply.downlink)
            + bigEndianBytes(frame.wallMilliseconds) + frame.certificate
        try NodeError.translated(SmallFile.replace(path("\(author).reply"), with: bytes))
    }

    // MARK: Requests

    /// Returns the frame with the requests that an author's next receipt answers; nil if its newest bundle has none.
    func requests(of author: UInt32) throws(NodeError) -> BundleFrame? {
        guard let frame = try storedRequests(of: author) else { return nil }
        return try reply(to: author)?.content.key == frame.reply.key ? frame : nil
    }

    private func storedRequests(of author: UInt32) throws(NodeError) -> BundleFrame? {
        let bytes = try NodeError.translated(SmallFile.read(path("\(author).asked"), limit: BundleFrame.limit))
        return try bytes.map(BundleSealing.frame)
    }

    func dropRequests(of author: UInt32) throws(NodeError) {
        let path = path("\(author).asked")
        if FileManager.default.fileExists(atPath: path) { try NodeError.translated(SmallFile.remove([path])) }
    }

    /// Returns true if the earlier parts of a frame's report were imported. Its last part ends the centre's wait, so
    /// none may be left out. A report begins with part 2.
    func continuesReport(_ frame: BundleFrame) -> Bool {
        frame.first <= 2
            || reported[frame.author].map { $0.time == frame.wallMilliseconds && $0.part + 1 >= frame.first } ?? false
    }

    func noteReport(_ frame: BundleFrame) { reported[frame.author] = (frame.wallMilliseconds, frame.first) }

    // MARK: The folder

    private func path(_ name: String) -> String { folder + "/" + name }

    private func all() throws(NodeError) -> [UInt32: BundleStaging] {
        if let staged { return staged }
        var found: [UInt32: BundleStaging] = [:]
        do {
            if !FileManager.default.fileExists(atPath: folder) {
                try FileManager.default.createDirectory(
                    atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
                try SmallFile.syncFolder(of: folder)
            }
            for name in try FileManager.default.contentsOfDirectory(atPath: folder).sorted() {
                guard let (author, piece) = Self.piece(name, folder: folder) else { continue }
                found[author, default: BundleStaging()].add(piece)
            }
        } catch {
            throw NodeError(.damaged, "The folder \(folder) cannot be made or read: \(error).")
        }
        staged = found
        return found
    }

    private static func piece(_ name: String, folder: String) -> (UInt32, BundleStaging.Piece)? {
        let parts = name.split(separator: ".")
        guard parts.count == 2, parts[1] == "frame" else { return nil }
        let words = parts[0].split(separator: "-")
        guard words.count == 4, let author = UInt32(words[0]), let first = UInt64(words[1]),
            let last = UInt64(words[2]), first >= 1, last >= first,
            let size = try? FileManager.default.attributesOfItem(atPath: folder + "/" + name)[.size] as? Int
        else { return nil }
        return (author, BundleStaging.Piece(first: first, last: last, name: name, bytes: size))
    }
}
