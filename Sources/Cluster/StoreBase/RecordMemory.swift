import Law
package import Records
import Synchronization

/// Cache of the results for one record with many documents. One more document extends them.
///
/// Each result is stored with all its inputs, and is used only for equal inputs. A rollback, an older snapshot, a join,
/// a restriction or a new edition therefore needs no invalidation. Only the lifetime of plaintext does
/// (`RecordMemories`).
package final class RecordMemory: Sendable {
    /// Numbers of the documents that were decrypted and merged, and of the values that `map` computed.
    package struct Work: Hashable, Sendable {
        package var opened = 0
        package var merged = 0
        package var mapped = 0
    }

    package typealias Opened = (stamp: Stamp, entry: DocumentEntry, blocks: [OpenedBlock])

    private struct Content {
        var opened: [LogAddress: (bytes: [UInt8], salt: UInt64, document: Opened)] = [:]
        var names: ResolvedDocuments?
        /// The merges of documents as they are stored, and of documents with resolved names.
        var folds: [RecordFold?] = [nil, nil]
        /// The values after each document of `history`.
        var versions: [Values] = []
        var history: RecordFold?
        var mapped: [ObjectIdentifier: any Sendable] = [:]
        var work = Work()
        /// True after `drop`. A reader that still has the memory then adds no decrypted entry.
        var isDropped = false
    }

    private struct Mapped<Input: Sendable, Context: Sendable, Output: Sendable>: Sendable {
        var context: Context
        var inputs: [Input]
        var outputs: [Output]
    }

    /// Most documents that extend a merge one by one. Each can need a new merge, so one new merge is cheaper for more.
    private static let mostAppended = 8
    /// Estimated bytes of one value of a version, with its copies in the results of `map`.
    private static let valueBytes = 128
    /// Estimated ratio of a decoded and merged document to its encoded bytes.
    private static let expansion = 8

    private let content = Mutex(Content())
    /// Parts of `bytes`. They are outside the lock, so that no reader of another record waits for a merge.
    private let documentBytes = Atomic(0)
    private let versionBytes = Atomic(0)

    package init() {}

    package var work: Work { content.withLock { $0.work } }

    /// Estimated size of the decrypted entries and of the versions.
    var bytes: Int { documentBytes.load(ordering: .relaxed) + versionBytes.load(ordering: .relaxed) }

    /// Releases all plaintext, also if a reader still has a reference to this memory.
    func drop() { content.withLock { $0 = Content(isDropped: true) } }

    /// Returns a decoded and decrypted entry. An entry with a block that does not open is tried again each time.
    ///
    /// - Parameter open: returns nil if the entry is no document.
    package func document(
        at: LogAddress, bytes: [UInt8], salt: UInt64, open: () throws -> Opened?
    ) rethrows -> Opened? {
        if let known = content.withLock({ $0.opened[at] }), known.salt == salt, known.bytes == bytes {
            return known.document
        }
        guard let document = try open() else { return nil }
        content.withLock { content in
            content.work.opened += 1
            guard !content.isDropped, document.blocks.count == document.entry.blocks.count else { return }
            let encoded = document.entry.blocks.reduce(bytes.count) { $0 + Int($1.rawLength) }
            content.opened[at] = (bytes, salt, document)
            documentBytes.add(Self.expansion * encoded, ordering: .relaxed)
        }
        return document
    }

    /// Returns `transform` of each position of `inputs`.
    ///
    /// - Parameters:
    ///   - context: all other values that `transform` reads. Each caller needs a type of its own.
    ///   - transform: may read the inputs up to its position.
    package func map<Input: Equatable & Sendable, Context: Equatable & Sendable, Output: Sendable>(
        _ inputs: [Input], in context: Context, _ transform: (Int) -> Output
    ) -> [Output] {
        let key = ObjectIdentifier(Context.self)
        var outputs: [Output] = []
        if let known = content.withLock({ $0.mapped[key] }) as? Mapped<Input, Context, Output>, known.context == context
        {
            outputs = Array(known.outputs.prefix(known.inputs.commonCount(with: inputs)))
        }
        let missing = outputs.count..<inputs.count
        if missing.isEmpty { return outputs }
        outputs += missing.map(transform)
        let mapped = Mapped(context: context, inputs: inputs, outputs: outputs)
        content.withLock { content in
            content.mapped[key] = mapped
            content.work.mapped += missing.count
        }
        return outputs
    }

    // MARK: Documents in the order of their stamps

    func resolved(_ documents: [PlainDocument]) -> [PlainDocument] {
        content.withLock { content in
            let known = content.names?.documents.count ?? 0
            if content.names.map({ Self.extends($0.documents, to: documents) }) == true {
                for document in documents[known...] { content.names?.append(document) }
            } else {
                content.names = ResolvedDocuments(documents)
            }
            return content.names?.resolved ?? documents
        }
    }

    /// - Parameter resolves: false if the documents have resolved names.
    func merge(_ documents: [PlainDocument], as kind: CardKind, resolves: Bool) -> RecordMerge {
        content.withLock { content in
            let slot = resolves ? 0 : 1
            let known = content.folds[slot]?.documents.count ?? 0
            let isExtended = content.folds[slot].map { $0.kind === kind && Self.extends($0.documents, to: documents) }
            if isExtended == true, var fold = content.folds[slot].take() {
                for document in documents[known...] { content.work.merged += fold.append(document) }
                fold.adopt(equal: documents)
                content.folds[slot] = fold
                return fold.merge
            }
            let fold = RecordFold(documents, as: kind, resolves: resolves)
            content.work.merged += documents.count
            content.folds[slot] = fold
            return fold.merge
        }
    }

    /// Returns the values after each of these stored documents.
    func versions(_ documents: [PlainDocument], as kind: CardKind) -> [Values] {
        content.withLock { content in
            let common = content.history.map { $0.kind === kind ? $0.documents.commonCount(with: documents) : 0 } ?? 0
            if common == documents.count { return Array(content.versions.prefix(common)) }
            if common < content.versions.count {
                content.history = nil
                content.versions.removeSubrange(common...)
                content.work.merged += common
            }
            var fold = content.history.take() ?? RecordFold(Array(documents[..<common]), as: kind, resolves: true)
            for document in documents[common...] {
                content.work.merged += fold.append(document)
                content.versions.append(fold.version)
            }
            versionBytes.store(Self.valueBytes * content.versions.reduce(0) { $0 + $1.all.count }, ordering: .relaxed)
            fold.adopt(equal: documents)
            content.history = fold
            return content.versions
        }
    }

    private static func extends(_ known: [PlainDocument], to documents: [PlainDocument]) -> Bool {
        (0...mostAppended).contains(documents.count - known.count) && known.commonCount(with: documents) == known.count
    }
}
