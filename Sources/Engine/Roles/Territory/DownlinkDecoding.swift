import Records
import Uplink
import Vault
import Wire

/// Decoded downlink item with a document entry of another author.
struct DecodedDownlinkEntry {
    var foreign: ForeignEntry
    var entry: Entry
    var document: DocumentEntry

    /// Returns nil for other kinds of items, and for bytes that cannot be decoded.
    init?(_ bytes: [UInt8]) {
        guard let item = try? DownlinkItem(decoding: bytes), case .entry(let foreign) = item,
            let entry = try? EntryCodec.decode(foreign.bytes), case .document(let document) = entry.body
        else { return nil }
        self.foreign = foreign
        self.entry = entry
        self.document = document
    }
}

extension Downlink {
    /// Records to which the entries belong.
    var records: [RecordID] { items.flatMap { DecodedDownlinkEntry($0)?.document.indexReads ?? [] } }
}

extension ShardChange {
    /// Decodes a downlink item for the node of this author. Returns nil if the node cannot store the item.
    init?(_ bytes: [UInt8], for own: AuthorNumber, _ work: TurnContext) {
        guard let item = try? DownlinkItem(decoding: bytes) else { return nil }
        switch item {
        case .receipts(let receipts):
            let findings = receipts.findings.map { finding in
                ReceivedFinding(
                    at: LogAddress(author: receipts.author, index: receipts.first + UInt64(finding.offset)),
                    code: finding.code, field: finding.field, severity: finding.severity,
                    isWithdrawn: finding.isWithdrawn)
            }
            self = .receipts(
                first: LogAddress(author: receipts.author, index: receipts.first), year: receipts.year,
                serials: receipts.confirmed, findings: findings)
        case .entry(let foreign):
            guard foreign.at.author != own else { return nil }
            if foreign.at.author == .centre, let change = Self.ofCentre(foreign) {
                self = change
            } else if let taken = DecodedDownlinkEntry(bytes) {
                self = .foreign(taken, work)
            } else {
                return nil
            }
        case .held(let held): self = .held(held)
        case .notice(let notice): self = .notice(code: notice.code, text: notice.text)
        }
    }

    /// Returns the change that a control entry of the centre makes; nil for other entries.
    private static func ofCentre(_ foreign: ForeignEntry) -> ShardChange? {
        guard let entry = try? EntryCodec.decode(foreign.bytes) else { return nil }
        switch entry.body {
        case .control(.decision(let decision)): return .decision(at: foreign.at, bytes: foreign.bytes, decision)
        case .control(.bundleEpoch(let epoch)): return .bundleEpoch(epoch)
        case .control, .document, .access: return nil
        }
    }

    private static func foreign(_ taken: DecodedDownlinkEntry, _ work: TurnContext) -> ShardChange {
        let at = taken.foreign.at
        let known = work.current(taken.document.record)
        // The index may know this very entry from an earlier delivery.
        let before = taken.document.act.opens && known?.at == at ? nil : known
        let identity = taken.document.indexKey(beside: work.current(taken.document.identity))
        let indexed = AppendedEntry.Indexed(
            taken.document, identity: identity, at: at, joining: before, isRepeat: true)
        let appended = AppendedEntry(at: at, entry: taken.entry, bytes: taken.foreign.bytes, indexed: indexed)
        let keys = taken.foreign.granted.map { GrantedKey(author: at.author, leaf: $0.leaf, key: $0.key) }
        return .entry(appended, nonceSalt: taken.foreign.nonceSalt, keys: keys)
    }
}
