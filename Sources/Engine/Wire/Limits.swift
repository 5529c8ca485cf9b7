/// Limits for all data that is sent or stored. Each limit is checked before memory is allocated.
package enum Limits {
    /// Version of the wire format. Both ends must use the same. Raised with every change that an older program would
    /// misread.
    package static let version: UInt32 = 1

    /// Bytes of a frame before compression. Leaves room for the largest batch or answer and its other fields.
    package static let frameBytes = 8 << 20
    /// Bytes of a frame from a peer without a verified certificate. A join request is far smaller.
    package static let strangerFrameBytes = 64 << 10
    /// Bytes of a document as its sender submits it (JSON).
    package static let documentBytes = 256 << 10
    /// Bytes of an entry: the fields of a document, sealed or clear, and the data that registration adds.
    package static let entryBytes = 512 << 10
    /// Bytes of an entry with a decision of the centre. It can hold a whole edition of the catalogue.
    package static let decisionBytes = 3 << 20
    /// Bytes of an entry under `EntryLimits.lenient`. Batches, bundles and the downlink have room for this size.
    package static let storedEntryBytes = batchBytes - textBytes
    /// Bytes of a block's plaintext under `EntryLimits.lenient`.
    package static let storedBlockBytes = 32 << 20
    /// Bytes of all entries of one batch. A batch may exceed this limit by one entry.
    package static let batchBytes = 4 << 20
    package static let batchEntries = 1 << 16
    /// Bytes of the plaintext of one block.
    package static let blockBytes = 256 << 10
    /// Writes of one entry or block: fields, elements of sets and removals.
    package static let writes = 1 << 14
    /// Dots that one write replaces.
    package static let replacedDots = 1 << 12
    package static let blocks = 1 << 10
    /// Figures of one filed report.
    package static let figures = 1 << 14
    /// Blocks that one act about personal data names.
    package static let personalParts = 1 << 12
    /// Levels of groups within groups.
    package static let groupDepth = 4
    /// Bytes of any text in an entry or a message, except the value of a document's field.
    package static let textBytes = 4 << 10
    /// Subjects that one access entry names.
    package static let subjects = 1 << 14
    package static let downlinkItems = 1 << 12
    /// Sums over derived tables that one node reports. Nodes send fewer.
    package static let stateSums = 1 << 6
    /// Earlier places that a moved document names.
    package static let formerPlaces = 1 << 6
}
