/// Limits that the decoder applies to an entry and its blocks. The defaults hold for every new entry.
struct EntryLimits {
    var entryBytes = Limits.entryBytes
    var blockBytes = Limits.blockBytes
    var blocks = Limits.blocks
    var writes = Limits.writes
    var replacedDots = Limits.replacedDots
    var groupDepth = Limits.groupDepth
    /// True if a write may have neither a value nor replaced dots. Such a write changes nothing.
    var allowsEmptyWrites = false

    static var strict: EntryLimits { EntryLimits() }

    /// Limits for stored entries. Releases up to 6 acknowledged entries beyond the strict limits, and logs are
    /// immutable. A document has at most 65,536 places, and its JSON at most 32 levels.
    static var lenient: EntryLimits {
        EntryLimits(
            entryBytes: Limits.storedEntryBytes, blockBytes: Limits.storedBlockBytes, blocks: 1 << 16, writes: 1 << 16,
            replacedDots: 1 << 20, groupDepth: 32, allowsEmptyWrites: true)
    }
}
