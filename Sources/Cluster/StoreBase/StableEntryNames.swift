package import Records
import Roles
import Wire

/// Identifiers of a record's entries that survive a move to another log (design, "Merge").
///
/// A dot contains its entry's address. If that entry is moved, only the entries that move with it can be rewritten. An
/// amendment in a partner's log is unchanged, and another branch of the old log can have an entry at that address. A
/// correction therefore also identifies each replaced value by its entry's timestamp and document id. This identifier
/// is encoded as an address, which older versions treat as an entry that has not arrived.
package struct StableEntryNames: Sendable {
    private var names: [LogAddress: LogAddress] = [:]
    private var addresses: [LogAddress: [LogAddress]] = [:]

    /// Author in every name. No log has this number.
    fileprivate static let author = AuthorNumber(1 << 23 - 1)

    /// Makes the names of a record without entries.
    package init() {}

    package init(_ documents: [some OpenedDocument]) {
        guard documents.count > 1, let memory = documents[0].memory else {
            for document in documents { insert(document) }
            return
        }
        // Each name needs a hash of the document id.
        let known = memory.map(documents.map { NameInputs($0) }, in: NameInputs.Context()) {
            Self.name(of: documents[$0])
        }
        names.reserveCapacity(known.count)
        addresses.reserveCapacity(known.count)
        for place in documents.indices { insert(known[place], at: documents[place].at) }
    }

    /// Inputs of `name(of:)`.
    private struct NameInputs: Equatable, Sendable {
        struct Context: Equatable, Sendable {}

        let stamp: Stamp
        let sender: String
        let document: String

        init(_ one: some OpenedDocument) {
            (stamp, sender, document) = (one.stamp, one.entry.sender, one.entry.document)
        }
    }

    static func name(of document: some OpenedDocument) -> LogAddress {
        let bits = (document.stamp.bits &* 0x9E37_79B9_7F4A_7C15) ^ document.entry.identity.high
        return LogAddress(author: author, index: max(1, bits >> 24))
    }

    /// Returns true if no entry has the document's address or name.
    func isNew(_ document: some OpenedDocument) -> Bool {
        names[document.at] == nil && addresses[Self.name(of: document)] == nil
    }

    /// Returns the names that the writes refer to, and that no entry has.
    func unknownNames(in writes: [Write]) -> [LogAddress] {
        writes.flatMap(\.replaces).map(\.at).filter { $0.author == Self.author && addresses[$0] == nil }
    }

    package mutating func insert(_ document: some OpenedDocument) { insert(Self.name(of: document), at: document.at) }

    private mutating func insert(_ name: LogAddress, at address: LogAddress) {
        names[address] = name
        addresses[name, default: []].append(address)
    }

    /// Returns the writes with the names of the values that they replace, after the dots.
    package func added(to writes: [Write]) -> [Write] {
        writes.map { write in
            let named = write.replaces.compactMap { dot in names[dot.at].map { Dot(at: $0, place: dot.place) } }
            guard named.count == write.replaces.count, 2 * named.count <= Limits.replacedDots else { return write }
            var write = write
            write.replaces += Set(named).sorted()
            return write
        }
    }

    /// Returns the writes with the present dots of the values that they replace. Two nodes can both have moved an
    /// entry. A territory then has it twice, and the centre only at the address that arrived first.
    package func resolved(_ writes: [Write]) -> [Write] {
        writes.map { write in
            let lasting = write.replaces.filter { $0.at.author == Self.author }
            let dots = (lasting.isEmpty ? write.replaces : lasting).flatMap { dot -> [Dot] in
                guard let name = lasting.isEmpty ? names[dot.at] : dot.at else { return [dot] }
                return addresses[name, default: []].map { Dot(at: $0, place: dot.place) }
            }
            var write = write
            write.replaces = Set(dots).sorted()
            return write
        }
    }

    func resolved<Document: OpenedDocument>(_ document: Document) -> Document {
        guard !document.entry.act.opens else { return document }
        var document = document
        document.entry.writes = resolved(document.entry.writes)
        for place in document.opened.indices { document.opened[place].writes = resolved(document.opened[place].writes) }
        return document
    }
}

extension OpenedDocument {
    /// True if a write identifies the values that it replaces by their names.
    var hasNames: Bool {
        func hasName(_ writes: [Write]) -> Bool {
            writes.contains { $0.replaces.last?.at.author == StableEntryNames.author }
        }
        return hasName(entry.writes) || opened.contains { hasName($0.writes) }
    }
}

extension Array where Element: OpenedDocument {
    /// True if a document has names, or if two documents can be copies of one moved entry.
    var needResolving: Bool { contains(where: \.hasNames) || count > 2 && Set(map(\.stamp)).count < count }

    /// The documents of one record, with dots that name the present addresses of its entries. They must not be stored
    /// or resolved again with further documents, because the names of entries that have not arrived are left out.
    package var resolvingNames: [Element] {
        guard count > 1, let memory = first?.memory else {
            guard needResolving else { return self }
            let names = StableEntryNames(self)
            return map { names.resolved($0) }
        }
        let order = orderByStamp
        var documents = self
        for (place, resolved) in zip(order, memory.resolved(plain(in: order))) {
            documents[place].entry = resolved.entry
            documents[place].opened = resolved.opened
        }
        return documents
    }
}
