import Foundation
import Law
import Node
import NodeBase
import Records
import Roles
import Terminal
import Uplink
import Wire

/// Corrections by other authors for the records of a territory. Half of their fields are written without knowledge of
/// the current value.
struct MergeLoad {
    let shard: any ShardAccess
    /// The catalogue in force at the territory.
    let catalogue: Catalogue

    private static let correctionsOfOneRecord = 4

    /// Merges corrections in memory, with `Records` alone and on one core: several corrections of each record, then its
    /// view.
    func mergeInMemory(corrections: Int) async throws -> MergeRate {
        let each = Self.correctionsOfOneRecord
        let openings = try openings(corrections / each, upTo: await shard.state().last)
        var rate = MergeRate(corrections: 0, fields: 0, seconds: 0)
        let all = openings.enumerated().map { place, opening in
            (0..<each).map { number in
                opening.correction(number, by: AuthorNumber(UInt32(number + 1)), index: EntryIndex(place + 1))
            }
        }
        let begun = LawFigures.processorSeconds()
        var values = 0
        for (opening, written) in zip(openings, all) {
            var state = RecordState()
            state.apply(opening.document, at: opening.at, stamp: opening.stamp)
            for one in written { state.apply(one.document, at: one.at, stamp: one.stamp) }
            let view = state.view { opening.sets.contains($0) }
            values += view.fields.reduce(0) { $0 + $1.versions.count }
        }
        rate.seconds = LawFigures.processorSeconds() - begun
        rate.corrections = all.reduce(0) { $0 + $1.count }
        rate.fields = all.joined().reduce(0) { $0 + $1.document.writes.count }
        // A write that replaces a value leaves the number of values as it is. A write that replaces none adds one.
        let added = all.joined().reduce(0) { $0 + $1.document.writes.count { $0.replaces.isEmpty } }
        let known = zip(openings, all).reduce(0) { sum, pair in
            sum + pair.0.document.writes.count { $0.value != nil }
                + pair.1.dropFirst().reduce(0) { $0 + $1.document.writes.count { !$0.replaces.isEmpty } }
        }
        guard values == known + added else { throw Self.mergeFailure("\(values) of \(known + added) values remain") }
        return rate
    }

    /// Sends corrections to the shard as the centre does, one for each record. The shard reads each correction, links
    /// it to its record, stores it durably and indexes it. Then reads all corrected records and checks that no value is
    /// lost.
    func mergeStored(corrections: Int) async throws -> MergeRate {
        let openings = try openings(corrections, upTo: await shard.state().last)
        let state = await shard.state()
        var items: [[UInt8]] = []
        var rate = MergeRate(corrections: openings.count, fields: 0, seconds: 0)
        items.reserveCapacity(openings.count)
        for (place, opening) in openings.enumerated() {
            // Far above the indices that the centre has used here.
            let correction = opening.correction(0, by: .centre, index: 1 << 32 + EntryIndex(place))
            rate.fields += correction.document.writes.count
            let entry = Entry(stamp: correction.stamp, seen: 0, body: .document(correction.document))
            let foreign = ForeignEntry(
                at: correction.at, bytes: EntryCodec.encode(entry), nonceSalt: 1, granted: [])
            items.append(DownlinkItem.entry(foreign).encoded())
        }
        let frontier = Frontier(author: shard.author.number, index: 0, digest: state.digest)
        let begun = ContinuousClock.now
        var under: [@Sendable () async throws(NodeError) -> String?] = []
        var first = state.downlink + 1
        var rest = items[...]
        while !rest.isEmpty || !under.isEmpty {
            if !rest.isEmpty, under.count < 2 {
                var bytes = 0
                let part = rest.prefix(UplinkLimits.downlinkItems).prefix { item in
                    bytes += item.count
                    return bytes <= UplinkLimits.downlinkBytes
                }
                rest = rest.dropFirst(part.count)
                under.append(shard.take(Downlink(first: first, items: Array(part)), frontier))
                first += UInt64(part.count)
                continue
            }
            let isStored = under.removeFirst()
            if let refusal = try await isStored() { throw Self.mergeFailure(refusal) }
        }
        rate.seconds = (ContinuousClock.now - begun) / .seconds(1)
        for opening in openings { try checkValues(opening) }
        return rate
    }

    /// Returns documents that opened records, taken from the whole log in a mixed order.
    ///
    /// The optimiser of Swift 6.3 crashes on this loop inside an async function.
    @inline(never)
    private func openings(_ count: Int, upTo last: EntryIndex) throws -> [MergeOpening] {
        var found: [MergeOpening] = []
        var taken: Set<EntryIndex> = []
        var place: UInt64 = 0
        while found.count < count {
            place += 1
            guard place < 4 * last else { throw Self.mergeFailure("the shard holds fewer than \(count) records") }
            let index = 1 + place &* 2_654_435_761 % last
            guard taken.insert(index).inserted else { continue }
            let at = LogAddress(author: shard.author, index: index)
            guard let stored = try shard.entry(index), let entry = try? EntryCodec.decode(stored),
                case .document(let document) = entry.body, document.act == .register,
                let kind = catalogue.edition(on: document.edition).kind(document.kind),
                let opening = MergeOpening(at: at, stamp: entry.stamp, document: document, kind: kind)
            else { continue }
            found.append(opening)
        }
        return found
    }

    private func checkValues(_ opening: MergeOpening) throws {
        guard let merged = try shard.merged(opening.at) else { throw Self.mergeFailure("a record is missing") }
        for write in opening.correction(0, by: .centre, index: 1).document.writes {
            let values = Set(merged[write.field]?.versions.map(\.value) ?? [])
            let before = opening.document.writes.first { $0.field == write.field }?.value
            let expected = write.replaces.isEmpty ? [before, write.value] : [write.value]
            guard values == Set(expected.compactMap { $0 }) else {
                throw Self.mergeFailure(
                    "field \(write.field) of the record at \(opening.at) holds \(values.count) values")
            }
        }
    }

    private static func mergeFailure(_ what: String) -> Failure {
        Failure("The merge benchmark failed: \(what).")
    }
}

/// Speed of merging corrections.
struct MergeRate {
    var corrections: Int
    /// Fields that the corrections wrote.
    var fields: Int
    var seconds: Double

    var fieldsPerSecond: Double { Double(fields) / seconds }
}

/// The document that opened a record, and its corrections.
private struct MergeOpening {
    let at: LogAddress
    let stamp: Stamp
    let document: DocumentEntry
    let sets: Set<FieldNumber>
    private let registers: [Write]

    static let fieldLimit = 8

    /// Returns nil if a correction could change no field.
    init?(at: LogAddress, stamp: Stamp, document: DocumentEntry, kind: CardKind) {
        self.at = at
        self.stamp = stamp
        self.document = document
        sets = Set(document.writes.map(\.field).filter { kind.field($0)?.accumulates ?? false })
        registers = Array(
            document.writes.filter { [sets] in !sets.contains($0.field) && $0.value?.changed(by: 1) != nil }
                .prefix(Self.fieldLimit))
        guard !registers.isEmpty else { return nil }
    }

    /// Returns a correction. Every second field replaces the value of the opening. The others are written without
    /// knowledge of that value.
    func correction(
        _ number: Int, by author: AuthorNumber, index: EntryIndex
    ) -> (at: LogAddress, stamp: Stamp, document: DocumentEntry) {
        let writes = registers.enumerated().map { place, register in
            Write(
                field: register.field, place: UInt16(place), value: register.value?.changed(by: Int64(number + 1)),
                replaces: place.isMultiple(of: 2) ? [Dot(at: at, place: register.place)] : [])
        }
        let amending = DocumentEntry(
            act: .correct, record: document.record, kind: document.kind, edition: document.edition,
            number: Serial(year: document.number.year, serial: UInt32(truncatingIfNeeded: index)), sender: "bench",
            document: "correction-\(author.number)-\(index)", writes: writes, blocks: [])
        return (LogAddress(author: author, index: index), stamp.next(now: stamp.milliseconds + 1), amending)
    }
}

extension Value {
    /// Returns another value of the same type, or nil for types that are not changed here.
    fileprivate func changed(by number: Int64) -> Value? {
        switch self {
        case .text(let text): .text(text + " \(number)")
        case .integer(let integer): .integer(integer &+ number)
        case .decimal(let unscaled, let scale): .decimal(unscaled: unscaled &+ number, scale: scale)
        case .day(let day): .day(Day(day.number &+ Int32(number)))
        case .time(let time): .time(time &+ number)
        case .flag, .group, .unknown: nil
        }
    }
}
