package import Law
package import Records

extension OpenedDocument {
    /// Returns true if another opening with this id is the same card, in any spelling. Only the blocks that both
    /// entries can decrypt are compared.
    package func isSameCard(as other: DocumentEntry, _ blocks: [OpenedBlock], in catalogue: Catalogue) -> Bool {
        guard entry.record == other.record, entry.kind == other.kind, entry.act == other.act else { return false }
        if let contentDigest, blocks.contains(where: { $0.content == contentDigest }) { return true }
        let kind = catalogue.edition(on: entry.edition).kind(entry.kind)
        let unread = Set((entry.unopened(besides: opened) + other.unopened(besides: blocks)).map(\.slot))
        func stated(_ entry: DocumentEntry, _ blocks: [OpenedBlock]) -> Set<FieldValue> {
            let writes = (entry.writes + blocks.filter { !unread.contains($0.slot) }.flatMap(\.writes)).filter {
                guard let field = kind?.field($0.field) else { return true }
                return field.role != .signature && field.role != .certificate && field.requirement != .assigned
            }
            return Set(writes.compactMap { write in write.value.map { FieldValue(field: write.field, value: $0) } })
        }
        return stated(entry, opened) == stated(other, blocks)
    }
}

extension Array where Element: OpenedDocument {
    /// Returns the index of the record that an amendment's writes refer to; nil if they refer to none.
    ///
    /// A reference to an opening outranks all others. A node that has only one of two cards with an id shows the
    /// amendments of both on it, so its next amendment can also refer to those of the other card.
    package static func index(referencedBy writes: [Write], among records: [Self]) -> Int? {
        let referenced = records.indices.filter { records[$0].areReferenced(by: writes) }
        let opened = referenced.filter { records[$0].isOpeningReferenced(by: writes) }
        let best = opened.isEmpty ? referenced : opened
        return best.first { records[$0].filter(\.entry.act.opens).areAddressed(by: writes) }
            ?? best.first { records[$0].areAddressed(by: writes) } ?? best.first
    }

    /// Returns true if the writes refer to an opening of this record, or to any entry of a record without an opening.
    package func isOpeningReferenced(by writes: [Write]) -> Bool {
        let openings = filter(\.entry.act.opens)
        return (openings.isEmpty ? self : openings).areReferenced(by: writes)
    }

    /// Returns true if the writes of an amendment refer to one of these documents.
    private func areReferenced(by writes: [Write]) -> Bool {
        let entries = Set(StableEntryNames(self).resolved(writes).flatMap(\.replaces).map(\.at))
        return contains { entries.contains($0.at) }
    }

    /// Returns true if the writes refer to one of these documents both by its lasting name and by its address. Cards
    /// with one id and one timestamp share their lasting name, so only the address distinguishes them.
    private func areAddressed(by writes: [Write]) -> Bool {
        let entries = Set(writes.flatMap(\.replaces).map(\.at))
        return filter { entries.contains($0.at) }.areReferenced(by: writes)
    }

    /// Splits the entries that a shard links under one id into records, each with an opening first. The shard links
    /// entries before it can decrypt them, so only a reader can compare their content.
    ///
    /// - Parameters:
    ///   - numbers: known confirmed numbers of the openings. They show the centre's decision, which stays valid after
    ///     the content is destroyed.
    ///   - isOwn: true for an author of this territory.
    package func separated(
        numbers: [LogAddress: Serial], in catalogue: Catalogue, isOwn: (AuthorNumber) -> Bool
    ) -> [[Element]] {
        var records: [[Element]] = []
        // The centre sends a foreign opening without a number only as part of a record that is held here.
        func isPart(_ opening: Element) -> Bool { !isOwn(opening.at.author) && numbers[opening.at] == nil }
        let openings = filter(\.entry.act.opens)
        let later = openings.dropFirst()
        for opening in Array(openings.prefix(1)) + later.filter({ !isPart($0) }) + later.filter(isPart) {
            let same = records.firstIndex { record in
                let first = record[0]
                if let digest = first.contentDigest, digest == opening.contentDigest { return true }
                if let one = numbers[first.at], let other = numbers[opening.at] { return one == other }
                return first.isSameCard(as: opening.entry, opening.opened, in: catalogue)
            }
            let isJoined = !records.isEmpty && isPart(opening)
            if let place = same ?? (isJoined ? 0 : nil) {
                records[place].append(opening)
            } else {
                records.append([opening])
            }
        }
        guard records.count > 1 else { return [self] }
        let confirmed = records.map { numbers[$0[0].at] ?? Serial(year: .max, serial: .max) }
            .map { ($0.year, $0.serial) }
        for amendment in filter({ !$0.entry.act.opens }).sorted(by: { ($0.stamp, $0.at) < ($1.stamp, $1.at) }) {
            let named = records.indices.filter { records[$0][0].entry.record == amendment.entry.record }
            let place =
                Self.index(referencedBy: amendment.allWrites, among: named.map { records[$0] }).map { named[$0] }
                ?? named.first { records[$0].contains { $0.entry.act.opens && $0.at.author == amendment.at.author } }
            // Otherwise the centre takes its first record, which can have reached this node later.
            let first = named.min { confirmed[$0] < confirmed[$1] }
            records[place ?? first ?? 0].append(amendment)
        }
        return records
    }
}
