import Basics
import Records
import Vault

// Fields of entries (`Schema/entry.proto`). Those of decisions are in `DecisionFields.swift`.

extension DocumentAct: NumberValue {}
extension ReseatCause: NumberValue {}
extension TerritoryAct.Verb: NumberValue {}

extension Entry: WireMessage {
    static var hasOneForm: Bool { true }
    static var blank: Entry {
        Entry(stamp: Stamp(bits: 0), seen: 0, body: .control(.started(nonceSalt: 0, software: "")))
    }

    /// Also an account entry is such a body.
    func refusal(of field: Int) -> WireError? { .unknownBody }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.fixed(1, &stamp.bits, "stamp")
        try coder.value(2, &seen, "position")
        try coder.choice(&body)
        guard coder.has(0) else { throw .unknownBody }
        try coder.value(6, &origin, "origin")
        try coder.list(7, &formerPlaces, "former places", most: Limits.formerPlaces)
        try coder.check(formerPlaces.isEmpty || origin != nil, .missing("origin"))
    }
}

extension Entry.Body: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .document(let document): writer.present(3, document)
        case .access(let access): writer.present(4, access)
        case .control(let control): writer.nested(5) { control.put(into: &$0) }
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch (tag.field, tag.form) {
        case (3, ProtoWriter.lengthForm): self = .document(try reader.value("document"))
        case (4, ProtoWriter.lengthForm): self = .access(try reader.value("access"))
        case (5, ProtoWriter.lengthForm):
            // Some control entries are read without `message`, which would note this.
            reader.isSurelyCanonical = false
            self = .control(
                try reader.nested { (reader: inout ProtoReader) throws(WireError) in
                    guard let tag = try reader.next() else { throw .unknownBody }
                    guard let control = try ControlEntry(tag, reading: &reader), reader.isAtEnd else {
                        throw .unknownField(tag.field, of: "Control")
                    }
                    return control
                })
        default: return nil
        }
    }
}

extension Origin: StrictMessage {
    static var blank: Origin { Origin(at: LogAddress(packed: 0), digest: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &at.author.number, "author")
        try coder.value(2, &at.index, "index")
        try coder.value(3, &digest, "digest")
        let isValid = at.author.number > 0 && at.author.number < 1 << 23 && at.index > 0 && at.index < 1 << 40
        try coder.check(isValid && digest.count == 32, .outOfRange("origin"))
    }
}

extension FormerPlace: StrictMessage {
    static var blank: FormerPlace {
        FormerPlace(at: LogAddress(packed: 0), seat: 0, provisional: Serial(year: 0, serial: 0))
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.address(1, &at)
        try coder.value(3, &seat, "seat")
        try coder.serial(4, &provisional)
        var number = confirmed ?? Serial(year: 0, serial: 0)
        try coder.serial(6, &number)
        confirmed = number.serial == 0 ? nil : number
    }
}

extension DocumentEntry: StrictMessage {
    static var hasOneForm: Bool { true }
    static var blank: DocumentEntry {
        DocumentEntry(
            act: .register, record: RecordID(high: 0, low: 0), kind: "", edition: Day(0),
            number: Serial(year: 0, serial: 0), sender: "", document: "", writes: [], blocks: [])
    }

    func refusal(of field: Int) -> WireError? { .unknownField(field, of: "Document") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &act, "act")
        try coder.required(2, &record, "record")
        try coder.value(3, &kind, "kind")
        try coder.value(4, &edition, "edition")
        try coder.serial(5, &number)
        try coder.value(7, &sender, "sender")
        try coder.value(8, &document, "document")
        try coder.code(9, writes: &writes, "entry")
        try coder.list(10, &blocks, "blocks", most: coder.limits.blocks)
    }
}

extension SealedBlock: StrictMessage {
    static var hasOneForm: Bool { true }
    static var blank: SealedBlock { SealedBlock(leaf: 0, slot: 0, rawLength: 0, sealed: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &leaf, "leaf")
        try coder.check(leaf < 1 << 40, .outOfRange("leaf"))
        try coder.value(2, &slot, "slot")
        try coder.value(3, &rawLength, "raw length")
        // Code that expands the block trusts this length, so the length is limited here.
        let limits = coder.limits
        try coder.check(rawLength <= limits.blockBytes, .tooLarge("block", limit: limits.blockBytes))
        try coder.value(4, &sealed, "block", limit: limits.entryBytes)
    }
}

extension AccessEntry: StrictMessage {
    static var blank: AccessEntry { AccessEntry(officer: "", action: "", subjects: [], position: 0, block: nil) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &officer, "officer")
        try coder.value(2, &action, "action")
        var list = SubjectList(numbers: subjects)
        try coder.value(3, &list, "subjects")
        subjects = list.numbers
        try coder.value(4, &position, "position")
        try coder.value(5, &block, "block")
        try coder.value(6, &terms, "terms")
    }
}

/// Numbers of subjects in one field, eight bytes each.
private struct SubjectList: FieldValue {
    var numbers: [UInt64]

    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { numbers.isEmpty }

    func put(into writer: inout ProtoWriter) {
        writer.varint(UInt64(numbers.count) * 8)
        for number in numbers { writer.fixed64(number) }
    }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> SubjectList {
        SubjectList(
            numbers: try reader.all(name, most: Limits.subjects) { (reader: inout ProtoReader) throws(WireError) in
                try reader.fixed64()
            })
    }
}

extension ControlEntry: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .started: writer.message(1, self)
        case .tokenIssued: writer.message(2, self)
        case .seated: writer.message(3, self)
        case .decision(let decision): writer.present(4, decision)
        case .member: writer.message(15, self)
        case .recovered(let recovery): writer.present(16, recovery)
        case .bundleEpoch(let epoch): writer.present(18, epoch)
        case .territory(let act): writer.present(19, act)
        case .transferred(let transfer): writer.present(20, transfer)
        case .reseated: writer.message(21, self)
        case .levelRaised(let raise): writer.present(22, raise)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        guard tag.form == ProtoWriter.lengthForm else { return nil }
        let none = AuthorNumber(0)
        switch tag.field {
        case 1: self = try reader.fill(.started(nonceSalt: 0, software: ""))
        case 2: self = try reader.fill(.tokenIssued(hash: [], role: "", territory: "", expires: 0, officer: ""))
        case 3:
            self = try reader.fill(.seated(tokenHash: [], name: "", role: "", territory: "", author: none, seat: 0))
        case 4: self = .decision(try reader.value("decision"))
        case 15: self = try reader.fill(.member(action: "", number: 0, name: "", address: "", officer: ""))
        case 16: self = .recovered(try reader.value("recovery"))
        case 18: self = .bundleEpoch(try reader.value("epoch"))
        case 19: self = .territory(try reader.value("territory"))
        case 20: self = .transferred(try reader.value("transfer"))
        case 21:
            self = try reader.fill(
                .reseated(
                    secretHash: [], name: "", territory: "", former: none, cause: .rebuilt, author: none, seat: 0))
        case 22: self = .levelRaised(try reader.value("level"))
        default: return nil
        }
    }
}

/// Fields of the cases with several values.
extension ControlEntry: FieldList {
    func refusal(of field: Int) -> WireError? { .unknownField(field, of: "Control") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        switch self {
        case .started(var salt, var software):
            try coder.fixed(1, &salt, "salt")
            try coder.value(2, &software, "software")
            self = .started(nonceSalt: salt, software: software)
        case .tokenIssued(var hash, var role, var territory, var expires, var officer):
            try coder.value(1, &hash, "hash")
            try coder.value(2, &role, "role")
            try coder.value(3, &territory, "territory")
            try coder.value(4, &expires, "expires")
            try coder.value(5, &officer, "officer")
            self = .tokenIssued(hash: hash, role: role, territory: territory, expires: expires, officer: officer)
        case .seated(var hash, var name, var role, var territory, var author, var seat):
            try coder.value(1, &hash, "hash")
            try coder.value(2, &name, "name")
            try coder.value(3, &role, "role")
            try coder.value(4, &territory, "territory")
            try coder.givenAuthor(5, &author)
            try coder.value(6, &seat, "seat")
            self = .seated(tokenHash: hash, name: name, role: role, territory: territory, author: author, seat: seat)
        case .member(var action, var number, var name, var address, var officer):
            try coder.value(1, &action, "action")
            try coder.value(2, &number, "number")
            try coder.value(3, &name, "name")
            try coder.value(4, &address, "address")
            try coder.value(5, &officer, "officer")
            self = .member(action: action, number: number, name: name, address: address, officer: officer)
        case .reseated(var hash, var name, var territory, var former, var cause, var author, var seat):
            try coder.value(1, &hash, "hash")
            try coder.value(2, &name, "name")
            try coder.value(3, &territory, "territory")
            try coder.givenAuthor(4, &former)
            try coder.required(5, &cause, "cause")
            try coder.givenAuthor(6, &author)
            try coder.value(7, &seat, "seat")
            self = .reseated(
                secretHash: hash, name: name, territory: territory, former: former, cause: cause, author: author,
                seat: seat)
        case .decision, .recovered, .bundleEpoch, .territory, .transferred, .levelRaised: return
        }
    }
}

extension FieldCoder {
    /// Passes an author that is 0 in a proposal. The centre assigns it when it applies the entry.
    fileprivate mutating func givenAuthor(_ field: Int, _ author: inout AuthorNumber) throws(WireError) {
        try value(field, &author.number, "author")
        try check(author.number < 1 << 23, .outOfRange("author"))
    }
}

extension Recovery: StrictMessage {
    static var blank: Recovery { Recovery(generation: 0, number: 0, name: "", address: "", kept: 0, officer: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &generation, "generation")
        try coder.author(2, &number)
        try coder.value(3, &name, "name")
        try coder.value(4, &address, "address")
        try coder.value(5, &kept, "kept")
        try coder.value(6, &officer, "officer")
    }
}

extension BundleEpoch: StrictMessage {
    static var blank: BundleEpoch { BundleEpoch(number: 0, key: [], openFrom: 0, officer: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "number")
        try coder.value(2, &key, "key")
        try coder.value(3, &openFrom, "open from")
        try coder.value(4, &officer, "officer")
        try coder.check(
            key.count == Envelope.keyLength && number > 0 && openFrom <= number, .outOfRange("epoch"))
    }
}

extension TerritoryAct: StrictMessage {
    static var blank: TerritoryAct { TerritoryAct(verb: .added, territory: "", act: .blank) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &verb, "verb")
        try coder.value(2, &territory, "territory")
        try coder.value(3, &successor, "successor")
        try coder.value(4, &name, "name")
        try coder.value(5, &act, "act")
        try coder.value(6, &rate, "rate")
        try coder.value(7, &from, "from")
        try coder.value(8, &to, "to")
    }
}

extension RecordTransfer: StrictMessage {
    static var blank: RecordTransfer { RecordTransfer(record: RecordID(high: 0, low: 0), to: "", act: .blank) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &record, "record")
        try coder.value(2, &to, "to")
        try coder.list(3, &releases, "dots", most: Limits.replacedDots)
        try coder.value(4, &act, "act")
    }
}

extension LevelRaise: StrictMessage {
    static var blank: LevelRaise { LevelRaise(level: 0, software: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &level, "level")
        try coder.value(2, &software, "software")
        try coder.value(3, &upgradedAfter, "index")
        try coder.check(level > Level.first.number, .outOfRange("level"))
    }
}
