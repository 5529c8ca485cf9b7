import Records
import Uplink
import Vault

/// Removes the record id from the entries of a batch, and restores it (`Schema/message.proto`, field 30). Used only if
/// the centre announces in its welcome that it accepts such batches.
///
/// The id of a record is a hash of the sender and the sender's document id. The entry that opens the record holds both.
/// The id has 16 bytes that do not compress: a fifteenth of the bytes that a card takes on the line.
///
/// The slim form is the entry without the field `record`. No other byte changes, so lengths still count the field. An
/// entry equals its slim form if it is no document, or if it is an amendment: that names a record opened by another
/// entry.
enum SlimEntry {
    /// Tag and length of the field `record`, in front of the 16 bytes.
    private static let head: [UInt8] = [2 << 3 | 2, 16]
    private static let length = 18

    /// Returns nil if an entry has no slim form. The whole batch then travels in the usual form.
    static func slim(_ batch: Batch) -> Batch? {
        var short = batch
        for (place, entry) in batch.entries.enumerated() {
            guard let bytes = slim(entry) else { return nil }
            short.entries[place] = bytes
        }
        return short
    }

    /// Returns the batch with whole entries. Its digest covers them, so a wrongly restored entry is detected later.
    static func whole(_ short: Batch) -> Batch {
        var batch = short
        batch.isSlim = true
        for place in batch.entries.indices { batch.entries[place] = whole(batch.entries[place]) }
        return batch
    }

    /// Returns nil for a document entry without a record id, because `whole` would add one. Esep writes no such entry.
    private static func slim(_ entry: [UInt8]) -> [UInt8]? {
        guard let place = RecordPlace(in: entry) else { return entry }
        guard place.isPresent else { return nil }
        let end = place.offset + length
        guard entry[(place.offset + head.count)..<end].elementsEqual(place.derived) else { return entry }
        var short: [UInt8] = []
        short.reserveCapacity(entry.count - length)
        short += entry[..<place.offset]
        short += entry[end...]
        return short
    }

    /// Returns the entry with its record id, at most 18 bytes longer. Bytes that cannot be read are returned unchanged.
    private static func whole(_ slim: [UInt8]) -> [UInt8] {
        guard let place = RecordPlace(in: slim), !place.isPresent else { return slim }
        var entry: [UInt8] = []
        entry.reserveCapacity(slim.count + length)
        entry += slim[..<place.offset]
        entry += head
        entry += place.derived
        entry += slim[place.offset...]
        return entry
    }
}

/// Position of the record id in a document entry, and the id that follows from sender and document id.
private struct RecordPlace {
    var offset: Int
    var isPresent: Bool
    var derived: [UInt8]

    /// Returns nil if the bytes do not begin like a document entry, whole or slim.
    init?(in entry: [UInt8]) {
        let found = try? ProtoReader.reading(entry) { (reader: inout ProtoReader) throws(WireError) in
            try reader.recordPlace()
        }
        guard let found else { return nil }
        self = found
    }

    fileprivate init(offset: Int, isPresent: Bool, sender: String, document: String) {
        self.offset = offset
        self.isPresent = isPresent
        let id = RecordName.id(sender: sender, document: document)
        var writer = ProtoWriter(reserving: 16)
        writer.fixed64(id.high.byteSwapped)
        writer.fixed64(id.low.byteSwapped)
        derived = writer.bytes
    }
}

extension ProtoReader {
    /// Reads the members of the document up to the last that matters. The length of the document cannot be used,
    /// because it also counts a field that may be missing.
    fileprivate mutating func recordPlace() throws(WireError) -> RecordPlace? {
        while let tag = try next() {
            switch (tag.field, tag.form) {
            case (1, ProtoWriter.fixed64Form): _ = try fixed64()
            case (2, ProtoWriter.varintForm): _ = try varint()
            case (3, ProtoWriter.lengthForm):
                _ = try varint()
                return try recordPlaceOfDocument()
            default: return nil
            }
        }
        return nil
    }

    private mutating func recordPlaceOfDocument() throws(WireError) -> RecordPlace? {
        var place = position
        var isPresent = false
        var sender = ""
        var last = 0
        while true {
            let begin = position
            guard let tag = try next(), tag.field > last else { return nil }
            last = tag.field
            switch (tag.field, tag.form) {
            case (1, ProtoWriter.varintForm):
                _ = try varint()
                place = position
            case (2, ProtoWriter.lengthForm):
                guard begin == place, try blob().count == 16, position == place + 18 else { return nil }
                isPresent = true
            case (3, ProtoWriter.lengthForm): _ = try blob()
            case (4...6, ProtoWriter.varintForm): _ = try varint()
            case (7, ProtoWriter.lengthForm): sender = try value("sender")
            case (8, ProtoWriter.lengthForm):
                return RecordPlace(
                    offset: place, isPresent: isPresent, sender: sender, document: try value("document"))
            default: return nil
            }
        }
    }
}
