/// The type of a field's value. `ValueReader` decides which JSON values it accepts for each type.
package enum FieldType: Hashable, Sendable {
    /// Free text of at most `limit` Unicode scalars.
    case text(limit: Int)
    /// A code of the named code list.
    case code(list: String)
    case integer(least: Int64, most: Int64)
    /// A decimal number with at most `scale` digits after the point; in JSON a string or a number.
    case decimal(scale: UInt8)
    case day
    /// A moment, written in ISO 8601 with an offset and stored as milliseconds since 1970 UTC.
    case time
    case flag
    /// Individual identification number: twelve digits with a check digit.
    case iin
    /// Business identification number: twelve digits with a check digit.
    case bin
    /// A settlement by its GeoNames id.
    case settlement
    /// A reference to another record, stored as `SENDER/DOCUMENT`. The document may omit the sender if it is the
    /// document's own sender.
    case reference(kinds: [String])
    /// An object with fields (`Field.members`). Only elements of a set can have this type.
    case group
}

/// The condition under which a new document must contain a field.
package enum Requirement: Hashable, Sendable {
    case required
    /// Required when the condition holds over the document's other fields.
    case requiredWhen(Condition)
    case optional
    /// Computed from other fields at intake (`Field.computed`); a sender may not write it.
    case computed
    /// Written by the node or the centre; a sender may not write it.
    case assigned
}

/// The part of an entry that stores a field's value (design, "Formats").
package enum Placement: Hashable, Sendable {
    /// Unsealed: facts and service fields.
    case clear
    /// Block 0 of the entry, for free text.
    case text
    /// The block of one person or entity of the card. Slots count from 1.
    case person(slot: UInt16)
    /// A block for each element, because each element of the set is a person. Element `i` has slot `first + i`.
    case eachPerson(first: UInt16)
}

/// The meaning of a field to the program. Roles let the program find persons, entities and search terms in any card
/// kind.
package enum FieldRole: String, Hashable, Sendable, CaseIterable {
    case iin, bin, surname, name, patronymic, birthDay, sex, documentNumber
    case previousNames, previousSurname, previousName, previousPatronymic
    case entityName, plate, citizenship, originalName
    case identityKind, noNumberReason, birthFrom, birthTo, birthCountry, birthText
    case previousBirths, previousBirthDay, deathDay
    /// Envelope fields that every card has.
    case documentID, form, act, sender, supersedes, correctionReason, eventDay, eventFrom, eventTo, documentDay
    case region, settlement, latitude, longitude, caseNumber, official, signature, certificate, confidentiality
    case formEdition
    /// A list of further cases that the card concerns. Each element has a case number.
    case mergedCases
    /// Fields of a proceeding's steps: the step that the author saw as the last one, and a flag for a step in its term.
    case seenStep, inTerm
    /// Field of a step with the digest of the cards on which it rests.
    case stepBasis
}

/// The protection of a field that describes a person: the member `trait` in the catalogue.
package enum FieldTrait: Hashable, Sendable {
    /// The field describes no person, although a trait of the built-in law has its name.
    case impersonal
    /// A trait in queries only. Forms use the field to define an event, such as an accident with injuries.
    case inQueries
    case personal
}

/// The formula of a computed field.
package enum Computation: Hashable, Sendable {
    /// Whole years from the birth day to another day.
    case age(birth: FieldNumber, on: FieldNumber)
    /// True if the person born on `birth` is under `years` old on the day `on`.
    case younger(birth: FieldNumber, on: FieldNumber, years: Int)
    /// Days from one day to another.
    case days(from: FieldNumber, to: FieldNumber)
    /// Working days from one day to another, without the first day.
    case workingDays(from: FieldNumber, to: FieldNumber)
    /// The day that is a number of months (an integer field) after another day.
    case monthsAfter(FieldNumber, months: FieldNumber)
    /// The words that the code list gives to the codes at the path under an attribute, without repetition.
    case attribute(of: FieldPath, list: String, name: String)
    /// The words that the articles of the card give.
    case cited(CitedFact)
    /// An amount in tenge: `amount` if the currency is tenge, otherwise `equivalent`.
    case tenge(amount: FieldNumber, currency: FieldNumber, equivalent: FieldNumber)
    /// The number of elements of a set.
    case count(FieldNumber)
    /// The code of the first choice whose field is present.
    case firstPresent([Choice])
    /// The texts, codes and days of these fields as one text, by which a card finds others that agree in all of them.
    case joined([FieldNumber])
    /// The last working day for the most urgent answer. Elements without the day `answered` wait; the term is
    /// `workingDays` after the earliest `asked` among them.
    case answerDue(set: FieldNumber, asked: FieldNumber, answered: FieldNumber, workingDays: Int)
    /// The day on which the record's first document that made the condition hold was accepted. Only the centre computes
    /// it, because it needs the record's history.
    case since(Condition)
    /// The value of a field in the card of the proceeding's last step. The centre computes it, because the step is
    /// another record. A sender's own value counts until the first step.
    case step(path: String)

    package struct Choice: Hashable, Sendable {
        package var code: String
        package var field: FieldNumber
    }
}

/// A field of a card kind, named by a dotted path (`person.surname`). The fields of a single group are fields of the
/// kind. A set of groups is one field; the paths of its `members` are relative to the element.
package struct Field: Hashable, Sendable {
    /// The number, unique among all fields and members of the kind, equal in all editions and never reused.
    package var number: FieldNumber
    package var path: String
    package var labels: Labels
    package var type: FieldType
    package var requirement: Requirement
    /// True if a document may contain the text `"unknown"` instead of a value.
    package var unknownAllowed: Bool
    /// True if the official form lacks this item about a person, so that rule V113 does not ask for it.
    package var isAbsentFromForm = false
    /// True if the JSON value is an array of distinct elements. A document has one `FieldValue` for each element.
    package var isSet: Bool
    /// True if reports can count the field. The centre then has a column for it (`CardKind.factColumns`).
    package var isFact: Bool
    /// True if records can be found by the field. Its value is a search term in the domain `KIND.path`.
    package var isKey: Bool
    /// True if the field describes the document (id, day, sender, signature) and not the record. Each correction has
    /// its own value.
    package var isOfAct: Bool
    package var placement: Placement
    /// True for free text that is sealed although it has no `place` (`ClearTexts`). A stored card can have its value
    /// in clear, for example under another edition.
    package var isSealedByDefault = false
    /// Nil if the edition does not mark the field. `Edition.trait(of:)` then decides.
    package var trait: FieldTrait?
    package var role: FieldRole?
    package var computed: Computation?
    /// The formula for a field that a new card leaves out.
    package var filling: CitedFact?
    /// For a settlement, the text field that takes a name which the list lacks.
    package var textOfPlace: FieldNumber?
    /// The fields of an element if the type is `.group`.
    package var members: [Field]

    package init(
        number: FieldNumber, path: String, labels: Labels, type: FieldType, requirement: Requirement = .optional,
        unknownAllowed: Bool = false, isSet: Bool = false, isFact: Bool = false, isKey: Bool = false,
        isOfAct: Bool = false, placement: Placement = .clear, role: FieldRole? = nil, computed: Computation? = nil,
        members: [Field] = []
    ) {
        self.number = number
        self.path = path
        self.labels = labels
        self.type = type
        self.requirement = requirement
        self.unknownAllowed = unknownAllowed
        self.isSet = isSet
        self.isFact = isFact
        self.isKey = isKey
        self.isOfAct = isOfAct
        self.placement = placement
        self.role = role
        self.computed = computed
        self.members = members
    }

    /// The code list that defines the valid values.
    package var codeList: String? {
        if case .code(let list) = type { list } else { nil }
    }
}

extension Field {
    /// True for fields that prove where a correction or cancellation comes from: signature, certificate, and the paper
    /// from which a clerk typed it.
    package var provesAmendment: Bool {
        guard isOfAct, !isFact else { return false }
        if role == .signature || role == .certificate { return true }
        switch requirement {
        case .optional, .requiredWhen: return role == nil
        case .required, .computed, .assigned: return false
        }
    }

    /// True if several values are no contradiction: elements of a set, and fields in which each document describes
    /// itself.
    package var accumulates: Bool {
        isSet || isOfAct
    }
}
