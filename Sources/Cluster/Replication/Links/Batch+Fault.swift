import Uplink
import Wire

extension Batch {
    /// Describes the first entry that cannot be read; nil if all entries can be read. An unreadable entry would stop
    /// every node of the centre after its commit, so it must not reach the log.
    var fault: String? { EntryCodec.fault(in: entries, from: first) }
}
