import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage

/// Free texts of records with data of a person, and the names and numbers in them.
struct PersonalTexts {
    private let store: CentreStore
    private let queries: RecordQueries
    /// Identities of the one person whom a request is about: names in one record can be in the texts of others. Nil if
    /// the request is about all persons of its records.
    private(set) var person: [PartyIdentity]?

    /// Largest number of records whose texts one answer has, and largest size of these texts.
    static let recordsMost = 200
    static let bytesMost = 1 << 20

    /// - Parameter person: nil if the request is about all persons of its records.
    init(_ store: CentreStore, _ queries: RecordQueries, about person: NamedPerson?) throws(NodeError) {
        (self.store, self.queries) = (store, queries)
        guard let person else { return }
        self.person = try sources(person.lines.suffix(Self.recordsMost)).flatMap(\.person) + person.numbers
    }

    /// Record with the persons that it describes.
    struct Source {
        let line: CentrePersonalData.Line
        let record: ReadRecord
        /// Identities of the person in this record, also those before corrections.
        let person: [PartyIdentity]
        let others: [PartyIdentity]

        /// Returns true for a value in the person's own data.
        func isOfPerson(_ value: Value, of field: Field) -> Bool {
            switch field.placement {
            case .clear, .text: return false
            case .person(let slot): return person.contains { $0.slot == slot }
            case .eachPerson:
                // A correction can change the places in a list.
                let alone = record.kind.parties(in: Values([FieldValue(field: field.number, value: value)]))
                return alone.contains { one in
                    person.contains { $0.name == one.name && $0.iin == one.iin && $0.birthDay == one.birthDay }
                }
            }
        }
    }

    /// Reads records, blocked data included. Records that no edition knows are left out.
    func sources(_ lines: some Sequence<CentrePersonalData.Line>) throws(NodeError) -> [Source] {
        var sources: [Source] = []
        for line in lines {
            let (stored, slots) = try NodeError.translating { () throws(StorageError) in
                (try store.records.record(at: line.anchor), try store.subjects.slots(in: line.anchor))
            }
            guard let record = stored.flatMap(queries.readWhole) else { continue }
            let own = slots.filter { line.subjects.contains($0.value) }
            let parties = record.allParties
            sources.append(
                Source(
                    line: line, record: record, person: parties.filter { own[$0.slot] != nil },
                    others: parties.filter { own[$0.slot] == nil }))
        }
        return sources
    }

    func marks(of source: Source) -> PersonMarks {
        PersonMarks(person: person ?? source.person, others: source.others)
    }

    /// Returns the texts of records that name somebody, by the record's anchor, and true if there was no room for all.
    func texts(
        of lines: [CentrePersonalData.Line]
    ) throws(NodeError) -> (byRecord: [Int64: [PersonalTextAnswer]], isCut: Bool) {
        var found: [Int64: [PersonalTextAnswer]] = [:]
        var bytes = 0
        for source in try sources(lines.prefix(Self.recordsMost)) {
            let own = texts(of: source)
            bytes += own.reduce(0) { $0 + $1.cleaned.utf8.count }
            guard bytes <= Self.bytesMost else { return (found, true) }
            found[source.line.anchor] = own
        }
        return (found, lines.count > Self.recordsMost)
    }

    /// Returns the texts of a record that name somebody, also those in the data of others.
    func texts(of source: Source) -> [PersonalTextAnswer] {
        let marks = marks(of: source)
        return values(of: source).flatMap { field, value -> [PersonalTextAnswer] in
            Self.texts(in: value, of: field).compactMap { path, text in
                guard let pieces = marks.pieces(naming: text, in: field) else { return nil }
                return PersonalTextAnswer(
                    field: path, pieces: pieces.map { .init(text: $0.text, owner: $0.owner?.rawValue) },
                    cleaned: PersonMarks.cleaned(pieces), isOfOthers: field.placement != .text)
            }
        }
    }

    /// Returns the sealed values of a record, without the person's own data.
    private func values(of source: Source) -> [(Field, Value)] {
        let record = source.record
        var values = record.merged.fields.flatMap { state in
            (state.isSet ? state.distinctValues : state.versions.map(\.value)).map { (state.field, $0) }
        }
        // The name can be in a text from before a correction, which the history still shows. An act about the person
        // closes all texts of the person's records, but not the data of others there.
        let written = record.documents.flatMap { $0.sealedWrites(of: record.kind) }
        values += written.compactMap { one -> (FieldNumber, Value)? in
            guard let value = one.value, let field = record.kind.field(one.field),
                source.line.isTextOnly && field.placement == .text || PartRewriting.slot(of: field) ?? 0 > 0,
                !values.contains(where: { $0 == (one.field, value) })
            else { return nil }
            return (one.field, value)
        }
        return Self.sealed(values, of: record.kind).filter { !source.isOfPerson($1, of: $0) }
    }

    /// Returns the correction that takes the person out of a record's texts. Data of others are written anew if a text
    /// in them names the person.
    func rewriting(of source: Source, in record: ReadRecord) -> PartRewriting {
        let marks = marks(of: source)
        let named = values(of: source).filter { field, value in
            Self.texts(in: value, of: field).contains { marks.pieces(naming: $0.text, in: field) != nil }
        }
        let slots = Set(named.compactMap { PartRewriting.slot(of: $0.0) })
        return PartRewriting(record: record, slots: slots.union([0])) { value, field in
            source.isOfPerson(value, of: field) ? value : Self.cleaned(value, in: field, of: field, marks)
        }
    }

    // MARK: Free texts

    /// Returns the free texts among written values.
    static func texts(in values: [(FieldNumber, Value)], of kind: CardKind) -> [String] {
        sealed(values, of: kind).flatMap { field, value in texts(in: value, of: field).map { $0.text } }
    }

    /// Returns the sealed values with their fields.
    private static func sealed(_ values: [(FieldNumber, Value)], of kind: CardKind) -> [(Field, Value)] {
        values.compactMap { number, value in
            kind.field(number).flatMap { $0.placement == .clear ? nil : ($0, value) }
        }
    }

    private static func texts(in value: Value, of field: Field) -> [(path: String, text: String)] {
        switch value {
        case .text(let text): return isFree(field) ? [(field.path, text)] : []
        case .group(let members):
            return members.flatMap { member in
                field.members.first { $0.number == member.field }.map { inner in
                    texts(in: member.value, of: inner).map { (field.path + "." + $0.path, $0.text) }
                } ?? []
            }
        default: return []
        }
    }

    /// Fields with a role have one name or number, by which their owner is known.
    private static func isFree(_ field: Field) -> Bool {
        if case .text = field.type { field.role == nil } else { false }
    }

    /// Returns a value without the names and numbers of the person.
    ///
    /// - Parameters:
    ///   - whole: field of the card that has the value.
    ///   - field: the same, or a member of its elements.
    private static func cleaned(_ value: Value, in whole: Field, of field: Field, _ marks: PersonMarks) -> Value {
        switch value {
        case .text(let text):
            guard isFree(field), let pieces = marks.pieces(naming: text, in: whole) else { return value }
            return .text(PersonMarks.cleaned(pieces))
        case .group(let members):
            return .group(
                members.map { member in
                    guard let inner = field.members.first(where: { $0.number == member.field }) else { return member }
                    return Value.Member(field: member.field, value: cleaned(member.value, in: whole, of: inner, marks))
                })
        default: return value
        }
    }
}

extension PersonMarks {
    /// Returns the pieces of a text that names somebody; nil for other texts. In the data of others, it must identify
    /// the person: a first name alone can be their own.
    fileprivate func pieces(naming text: String, in field: Field) -> [Piece]? {
        guard field.placement == .text || isPersonIdentified(in: text) else { return nil }
        let pieces = pieces(of: text)
        return pieces.contains { $0.owner != nil } ? pieces : nil
    }
}

extension ReadRecord {
    /// Persons and organisations that the record describes, with the names that later corrections replaced. In a list
    /// of persons, each document counts its elements anew, so only the present names are known there.
    var allParties: [PartyIdentity] {
        var parties = kind.parties(in: values)
        for document in documents {
            for party in kind.parties(in: document.openedWrites.values)
            where !parties.contains(party) && kind.fields.contains(where: { $0.placement == .person(slot: party.slot) })
            {
                parties.append(party)
            }
        }
        return parties
    }
}
