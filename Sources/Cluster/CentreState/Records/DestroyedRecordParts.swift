import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization

/// Destroyed parts of a record, and the facts that were derived from them.
///
/// The parts are inaccessible from the order's log index on, even while a node still has their keys. All voters
/// therefore derive the same rows, regardless of when each deletes the keys.
struct DestroyedRecordParts: Sendable {
    struct Part: Hashable, Sendable {
        var slot: UInt16
        var scope: PersonalAct.Scope
        /// True if a correction has replaced the data, and the person stays in the list.
        var isFormer = false
        /// Place of the person in a list of persons; nil for a person with a slot of their own, and for free text.
        var element: Element?
    }

    struct Element: Hashable, Sendable {
        var field: FieldNumber
        var place: UInt16
        /// Members that accounts need, such as the decision about the person. They name nobody.
        ///
        /// If the list has the person more than once, a first member with field 0 names the first of these parts.
        var statements: [Value.Member]
    }

    var parts: [Part] = []
    /// Facts that can no longer be computed, by column.
    var facts: [String: FactValue] = [:]

    /// Returns true if the block of a slot is destroyed in the entry at this address.
    func closes(_ slot: UInt16, in at: LogAddress, opens: Bool) -> Bool {
        parts.contains { $0.slot == slot && $0.scope.includes(at, opens: opens) }
    }
}

extension DestroyedRecordParts {
    /// Closes parts of a record. A person in a list also needs the place of the element, which is sealed with it.
    init(_ parts: [PersonalAct.Part], of documents: [CentreDocument], _ kind: CardKind) {
        func person(_ slot: UInt16, _ scope: PersonalAct.Scope) -> Write? {
            documents.filter { scope.includes($0.at, opens: $0.entry.act.opens) }
                .flatMap { $0.opened.first { $0.slot == slot }?.writes ?? [] }.first { kind.isListOfPersons($0.field) }
        }
        for part in parts {
            var own = Part(
                slot: part.slot, scope: part.scope, isFormer: part.former != nil,
                element: person(part.slot, part.scope).map { Element($0, of: kind) })
            // Accounts rest on the statements of the correction.
            if own.isFormer { own.element?.statements = [] }
            self.parts.append(own)
        }
        self.parts += rewritten(in: documents, kind)
        // Equal elements count once. With two placeholders, the second one would take the slot of the next person.
        let persons = self.parts.map { person($0.slot, $0.scope)?.value }
        for places in Dictionary(grouping: persons.indices, by: { persons[$0] }).values where places.count > 1 {
            let first = self.parts[places[0]]
            let name = Value.Member(field: 0, value: .text("\(first.slot).\(first.scope.packed)"))
            for place in places { self.parts[place].element?.statements.insert(name, at: 0) }
        }
    }

    /// Returns the persons of lists that corrections have written in place of closed ones.
    ///
    /// - Parameter documents: all documents of the record.
    func rewritten(in documents: [CentreDocument], _ kind: CardKind) -> [Part] {
        let elements = parts.filter { $0.element != nil && !$0.isFormer }
        guard !elements.isEmpty else { return [] }
        let opening = Set(documents.lazy.filter { $0.entry.act.opens }.map(\.at))
        let found = RewrittenPersons(in: documents.listedPersons(kind)) { dot in
            elements.contains {
                $0.element?.place == dot.place && $0.scope.includes(dot.at, opens: opening.contains(dot.at))
            }
        }
        return found.blocks.filter { !closes($0.slot, in: $0.at, opens: false) }.map {
            Part(slot: $0.slot, scope: .entry($0.at), element: Element($0.person, of: kind))
        }
    }
}

extension DestroyedRecordParts.Element {
    fileprivate init(_ person: Write, of kind: CardKind) {
        self.init(field: person.field, place: person.place, statements: kind.statements(of: person))
    }
}

extension CentreReading.Record {
    /// Closes blocked parts, as if they were destroyed. Only answers do this: figures and accounts use all data.
    mutating func hide(_ parts: [PersonalAct.Part], _ kind: CardKind) {
        guard let first = documents.first else { return }
        let own = parts.filter { $0.record == first.entry.record }
        guard !own.isEmpty else { return }
        var whole = closure ?? DestroyedRecordParts()
        whole.parts += DestroyedRecordParts(own, of: documents, kind).parts
        documents = documents.map { $0.closed(by: whole) }
    }
}

extension CardKind {
    /// Returns the members of a person in a list that state what clear fields state about the whole card.
    fileprivate func statements(of person: Write) -> [Value.Member] {
        guard case .group(let members)? = person.value, let list = field(person.field) else { return [] }
        let kept = statements(about: list).map(\.member)
        return members.filter { member in
            if case .text = member.value { kept.contains(member.field) } else { false }
        }
    }
}

extension DestroyedRecordParts.Part {
    /// Value that stands for a destroyed person in a list, so that the others keep their places. No catalogue has a
    /// field 0. Two persons have different values, because equal elements of a set count once.
    var placeholder: Value {
        let statements = element?.statements ?? []
        if statements.first?.field == 0 { return .group(statements) }
        return .group([Int64(slot), scope.packed].map { Value.Member(field: 0, value: .integer($0)) } + statements)
    }

    /// The scope in the table `closed`, negative for former data. The same block can also belong to a part that closes
    /// the person.
    var storedScope: Int64 { isFormer ? -scope.packed : scope.packed }

    /// Beginning of the names under which the table `kept_fact` has the statements about the person.
    private var prefix: String { "\(slot).\(scope.packed)." }

    /// Stores the statements about the person, which are sealed in the card.
    func storeStatements(record anchor: Int64, _ connection: Connection) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO kept_fact(record, name, text) VALUES(?, ?, ?)")
        for statement in element?.statements ?? [] {
            guard case .text(let text) = statement.value else { continue }
            try insert.run(anchor, prefix + String(statement.field), text)
        }
    }

    /// Takes the statements about the person from the kept facts of the record.
    fileprivate mutating func readStatements(_ facts: [String: FactValue]) {
        for (name, value) in facts.sorted(by: { $0.key < $1.key }) where name.hasPrefix(prefix) {
            guard case .text(let text) = value, let field = FieldNumber(name.dropFirst(prefix.count)) else { continue }
            element?.statements.append(Value.Member(field: field, value: .text(text)))
        }
    }
}

extension OpenedBlock {
    /// True if the block only stands for a destroyed person of a list.
    package var isOfDestroyedPerson: Bool {
        writes.contains { if case .group(let members)? = $0.value { members.first?.field == 0 } else { false } }
    }
}

extension CentreDocument {
    /// Returns the document without the content of destroyed parts.
    func closed(by closure: DestroyedRecordParts?) -> CentreDocument {
        guard let closure else { return self }
        let opens = entry.act.opens
        var document = self
        document.closure = closure
        document.opened.removeAll { closure.closes($0.slot, in: at, opens: opens) }
        for part in closure.parts where part.scope.includes(at, opens: opens) {
            guard let element = part.element, entry.blocks.contains(where: { $0.slot == part.slot }),
                !document.opened.contains(where: { $0.slot == part.slot })
            else { continue }
            let write = Write(field: element.field, place: element.place, value: part.placeholder)
            document.opened.append(OpenedBlock(slot: part.slot, writes: [write], content: nil))
        }
        document.opened.sort { $0.slot < $1.slot }
        return document
    }
}

extension DescribedRecord {
    /// Adds the destroyed persons as parties without a name. They keep their slots, and with them their accounts.
    mutating func addClosedParties(_ closure: DestroyedRecordParts) {
        for part in closure.parts where part.slot > 0 {
            guard let element = part.element else {
                if !part.isFormer, part.scope.hidesPerson(in: part.slot, of: kind) { addClosedParty(part.slot) }
                continue
            }
            guard case .eachPerson(let first)? = kind.field(element.field)?.placement else { continue }
            for (position, value) in values[element.field].enumerated() where value.value == part.placeholder {
                addClosedParty(UInt16(clamping: Int(first) + position))
            }
        }
        parties.sort { $0.slot < $1.slot }
    }

    private mutating func addClosedParty(_ slot: UInt16) {
        guard closedSlots.insert(slot).inserted else { return }
        parties.removeAll { $0.slot == slot }
        parties.append(DescribedParty(slot: slot))
    }

    /// Restores the facts that followed from destroyed data.
    mutating func keepFacts(_ closure: DestroyedRecordParts) {
        guard !closure.facts.isEmpty else { return }
        for (place, column) in kind.factColumns.enumerated() {
            if let kept = closure.facts[column.name] { facts[place] = kept }
        }
    }
}

extension CentreReading {
    /// Returns the destroyed parts of a record; nil if there are none.
    func closure(of anchor: Int64) throws -> DestroyedRecordParts? {
        guard store.hasClosures.withLock({ $0 }) else { return nil }
        let select = try connection.statement(
            "SELECT slot, scope, field, place FROM closed WHERE record = ? ORDER BY slot, scope")
        select.bind(anchor)
        var closure = DestroyedRecordParts()
        while try select.next() {
            let element = select.optionalInteger(2).map {
                DestroyedRecordParts.Element(field: FieldNumber($0), place: UInt16(select.integer(3)), statements: [])
            }
            let scope = select.integer(1)
            closure.parts.append(
                DestroyedRecordParts.Part(
                    slot: UInt16(select.integer(0)), scope: .init(packed: abs(scope)), isFormer: scope < 0,
                    element: element))
        }
        guard !closure.parts.isEmpty else { return nil }
        let kept = try connection.statement("SELECT name, number, text FROM kept_fact WHERE record = ?")
        kept.bind(anchor)
        while try kept.next() {
            closure.facts[kept.text(0)] =
                kept.optionalInteger(1).map { .integer($0) } ?? (kept.isNull(2) ? .absent : .text(kept.text(2)))
        }
        for place in closure.parts.indices { closure.parts[place].readStatements(closure.facts) }
        return closure
    }
}
