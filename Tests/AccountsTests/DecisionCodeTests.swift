import Law
import Testing

/// Checks that each code with which a card can decide on a matter changes an account.
struct DecisionCodeTests {
    private let edition: Edition

    init() throws {
        edition = try Catalogue.embedded().newest
    }

    /// Codes after which a matter goes on as it is.
    private static let withoutEffect: [String: Set<String>] = [
        // The person stays a suspect until a court has decided, and wanted until somebody finds him.
        "CR-3 decision": ["COURT", "SUSP-UNK", "SUSP-WANT", "SUSP", "ACCEPT", "EXTEND"],
        "CR-2 status": ["VICT"],
        // These notices report where or how a person is held, which no entry states.
        "CT-2 event": ["DEPARTED", "RETAINED", "HOSPITAL", "REGIME", "PROBATION-OFF", "UNHELD", "LENT"],
        // Injured people are counted on the card of the accident.
        "RA-2 injury": ["HEAVY", "MEDIUM", "LIGHT", "UNGRADED"],
    ]

    /// Fields that describe a matter and do not decide on it.
    private static let descriptions: Set<String> = [
        "AD-1 deprivation.kind", "AD-2 release_ground", "CF-1 country", "CO-1 object_kind", "CR-1 discovered_by",
        "CR-1 means",
        "CR-1 severity", "CR-1 severity_reason", "CR-2 measure_of_restraint", "CR-2 position_group",
        "CT-1 compulsory_measures", "CT-1 deprivation.kind", "CT-1 instance", "CT-1 review", "CT-1 sentence_kind",
        "CT-1 severity", "CT-1 upbringing", "CT-2 new_kind", "DS-1 penalty", "DS-2 dismissal_ground", "ED-1 category",
        "ED-1 creditor_kind", "ED-1 document_kind", "FC-1 state", "IN-1 control_form", "IN-1 information_source",
        "IN-1 inspection_ground", "IN-1 receipt_mark", "IN-1 regime", "IN-2 regime", "IN-3 control_form",
        "IN-3 familiarisation", "IN-3 regime", "MR-1 basis", "MR-1 direction", "MR-1 request_kind", "MR-1 state",
        "MS-1 priority", "RA-1 accident_type", "RA-1 cause", "RA-1 light", "RA-1 surface", "RA-2 victim_role",
        "RF-1 figure", "RF-1 part", "UC-1 sex", "UC-2 method", "UP-1 sex", "UP-1 state", "UP-2 method",
        "WN-1 measure", "WN-1 priority", "WN-1 scope", "WN-2 wanted_ground",
        "RA-1 road_kind", "RA-1 culprit", "RA-1 exclusion", "RA-2 treatment",
        // Form 1-M reads these. The official code refines `decision`, and rule V218 keeps both in agreement.
        "CR-1 counting", "CR-1 jurisdiction", "CR-1 procedure", "CR-1 public_place", "CR-1 registered_by",
        "CR-1 split_for", "CR-1 stage", "CR-1 subkind", "CR-3 decision_code", "CR-3 procedure", "CT-1 acquittal_ground",
        // No account has civil cases.
        "CV-2 category", "CV-2 instance", "CV-2 outcome", "CV-2 review",
    ]

    /// Fields in which a sender of a card chooses one code. Those of all cards, such as the region, have low numbers.
    private func choices() throws -> [(name: String, kind: CardKind, field: Field)] {
        let files = try #require(EditionSource.embedded().last).files
        return edition.kinds.filter { files[$0.code + ".json"] != nil }.flatMap { kind in
            kind.fields.filter { field in
                field.number >= 100 && field.codeList != nil && !field.isSet && field.placement == .clear
                    && field.computed == nil && !field.path.contains("person.") && !field.path.contains("entity.")
                    && !field.path.hasPrefix("subject.")
                    && !field.path.hasSuffix(".currency")
            }.map { ("\(kind.code) \($0.path)", kind, $0) }
        }
    }

    /// Returns the codes of a field that an account rule reads.
    private func read(_ field: Field, of kind: String, _ codes: Set<String>) -> Set<String> {
        var read: Set<String> = []
        for rule in edition.accountTypes.filter({ $0.status != .excluded }).flatMap(\.rules) {
            for followUp in rule.followUps where followUp.kind == kind {
                for condition in [followUp.condition, followUp.last] {
                    read.formUnion(condition.codes(in: field.number, of: codes))
                }
            }
            if let named = rule.named, named.kind == kind {
                read.formUnion(named.condition.codes(in: field.number, of: codes))
            }
            guard rule.kind == kind else { continue }
            let own = rule.condition.codes(in: field.number, of: codes)
            // Without a condition on the field, a state from the field can be any code.
            if own.isEmpty, case .field(field.number) = rule.effect.state { read.formUnion(codes) }
            read.formUnion(own)
        }
        return read
    }

    @Test func everyCodeOfADecisionChangesAnAccount() throws {
        let choices = try choices()
        for (name, kind, field) in choices where !Self.descriptions.contains(name) {
            let codes = Set(try #require(field.codeList.flatMap { edition.codeList($0) }).codes.map(\.code))
            let unread = codes.subtracting(read(field, of: kind.code, codes))
            #expect(
                unread == Self.withoutEffect[name] ?? [],
                "\(name): no account reads \(unread.sorted()). If the field only describes, add it to `descriptions`.")
        }
        let known = Set(choices.map(\.name))
        #expect(Self.descriptions.subtracting(known).union(Self.withoutEffect.keys).subtracting(known) == [])
    }
}

extension Condition {
    /// The codes with which the condition compares a field; all if any code satisfies it.
    fileprivate func codes(in field: FieldNumber, of all: Set<String>) -> Set<String> {
        switch self {
        case .present(let path) where path.field == field: all
        case .isOneOf(let path, let values) where path.field == field:
            Set(values.compactMap { if case .text(let code) = $0 { code } else { nil } })
        case .all(let parts), .any(let parts): parts.reduce(into: []) { $0.formUnion($1.codes(in: field, of: all)) }
        case .not(let part): part.codes(in: field, of: all)
        default: []
        }
    }
}
