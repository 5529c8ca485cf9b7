import Basics

/// Removes the later copies of a document that several nodes have registered.
///
/// Each node drafts its copy against the values that it has, so copies can replace different dots. Only the first copy
/// counts. A reference to a value of a later copy is redirected to the equal value that counts.
struct Retries {
    typealias Document = RecordMerge.Document

    private var dots: [Dot: [Dot]] = [:]
    private var entries: [LogAddress: LogAddress] = [:]
    /// Names of all documents, and the addresses that they refer to.
    private var names: Set<String> = []
    private var referred: Set<LogAddress> = []
    /// The amendment with the greatest stamp.
    private var latest: RecordState.Source?
    /// True if amendments refer to each other, so that they have no causal order.
    private var hasCycle = false

    /// Returns the documents that count, in causal order. Call it once, before `append`.
    mutating func removed(from documents: [Document], isNote: (FieldNumber) -> Bool) -> [Document] {
        let ordered = inCausalOrder(documents)
        for document in documents { remember(document) }
        guard names.count < documents.count else { return ordered }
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
        var kept: [Document] = []
        var keptByName: [String: [Document]] = [:]
        for document in ordered {
            let first = keptByName[document.name]?.first { other in
                other.source.act == document.source.act
                    && (document.source.opens || other.digest != nil && other.digest == document.digest
                        || effect(other) == effect(document))
            }
            if let first {
                add(document, repeating: first, to: &kept)
            } else {
                kept.append(document)
                keptByName[document.name, default: []].append(document)
            }
        }
        return kept.map { redirected($0) }
    }

    /// Returns a document as it counts, if `removed` would put it last and return the others unchanged. That is so for
    /// an amendment with a new name and the greatest stamp, to which no document refers. Returns nil for any other.
    mutating func append(_ document: Document) -> Document? {
        let source = document.source
        guard !source.opens, !hasCycle, !names.contains(document.name), !referred.contains(source.at),
            !document.refers(to: [source.at]), latest.map({ ($0.stamp, $0.at) < (source.stamp, source.at) }) ?? true
        else { return nil }
        remember(document)
        latest = source
        return dots.isEmpty && entries.isEmpty ? document : redirected(document)
    }

    private mutating func remember(_ document: Document) {
        names.insert(document.name)
        for write in document.writes {
            for dot in write.replaces { referred.insert(dot.at) }
        }
    }

    private mutating func add(_ copy: Document, repeating first: Document, to kept: inout [Document]) {
        var rest = copy
        rest.writes = []
        for write in copy.writes {
            // A whole card omits a value that an earlier document has written, if its node has that document.
            func holds(_ document: Document) -> Bool { document.writes.contains(where: write.hasEqualValue) }
            if let holder = holds(first) ? first : kept.last(where: holds) {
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
    private mutating func inCausalOrder(_ documents: [Document]) -> [Document] {
        var ordered = documents.filter(\.source.opens).sorted { $0.source.at < $1.source.at }
        var waiting = documents.filter { !$0.source.opens }
            .sorted { ($0.source.stamp, $0.source.at) > ($1.source.stamp, $1.source.at) }
        var addresses = Set(waiting.map(\.source.at))
        latest = waiting.first?.source
        while !waiting.isEmpty {
            let ready = waiting.lastIndex { document in
                !document.writes.contains { $0.replaces.contains { addresses.contains($0.at) } }
            }
            if ready == nil { hasCycle = true }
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
