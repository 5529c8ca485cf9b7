import Basics

/// Removes the later copies of a document that several nodes have registered.
///
/// Each node drafts its copy against the values that it has, so copies can replace different dots. Only the first copy
/// counts. A reference to a value of a later copy is redirected to the equal value that counts.
struct Retries {
    typealias Document = RecordMerge.Document

    private var kept: [Document] = []
    private var dots: [Dot: [Dot]] = [:]
    private var entries: [LogAddress: LogAddress] = [:]

    static func removed(from documents: [Document], isNote: (FieldNumber) -> Bool) -> [Document] {
        let ordered = inCausalOrder(documents)
        guard Set(documents.map(\.name)).count < documents.count else { return ordered }
        let values = documents.valuesByDot
        // Two serialisations of one document have different digests, but write and remove the same values.
        func effect(_ document: Document) -> [Set<FieldValue>] {
            let writes = document.writes.filter { !isNote($0.field) }
            let removed = writes.filter { $0.value == nil }.flatMap { write in
                write.replaces.compactMap { values[$0] }.map { FieldValue(field: write.field, value: $0) }
            }
            let written = writes.compactMap { write in write.value.map { FieldValue(field: write.field, value: $0) } }
            return [Set(written), Set(removed)]
        }
        var retries = Retries()
        for document in ordered {
            let first = retries.kept.first { other in
                other.name == document.name && other.source.act == document.source.act
                    && (document.source.opens || other.digest != nil && other.digest == document.digest
                        || effect(other) == effect(document))
            }
            if let first { retries.add(document, repeating: first) } else { retries.kept.append(document) }
        }
        return retries.kept.map(retries.redirected)
    }

    private mutating func add(_ copy: Document, repeating first: Document) {
        var rest = copy
        rest.writes = []
        for write in copy.writes {
            // A whole card omits a value that an earlier document has written, if its node has that document.
            let holder = ([first] + kept.reversed()).first { $0.writes.contains(where: write.hasEqualValue) }
            if let holder {
                dots[copy.dot(write)] = holder.writes.filter(write.hasEqualValue).map(holder.dot)
            } else {
                rest.writes.append(write)
            }
        }
        // An officer can join openings with different values.
        if copy.source.opens { kept.append(rest) } else { entries[copy.source.at] = first.source.at }
    }

    private func redirected(_ document: Document) -> Document {
        var document = document
        for (place, write) in document.writes.enumerated() where !write.replaces.isEmpty {
            document.writes[place].replaces = write.replaces.flatMap { dot -> [Dot] in
                guard write.field == RecordField.cancelled else { return dots[dot] ?? [dot] }
                return [Dot(at: entries[dot.at] ?? dot.at, place: dot.place)]
            }
        }
        return document
    }

    /// Orders openings by address, then amendments by stamp. An amendment follows the entries that it refers to, even
    /// if its author's clock was behind.
    private static func inCausalOrder(_ documents: [Document]) -> [Document] {
        var ordered = documents.filter(\.source.opens).sorted { $0.source.at < $1.source.at }
        var waiting = documents.filter { !$0.source.opens }
            .sorted { ($0.source.stamp, $0.source.at) > ($1.source.stamp, $1.source.at) }
        var addresses = Set(waiting.map(\.source.at))
        while !waiting.isEmpty {
            let ready = waiting.lastIndex { document in
                !document.writes.contains { $0.replaces.contains { addresses.contains($0.at) } }
            }
            let next = waiting.remove(at: ready ?? waiting.count - 1)
            addresses.remove(next.source.at)
            ordered.append(next)
        }
        return ordered
    }
}

extension Write {
    fileprivate func hasEqualValue(_ other: Write) -> Bool { field == other.field && value == other.value }
}
