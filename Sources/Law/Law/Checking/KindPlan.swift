/// The tables of one card kind that make checking fast: flat values without references, found by the bytes of their
/// paths.
final class KindPlan: Sendable {
    /// A field or a member of a set's elements.
    struct Entry: Sendable {
        enum Form: Sendable {
            case text(limit: Int32, Damage.Manner)
            case identifier
            /// A document id, or a number of a record.
            case identifierOrNumber
            case code(list: Int32, isRegion: Bool)
            case integer(least: Int64, most: Int64)
            case decimal(scale: UInt8, isAngle: Bool)
            case day, time, flag, iin, bin, settlement, reference
            /// An object with members. The number is a position in `memberTables`.
            case group(Int32)
        }

        var number: FieldNumber
        var form: Form
        var isSet: Bool
        var unknownAllowed: Bool
        var isOfAct: Bool
        /// True if senders may write the field.
        var isWritable: Bool
        var isRequired: Bool
    }

    struct Members: Sendable {
        var names: ByteTable
        var entries: [Entry]
    }

    let kind: CardKind
    let names: ByteTable
    /// Paths of groups (`person`), which are no fields themselves.
    let groups: ByteTable
    let entries: [Entry]
    let memberTables: [Members]
    /// Positions of the fields that every document of the kind needs.
    let required: [Int]
    /// Fields that a condition requires, with `Condition.neededField`.
    let conditional: [(position: Int, condition: Condition, neededField: FieldNumber?)]
    let computed: [(number: FieldNumber, isSet: Bool, computation: Computation)]
    let persons: [PersonPlan]
    /// Pairs of Kazakh and Russian texts. Both must be filled, or neither (V018).
    let pairs: [(kk: FieldNumber, ru: FieldNumber)]
    let envelope: EnvelopePlan
    /// Fields with a BIN, including members of sets, with their paths.
    let businessNumbers: [(field: FieldPath, path: String)]
    /// Names and numbers in which each letter matters, because searches or other cards use them.
    let exactTexts: [(field: FieldNumber, path: String, isNumber: Bool)]
    /// Numbers whose length depends on a code in another field.
    let countedNumbers: [CountedNumber]
    /// Numbers of cases, including members of sets, with their paths.
    let caseNumbers: [(field: FieldPath, path: String)]
    /// Texts that senders write and that are stored unsealed, including members of sets, with their paths. Not among
    /// them are the document's id, which has a stricter rule, and the codes of senders and certificates.
    let clearTexts: [(field: FieldPath, path: String)]
    /// Those of `clearTexts` that are numbers of cases and papers, and those that refer to other records.
    let identifiers: [(field: FieldPath, path: String)]
    let references: [(field: FieldPath, path: String)]
    /// Texts that senders write, including members of sets, with their paths.
    let writtenTexts: [(field: FieldPath, path: String, manner: Damage.Manner)]
    /// Rules that read only envelope fields, and the others.
    let envelopeRules: [BoundRule]
    let contentRules: [BoundRule]
    /// Rules whose warnings are doubts about a stored record.
    let doubtRules: [BoundRule]
    let holdingRules: [BoundRule]
    let rangedFields: [(field: FieldPath, path: String)]
    /// Amounts of money that senders write, including members of sets. Control totals add them up (V014).
    let amounts: [FieldPath]
    let settlements: [(field: FieldNumber, path: String)]

    init(_ kind: CardKind, listPosition: (String) -> Int?) {
        self.kind = kind
        names = kind.names
        var prefixes: [String] = []
        var tables: [Members] = []
        entries = kind.fields.map { field in
            var path = field.path[...]
            while let dot = path.lastIndex(of: ".") {
                path = path[..<dot]
                if !prefixes.contains(String(path)) { prefixes.append(String(path)) }
            }
            return Self.entry(field, &tables, listPosition)
        }
        groups = ByteTable(keys: prefixes)
        memberTables = tables
        required = entries.enumerated().filter { $0.element.isRequired }.map { $0.offset }
        conditional = kind.fields.enumerated().compactMap { position, field in
            guard case .requiredWhen(let condition) = field.requirement else { return nil }
            return (position, condition, condition.neededField)
        }
        computed = kind.fields.compactMap { field in field.computed.map { (field.number, field.isSet, $0) } }
        persons = PersonPlan.plans(of: kind.fields)
        pairs = kind.fields.compactMap { field in
            guard field.path.hasSuffix("_kk"), let other = kind.field(path: field.path.dropLast(3) + "_ru") else {
                return nil
            }
            return (field.number, other.number)
        }
        envelope = EnvelopePlan(kind)
        businessNumbers = kind.fields.flatMap { field in
            (field.type == .bin ? [(FieldPath(field: field.number), field.path)] : [])
                + field.members.filter { $0.type == .bin }.map {
                    (FieldPath(field: field.number, member: $0.number), field.path + "." + $0.path)
                }
        }
        var exact: [(field: FieldNumber, path: String, isNumber: Bool)] = []
        for (field, entry) in zip(kind.fields, entries) where entry.isWritable {
            guard case .text(_, let manner) = entry.form, manner != .free || field.role == .entityName else { continue }
            exact.append((field.number, field.path, manner == .number))
        }
        exactTexts = exact
        countedNumbers = CountedNumber.all(of: kind, listPosition)
        clearTexts = kind.fields.filter { $0.placement == .clear }.flatMap { field in
            var texts: [(field: FieldPath, path: String)] = []
            if Self.isClearText(field) { texts.append((FieldPath(field: field.number), field.path)) }
            for member in field.members where Self.isClearText(member) {
                texts.append((FieldPath(field: field.number, member: member.number), "\(field.path).\(member.path)"))
            }
            return texts
        }
        func isReference(_ path: FieldPath) -> Bool {
            let field = kind.field(path.field)
            let own = path.member.map { number in field?.members.first { $0.number == number } } ?? field
            if case .reference? = own?.type { return true }
            return false
        }
        references = clearTexts.filter { isReference($0.field) }
        identifiers = clearTexts.filter {
            !isReference($0.field) && ($0.path.hasSuffix("_no") || $0.path.hasSuffix("_ref"))
        }
        writtenTexts = zip(kind.fields, entries).flatMap { field, entry in
            entry.isWritable ? Self.texts(of: field, entry, tables) : []
        }
        caseNumbers = writtenTexts.filter { $0.path.hasSuffix("case_no") }.map { ($0.field, $0.path) }
        envelopeRules = kind.rules.filter(\.isOfEnvelope)
        contentRules = kind.rules.filter { !$0.isOfEnvelope }
        settlements = kind.fields.filter { $0.type == .settlement }.map { ($0.number, $0.path) }
        rangedFields = ValueRanges.fields(of: kind)
        doubtRules = kind.rules.filter(\.isOfDoubt)
        holdingRules = kind.rules.filter { $0.holds != .nothing }
        amounts = kind.fields.flatMap { field in
            (Self.isAmount(field) ? [FieldPath(field: field.number)] : [])
                + field.members.filter(Self.isAmount).map { FieldPath(field: field.number, member: $0.number) }
        }
    }

    /// Returns the positions of missing fields: first those that every document needs, then those that a condition
    /// requires.
    func missing(in values: Values, _ conditions: ConditionContext, among isMeant: (Entry) -> Bool) -> [Int] {
        var missing = required.filter { isMeant(entries[$0]) && !values.has(entries[$0].number) }
        // Conditions are read in their places. Most of these fields are filled, so copying the condition would be
        // waste.
        for place in conditional.indices {
            let position = conditional[place].position
            guard isMeant(entries[position]), !values.has(entries[position].number),
                values.has(needed: conditional[place].neededField),
                conditional[place].condition.holds(over: values, in: conditions)
            else { continue }
            missing.append(position)
        }
        return missing
    }

    private static func texts(
        of field: Field, _ entry: Entry, _ tables: [Members]
    ) -> [(field: FieldPath, path: String, manner: Damage.Manner)] {
        switch entry.form {
        case .text(_, let manner): return [(FieldPath(field: field.number), field.path, manner)]
        case .group(let table):
            return zip(field.members, tables[Int(table)].entries).compactMap { member, entry in
                guard case .text(_, let manner) = entry.form else { return nil }
                return (FieldPath(field: field.number, member: member.number), field.path + "." + member.path, manner)
            }
        default: return []
        }
    }

    private static func isClearText(_ field: Field) -> Bool {
        switch (field.type, field.role) {
        case (_, .documentID), (_, .supersedes), (_, .form), (_, .sender), (_, .certificate), (_, .signature): false
        case (.text, _), (.reference, _): field.requirement != .computed && field.requirement != .assigned
        default: false
        }
    }

    private static func isAmount(_ field: Field) -> Bool {
        guard case .decimal = field.type, field.computed == nil else { return false }
        return field.path == "amount" || field.path.hasSuffix(".amount")
    }

    private static func entry(_ field: Field, _ tables: inout [Members], _ listPosition: (String) -> Int?) -> Entry {
        let form: Entry.Form
        switch field.type {
        case .text(let limit):
            switch field.role {
            case .documentID, .sender: form = .identifier
            case .supersedes: form = .identifierOrNumber
            case .surname, .name, .patronymic, .previousSurname, .previousName, .previousPatronymic:
                form = .text(limit: Int32(clamping: limit), .name)
            case .caseNumber, .documentNumber: form = .text(limit: Int32(clamping: limit), .number)
            default: form = .text(limit: Int32(clamping: limit), field.isKey ? .number : .free)
            }
        case .code(let list):
            form = .code(list: Int32(listPosition(list) ?? -1), isRegion: field.role == .region)
        case .integer(let least, let most): form = .integer(least: least, most: most)
        case .decimal(let scale):
            form = .decimal(scale: scale, isAngle: field.role == .latitude || field.role == .longitude)
        case .day: form = .day
        case .time: form = .time
        case .flag: form = .flag
        case .iin: form = .iin
        case .bin: form = .bin
        case .settlement: form = .settlement
        case .reference: form = .reference
        case .group:
            let members = field.members.map { entry($0, &tables, listPosition) }
            tables.append(Members(names: ByteTable(keys: field.members.map(\.path)), entries: members))
            form = .group(Int32(tables.count - 1))
        }
        return Entry(
            number: field.number, form: form, isSet: field.isSet, unknownAllowed: field.unknownAllowed,
            isOfAct: field.isOfAct,
            isWritable: field.requirement != .computed && field.requirement != .assigned,
            isRequired: field.requirement == .required)
    }
}

/// A number whose length depends on a code. The code's list has the length in an attribute.
struct CountedNumber: Sendable {
    var field: Field
    var code: FieldNumber
    var list: Int
    var attribute: String
    /// True if valid numbers can begin with zeros. Spreadsheets drop such zeros.
    var mayBeginWithZero: Bool

    static func all(of kind: CardKind, _ listPosition: (String) -> Int?) -> [CountedNumber] {
        kind.fields.compactMap { field in
            let isDocument = field.role == .documentNumber
            guard isDocument || field.role == .caseNumber else { return nil }
            let path = isDocument ? field.path.dropLast("number".count) + "kind" : "branch"
            guard let code = kind.field(path: String(path)), let list = code.codeList.flatMap(listPosition) else {
                return nil
            }
            return CountedNumber(
                field: field, code: code.number, list: list, attribute: isDocument ? "digits" : "case_digits",
                mayBeginWithZero: isDocument)
        }
    }
}

/// The numbers of the envelope's fields that rules in code use; 0 if the kind lacks the field.
struct EnvelopePlan: Sendable {
    var documentID: FieldNumber
    var sender: FieldNumber
    var supersedes: FieldNumber
    var eventDay: FieldNumber
    var documentDay: FieldNumber
    var region: FieldNumber
    var settlement: FieldNumber
    var latitude: FieldNumber
    var longitude: FieldNumber
    var edition: FieldNumber
    var signature: FieldNumber
    var certificate: FieldNumber
    var accounts: FieldNumber
    var attachments: Field?

    init(_ kind: CardKind) {
        func number(_ role: FieldRole) -> FieldNumber { kind.field(role: role)?.number ?? 0 }
        documentID = number(.documentID)
        sender = number(.sender)
        supersedes = number(.supersedes)
        eventDay = number(.eventDay)
        documentDay = number(.documentDay)
        region = number(.region)
        settlement = number(.settlement)
        latitude = number(.latitude)
        longitude = number(.longitude)
        edition = number(.formEdition)
        signature = number(.signature)
        certificate = number(.certificate)
        accounts = kind.field(path: "account_types")?.number ?? 0
        attachments = kind.field(path: "attachments")
    }
}

/// The numbers of the fields that describe one person; 0 if the card lacks the field.
struct PersonPlan: Sendable {
    /// The common beginning of the fields' paths, with the dot: `person.`.
    var prefix: String
    /// The set whose elements are the persons; 0 for a person outside a set.
    var set: FieldNumber = 0
    var all: [FieldNumber] = []
    var iin: FieldNumber = 0
    var reason: FieldNumber = 0
    var identity: FieldNumber = 0
    var surname: FieldNumber = 0
    var name: FieldNumber = 0
    var patronymic: FieldNumber = 0
    var birthDay: FieldNumber = 0
    var sex: FieldNumber = 0
    var citizenship: FieldNumber = 0
    var birthCountry: FieldNumber = 0
    var birthText: FieldNumber = 0
    var previousNames: FieldNumber = 0
    /// Members of a previous name that prove the change. One of them must be filled.
    var proofsOfChange: [FieldNumber] = []

    static func plans(of fields: [Field]) -> [PersonPlan] {
        var plans: [PersonPlan] = []
        for field in fields where field.role == .iin {
            let prefix = String(field.path.dropLast("iin".count))
            plans.append(PersonPlan(prefix: prefix, fields: fields.filter { $0.path.hasPrefix(prefix) }))
        }
        for field in fields where field.members.contains(where: { $0.role == .iin }) {
            var plan = PersonPlan(prefix: field.path + ".", fields: field.members)
            plan.set = field.number
            plans.append(plan)
        }
        return plans
    }

    private init(prefix: String, fields: [Field]) {
        self.prefix = prefix
        for field in fields {
            all.append(field.number)
            switch field.role {
            case .iin: iin = field.number
            case .noNumberReason: reason = field.number
            case .identityKind: identity = field.number
            case .surname: surname = field.number
            case .name: name = field.number
            case .patronymic: patronymic = field.number
            case .birthDay: birthDay = field.number
            case .sex: sex = field.number
            case .citizenship: citizenship = field.number
            case .birthCountry: birthCountry = field.number
            case .birthText: birthText = field.number
            case .previousNames:
                previousNames = field.number
                proofsOfChange = field.members.filter(\.unknownAllowed).map(\.number)
            default: break
            }
        }
    }
}
