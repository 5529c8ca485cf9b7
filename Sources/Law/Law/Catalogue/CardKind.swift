/// A kind of card (`CR-1`) with its fields, rules, fact columns and lookup tables.
package final class CardKind: Sendable {
    package let code: String
    package let labels: Labels
    /// Envelope fields first, then own fields; each group ascending.
    package let fields: [Field]
    /// The term for submitting the card, counted from the reported act (V006).
    package let term: CardTerm
    /// Fields with the day of that act. The first one that a card states counts, or else the day of the document.
    package let termStarts: [FieldNumber]
    /// True if only a sender with a certificate and a duty to send this card may submit it (V811).
    package let isOwed: Bool
    /// True if the card only mentions its persons, as a query does. It then asserts nothing about who they are.
    package let onlyMentions: Bool
    /// Fields with the first and last day of the month, quarter, half-year or year that the card is about (V808).
    let periodFields: (first: FieldNumber, last: FieldNumber)?
    /// The LZ4 dictionary that compresses the blocks of these cards.
    package let dictionary: [UInt8]
    /// Rules of document scope for this kind, with conditions bound to its fields.
    package let rules: [BoundRule]
    /// A valid document of this kind: one line of JSON.
    package let example: String
    package let factColumns: [FactColumn]
    /// Fact column that keeps each article with its part, as `CC-188/3` or `CC-190/`. Nil if the kind cites no parts.
    package let articleParts: FactColumn?
    /// Fields computed from other fields, in ascending order of numbers.
    let computedFields: [Field]
    /// Fields that the program fills in where a card leaves them out, with their formulas.
    let filledFields: [(field: Field, fact: CitedFact)]
    /// The set with the articles; nil if the card cites none.
    let citationPath: CitationPath?
    /// Fields with the day since which a condition holds (`Computation.since`).
    package let historyFields: [Field]
    /// Fields that show a value of the proceeding's last step (`Computation.step`).
    package let stepFields: [Field]
    /// The rule to report for a value outside its field's limits; D003 if the field is not listed.
    let limitRules: [FieldNumber: String]
    let names: ByteTable
    let fieldsByNumber: [Int16]
    private let placementsByNumber: [Placement]
    private let fieldsByRole: [FieldRole: Int]
    /// Fields that describe persons and entities.
    let partyFields: [PartyField]
    /// Texts by which records are found, besides those of persons and entities: key fields, and number plates.
    let searchFields: [(path: FieldPath, domain: String, isPlate: Bool)]
    /// Key fields with a text, which is the number of a case, an act or a registration.
    let keyTexts: [FieldNumber]
    /// Fields with numbers of cases, acts and registrations, outside the blocks of persons. Entries have these values
    /// sealed, too, because courts publish their acts under such numbers.
    package let writtenNumbers: Set<FieldNumber>
    /// Unsealed fields that describe the card's first person, although they are outside the person's block.
    let factsOfPerson: [PartyField]
    let eventDayNumber: FieldNumber?
    let documentDayNumber: FieldNumber?

    package init(
        code: String, labels: Labels, fields: [Field], term: CardTerm, dictionary: [UInt8],
        rules: [BoundRule], example: String, limitRules: [FieldNumber: String] = [:], isOwed: Bool = false,
        periodFields: (first: FieldNumber, last: FieldNumber)? = nil, termStarts: [FieldNumber] = [],
        onlyMentions: Bool = false
    ) {
        self.onlyMentions = onlyMentions
        self.termStarts = termStarts
        self.periodFields = periodFields
        self.isOwed = isOwed
        self.limitRules = limitRules
        historyFields = fields.filter { if case .since? = $0.computed { true } else { false } }
        stepFields = fields.filter { if case .step? = $0.computed { true } else { false } }
        computedFields = fields.filter { $0.computed?.inputs.isEmpty == false }
        citationPath = CitationPath(among: fields)
        filledFields = fields.compactMap { field in field.filling.map { (field, $0) } }
        self.code = code
        self.labels = labels
        self.fields = fields
        self.term = term
        self.dictionary = dictionary
        self.rules = rules
        self.example = example
        articleParts = FactColumn.articleParts(among: fields)
        factColumns = FactColumn.columns(of: fields) + [articleParts].compactMap(\.self)
        names = ByteTable(keys: fields.map(\.path))
        let greatest = fields.reduce(0) { max($0, Int($1.number)) }
        var byNumber = [Int16](repeating: -1, count: greatest + 1)
        var placements = [Placement](repeating: .clear, count: greatest + 1)
        for (position, field) in fields.enumerated() {
            byNumber[Int(field.number)] = Int16(position)
            placements[Int(field.number)] = field.placement
        }
        fieldsByNumber = byNumber
        placementsByNumber = placements
        fieldsByRole = Dictionary(
            fields.enumerated().compactMap { position, field in field.role.map { ($0, position) } },
            uniquingKeysWith: { first, _ in first })
        partyFields = fields.filter { field in
            switch field.placement {
            case .clear, .text: false
            case .person:
                field.role != nil || PersonDetail(path: field.path) != nil
                    || field.members.contains { $0.role == .documentNumber }
            case .eachPerson: true
            }
        }.map(PartyField.init)
        var searched: [(path: FieldPath, domain: String, isPlate: Bool)] = []
        for field in fields {
            if field.isKey { searched.append((FieldPath(field: field.number), code + "." + field.path, false)) }
            for member in field.members where member.role == .plate {
                searched.append((FieldPath(field: field.number, member: member.number), "plate", true))
            }
        }
        searchFields = searched
        keyTexts = fields.filter { if case .text = $0.type { $0.isKey } else { false } }.map(\.number)
        writtenNumbers = Set(
            fields.filter { $0.placement == .clear && !$0.isOfAct && $0.hasWrittenNumber }.map(\.number))
        factsOfPerson = fields.filter { field in
            field.placement == .clear && (field.role.map { [.sex, .citizenship, .deathDay].contains($0) } ?? false)
        }.map(PartyField.init)
        eventDayNumber = fields.first { $0.role == .eventDay }?.number
        documentDayNumber = fields.first { $0.role == .documentDay }?.number
    }

    /// Returns the field with this number. Members of sets are in the `members` of their set.
    package func field(_ number: FieldNumber) -> Field? {
        guard Int(number) < fieldsByNumber.count, fieldsByNumber[Int(number)] >= 0 else { return nil }
        return fields[Int(fieldsByNumber[Int(number)])]
    }

    /// True if the field accumulates values (`Field.accumulates`). Merging a card asks this for each of its fields, and
    /// `field` would copy their descriptions.
    package func accumulates(_ number: FieldNumber) -> Bool {
        guard Int(number) < fieldsByNumber.count, fieldsByNumber[Int(number)] >= 0 else { return false }
        return fields[Int(fieldsByNumber[Int(number)])].accumulates
    }

    /// Returns the part of an entry that stores the field's value. An unknown field is unsealed.
    package func placement(of number: FieldNumber) -> Placement {
        Int(number) < placementsByNumber.count ? placementsByNumber[Int(number)] : .clear
    }

    /// True if an entry can have the field's value in a sealed block.
    package func isSealed(_ number: FieldNumber) -> Bool {
        field(number)?.placement != .clear || writtenNumbers.contains(number)
    }

    package func field(path: String) -> Field? {
        names.position(of: path).map { fields[$0] }
    }

    /// Returns the member of a set with this path, such as `articles.part`.
    package func member(path: String) -> (set: Field, member: Field)? {
        for set in fields {
            if let member = set.members.first(where: { set.path + "." + $0.path == path }) { return (set, member) }
        }
        return nil
    }

    /// Returns the name of a field, or of a member with that of its set in front.
    package func fieldLabels(at path: String) -> Labels? {
        field(path: path)?.labels ?? member(path: path).map { $0.member.labels.prefixed(by: $0.set.labels) }
    }

    /// Returns the first field with this role.
    package func field(role: FieldRole) -> Field? {
        fieldsByRole[role].map { fields[$0] }
    }

    /// True if a new document without the field is always refused: the field is required, or a rule forbids its absence
    /// without a further condition.
    package func demands(_ field: Field) -> Bool {
        if field.requirement == .required { return true }
        let missing = Condition.not(.present(FieldPath(field: field.number)))
        return rules.contains {
            $0.severity == .error && $0.condition == missing && $0.from == nil && $0.to == nil
        }
    }
}

/// A column in the centre's fact table of one kind. It holds a fact field, or a fact member of a set of groups.
package struct FactColumn: Hashable, Sendable {
    package enum Storage: Hashable, Sendable {
        case text
        case integer
        /// The decimal number as an integer, multiplied by 10^`scale`.
        case decimal(scale: UInt8)
        /// Days since 1970-01-01.
        case day
        /// Sorted distinct values between commas: `,CC-188,CC-190,`.
        case textSet
    }

    /// The path with dots and dashes replaced by underscores, as a name for SQL.
    package var name: String
    package var path: FieldPath
    package var storage: Storage
    /// Name of the column with the region, if this column reads stored moments as that region's days. Empty if
    /// the kind has no such column.
    package var clockRegion: String?
    /// Non-nil for a column that is derived when counting. No table has it, so its name must not reach SQL.
    package var offence: OffenceColumn?

    package init(name: String, path: FieldPath, storage: Storage) {
        self.name = name
        self.path = path
        self.storage = storage
    }
}
