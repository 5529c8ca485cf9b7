package import Records

extension Entry {
    /// The lowest level whose programs can read the fields of this entry.
    ///
    /// A new field or body needs a case here. The centre then refuses such an entry until that level is in force, and
    /// does not send it to a territory with an older program.
    package var level: Level {
        if !formerPlaces.isEmpty { return .fourth }
        return switch body {
        case .control(.levelRaised): .third
        case .access(let access) where access.terms != nil: .third
        default: .first
        }
    }
}

extension EntryCodec {
    /// Decodes an entry, and refuses one of a later level.
    package static func decode(_ bytes: [UInt8], at level: Level) throws(WireError) -> Entry {
        let (entry, needed) = try decodeWithLevel(bytes)
        guard needed <= level else { throw .laterLevel(needed.number) }
        return entry
    }

    /// Describes the first of these entries that cannot be read at this level; nil if all can.
    ///
    /// - Parameter first: the index of the first entry in its author's log.
    package static func fault(in entries: [[UInt8]], from first: EntryIndex, at level: Level) -> String? {
        for (offset, bytes) in entries.enumerated() {
            do throws(WireError) {
                _ = try decode(bytes, at: level)
            } catch {
                return "entry \(first + EntryIndex(offset)) cannot be read: \(error)"
            }
        }
        return nil
    }
}

extension DownlinkItem {
    /// Returns the items before the first one that a program of this level cannot read.
    package static func readable(_ items: [[UInt8]], at level: Level) -> [[UInt8]] {
        Array(
            items.prefix { bytes in
                guard case .entry(let foreign)? = try? DownlinkItem(decoding: bytes) else { return true }
                return (try? EntryCodec.decode(foreign.bytes, at: level)) != nil
            })
    }
}
