package import Basics

/// Decides which amendments of a record an author has seen (`merge.md`, "Dates").
extension RecordMerge {
    /// Returns the names of the stored amendments that a sender's new one could not have seen, and its own day.
    ///
    /// - Parameters:
    ///   - today: the latest day that is not in the future. A later date comes from a wrong clock, and orders nothing.
    ///   - superseded: the name of the document that the amendment supersedes.
    ///   - removed: the list elements that it removes. Its author knows the documents that added them.
    package func amendments(
        unseenOn day: Day, today: Day, superseding superseded: String, removing removed: [FieldValue]
    ) -> (names: Set<String>, day: Day) {
        let named = documents.last { $0.name == superseded && !$0.source.opens }
        let adding = removed.compactMap { element in
            documents.first { $0.writes.contains { $0.field == element.field && $0.value == element.value } }
        }
        let known = ((named.map { [$0] } ?? []) + adding).filter { !$0.source.opens }
        let own = known.map(\.day).filter { $0 <= today }.reduce(day, max)
        let seen = Set(known.flatMap(entries(seenBy:)))
        // A sender that names an earlier correction does not know its own later ones.
        let successors = named.map { entries(following: [$0]) } ?? []
        let unseen = documents.filter { one in
            guard !one.source.opens, !seen.contains(one.source.at) else { return false }
            return one.day > own && one.day <= today
                || one.sender == named?.sender && successors.contains(one.source.at)
        }
        return (names(of: entries(following: unseen)), own)
    }

    /// Returns the names of an amendment and of the documents that its author saw; nil for a retry.
    package func names(seenBy amendment: LogAddress) -> Set<String>? {
        documents.first { $0.source.at == amendment }.map { names(of: entries(seenBy: $0)) }
    }

    /// The fields in which a sender's correction without a date has replaced another correction. It can be the older
    /// one. A later correction that states the field ends the doubt.
    package var fieldsOfUnknownOrder: [FieldNumber] {
        guard corrections.hasUndatedSuccessor else { return [] }
        var (written, doubted): ([FieldNumber: Set<Value>], Set<FieldNumber>) = ([:], [])
        for correction in documents where correction.source.act == .correct {
            if correction.marks?.isWholeCard == true { doubted = [] }
            guard changesRecord(correction) else { continue }
            let isDoubted = correction.marks == nil && openers.contains(correction.sender)
            for (field, writes) in Dictionary(grouping: correction.writes, by: \.field) where isOfRecord(field) {
                let values = Set(writes.compactMap(\.value))
                let before = written.updateValue(values, forKey: field)
                if !isDoubted {
                    doubted.remove(field)
                } else if let before, before != values {
                    doubted.insert(field)
                }
            }
        }
        return doubted.sorted()
    }

    /// Returns an amendment, the openings, and the entries that the amendment refers to, directly or through others.
    func entries(seenBy amendment: Document) -> Set<LogAddress> {
        var seen: Set = [amendment.source.at]
        for document in documents.reversed() where document.source.opens || seen.contains(document.source.at) {
            seen.insert(document.source.at)
            for write in document.writes { seen.formUnion(write.replaces.lazy.map(\.at)) }
        }
        return seen
    }

    /// Returns these amendments and all whose authors saw one of them. An amendment without marks does not list what
    /// its author saw, so its timestamp decides.
    func entries(following amendments: [Document]) -> Set<LogAddress> {
        guard let first = amendments.map(\.source.stamp).min() else { return [] }
        var found = Set(amendments.map(\.source.at))
        for document in documents where !document.source.opens {
            guard document.marks == nil && document.source.stamp > first || document.refers(to: found) else { continue }
            found.insert(document.source.at)
        }
        return found
    }

    private func names(of entries: Set<LogAddress>) -> Set<String> {
        Set(documents.filter { entries.contains($0.source.at) }.map(\.name))
    }
}

/// Properties of a record's corrections, in causal order.
struct CorrectionSequence {
    /// True if the author of each correction saw the one before it.
    private(set) var isSequential = true
    /// True if a correction without marks has changed the record after another one did.
    private(set) var hasUndatedSuccessor = false
    private var last: RecordState.Source?
    private var hasChange = false

    mutating func add(_ correction: RecordMerge.Document, changesRecord: Bool) {
        let isUndated = correction.marks == nil
        if let last, isSequential {
            isSequential = isUndated ? correction.source.stamp > last.stamp : correction.refers(to: [last.at])
        }
        last = correction.source
        guard changesRecord else { return }
        if hasChange, isUndated { hasUndatedSuccessor = true }
        hasChange = true
    }
}

extension RecordMerge.Document {
    /// The date of an amendment. Without marks it is the day of arrival, which is the latest possible date.
    fileprivate var day: Day { marks?.day ?? Day(milliseconds: source.stamp.milliseconds) }

    func refers(to entries: Set<LogAddress>) -> Bool {
        writes.contains { $0.replaces.contains { entries.contains($0.at) } }
    }
}
