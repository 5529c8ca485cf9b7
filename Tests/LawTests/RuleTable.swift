/// A change to an example that breaks one rule.
struct RuleCase: Sendable, CustomStringConvertible {
    var code: String
    var kind: String
    var path: String
    /// Members to set in the example, or to remove if nil.
    var changes: [(String, JSONValue?)]

    init(_ code: String, _ kind: String, _ path: String, _ changes: (String, JSONValue?)...) {
        self.init(code, kind, path, changes)
    }

    init(_ code: String, _ kind: String, _ path: String, _ changes: [(String, JSONValue?)]) {
        self.code = code
        self.kind = kind
        self.path = path
        self.changes = changes
    }

    var description: String { "\(code) on \(kind) at \(path)" }
}

private func text(_ text: String) -> JSONValue { .text(text) }
private func words(_ words: String...) -> JSONValue { .array(words.map { .text($0) }) }
private func articles(_ codes: String...) -> JSONValue {
    .array(codes.map { .object([("code", .text($0))]) })
}

/// The cases of all rules that need only one document.
let allRuleCases: [RuleCase] = ruleTable + inspectionRuleTable + branches + units + consents

/// Cards of a criminal, civil or administrative case with another branch of law.
private let branches: [RuleCase] = [
    ("CIV", ["CR-1", "CR-2", "CR-3", "CR-4", "CT-1", "CT-2", "FP-1", "AD-1", "AD-2"]), ("ADM", ["CV-1", "CV-2"]),
].flatMap { branch, kinds in kinds.map { RuleCase("R314", $0, "branch", ("branch", text(branch))) } }

/// The same cards with a unit of account that counts money.
private let units: [RuleCase] = [
    "CR-1", "CR-2", "CR-3", "CR-4", "CT-1", "CT-2", "FP-1", "CV-1", "CV-2", "AD-1", "AD-2",
].map { RuleCase("R314", $0, "unit", ("unit", text("MONEY"))) }

/// Cards that cannot name the consent on which they rest.
private let consents: [RuleCase] = [
    "AD-1", "AD-2", "CF-1", "CO-1", "CR-1", "CR-2", "CR-3", "CR-4", "CT-1", "CT-2", "CV-1", "CV-2", "DS-1", "DS-2",
    "ED-1", "ED-2", "FC-1", "FP-1", "IN-1", "IN-2", "IN-3", "IN-4", "MR-1", "MS-1", "MS-2", "PL-1", "RA-1", "RA-2",
    "UC-1", "UC-2", "UP-1", "UP-2", "WN-1", "WN-2",
].map { RuleCase("R320", $0, "ground", ("ground", text("CONSENT"))) }

let ruleTable: [RuleCase] = [
    RuleCase("D001", "CR-1", "doc_id", ("doc_id", text("x-850707100017"))),
    RuleCase("D001", "CR-1", "case_no", ("case_no", text("850707100017"))),
    RuleCase("D001", "CR-1", "registration_no", ("registration_no", text("12/850707100017"))),
    RuleCase("D001", "CR-1", "case_body", ("case_body", text("ЖСН 850707100017, Рудный"))),
    RuleCase("D002", "CR-1", "victims_count", ("victims_count", text("one"))),
    RuleCase("D002", "CR-1", "articles", ("articles", text("CC-188"))),
    RuleCase("D002", "CR-1", "act_from", ("act_from", text("2026-02-30"))),
    RuleCase("D002", "CR-1", "event_date", ("event_date", text("02/03/2026"))),
    RuleCase("D003", "CR-1", "victims_count", ("victims_count", .number("-1"))),
    RuleCase("D003", "CR-1", "damage.amount", ("damage.amount", text("1.001"))),
    RuleCase("D003", "CR-1", "doc_id", ("doc_id", text("a/b"))),
    RuleCase("D004", "MS-1", "description", ("description", .object([("hair", text("қара")), ("eyes", text("көк"))]))),
    RuleCase("D004", "UC-1", "description", ("description", nil)),
    RuleCase("D004", "UP-1", "description", ("description", nil)),
    RuleCase("D005", "CR-4", "archived_on", ("archived_on", text("2026-03-23"))),
    RuleCase("D005", "CV-2", "accepted", ("accepted", text("2026-01-11"))),
    RuleCase("D005", "CV-2", "decided", ("decided", text("2026-01-15"))),
    RuleCase("D005", "MR-1", "done", ("done", text("2026-02-11")), ("result", text("FULL"))),
    RuleCase("D005", "UC-1", "death.to", ("death.to", text("2026-02-19"))),
    RuleCase("D005", "UC-1", "death", ("death.to", text("2026-03-05"))),
    RuleCase("D005", "WN-1", "description.height_max", ("description.height_max", .number("171"))),
    RuleCase("D006", "CR-1", "case_no", ("case_no", text("2,675E+14"))),
    RuleCase("D006", "CR-1", "registration_no", ("registration_no", text("#Н/Д"))),
    RuleCase("D006", "CR-1", "fabula_kk", ("fabula_kk", text("?айрат са?ат алды"))),
    RuleCase("D006", "CR-2", "person.surname", ("person.surname", text("-"))),
    RuleCase("D006", "CR-2", "person.id_document.number", ("person.id_document.number", text("39911225"))),
    RuleCase("D007", "CR-1", "case_no", ("case_no", text("26390003100001"))),
    RuleCase("D007", "CR-1", "registration_no", ("registration_no", text("12\u{2013}А"))),
    RuleCase("D007", "CR-2", "person.surname", ("person.surname", text("Ќасымов"))),
    RuleCase("R325", "WN-1", "started", ("started", text("2062-02-01"))),
    RuleCase("R325", "WN-2", "date", ("date", text("2062-02-01"))),
    RuleCase("R325", "MS-2", "date", ("date", text("2062-02-01"))),
    RuleCase("R325", "UC-2", "date", ("date", text("2062-02-01"))),
    RuleCase("R325", "UP-2", "date", ("date", text("2062-02-01"))),
    RuleCase("R325", "ED-2", "date", ("date", text("2062-02-01"))),
    RuleCase("R325", "AD-1", "in_force", ("in_force", text("2062-02-01"))),
    RuleCase("R325", "CT-1", "court.in_force", ("court.in_force", text("2062-02-01"))),
    RuleCase("R325", "CV-1", "court.in_force", ("court.in_force", text("2062-02-01"))),
    RuleCase("R325", "CO-1", "court.in_force", ("court.in_force", text("2062-02-01"))),
    RuleCase("R309", "CT-2", "date", ("date", text("2027-02-01"))),
    RuleCase("R309", "CT-2", "conviction_over", ("conviction_over", .flag(true))),
    RuleCase("R309", "CT-2", "ban.until", ("ban.lifted", .flag(true)), ("ban.until", text("2027-02-01"))),
    RuleCase("V320", "CT-2", "sentence_ends", ("event", text("AMNESTY")), ("sentence_ends", text("2027-02-01"))),
    RuleCase("V321", "CT-2", "sentence_months", ("event", text("SHORTENED"))),
    RuleCase("V321", "CR-2", "position", ("marks", words("CORR")), ("position", nil)),
    RuleCase("R316", "FP-1", "case_no", ("case_no", nil)),
    RuleCase("R316", "FC-1", "foreign_case_no", ("foreign_case_no", nil)),
    RuleCase("V001", "CR-1", "form_code", ("form_code", text("ZZ-9"))),
    RuleCase("V001", "CR-1", "form_edition", ("form_edition", text("2019-01-01"))),
    RuleCase("V005", "CR-1", "event_date", ("event_date", text("2026-03-04"))),
    RuleCase(
        "V005", "CR-1", "event_from", ("event_date", text("unknown")), ("event_from", text("2026-02-02")),
        ("event_to", text("2026-02-01"))),
    RuleCase("V007", "CR-1", "region", ("region", text("KZ-99"))),
    RuleCase("V008", "CR-1", "confirmed_no", ("confirmed_no", text("2026/00000001"))),
    RuleCase("V008", "CR-1", "colour", ("colour", text("red"))),
    RuleCase("V008", "CR-1", "iccs", ("iccs", words("05"))),
    RuleCase(
        "V008", "CR-1", "articles.colour",
        ("articles", .array([.object([("code", text("CC-188")), ("colour", text("x"))])]))),
    RuleCase("V009", "CR-1", "case_no", ("case_no", nil)),
    RuleCase("V009", "CR-1", "registration_no", ("registration_no", text(""))),
    RuleCase("V009", "CR-1", "region", ("region", text("unknown"))),
    RuleCase("V009", "CR-1", "damage.currency", ("damage.currency", nil)),
    RuleCase("V009", "CR-1", "event_from", ("event_date", text("unknown"))),
    RuleCase("V009", "CR-1", "victim_minor", ("victim_minor", nil)),
    RuleCase("V010", "CR-1", "severity", ("severity", text("HUGE"))),
    RuleCase("V010", "CR-1", "settlement", ("settlement", .number("0"))),
    RuleCase("V010", "CR-1", "kind", ("kind", text("OLD"))),
    RuleCase("V012", "CR-1", "correction_reason", ("kind", text("CAN")), ("supersedes", text("a"))),
    RuleCase("V013", "CR-1", "confidentiality", ("confidentiality", text("SECRET"))),
    RuleCase("V016", "CR-1", "account_types", ("account_types", words("1", "19"))),
    RuleCase(
        "V017", "CR-1", "attachments",
        ("attachments", .array([.object([("kind", text("IDCOPY")), ("ref", text("f-1"))])]))),
    RuleCase("V018", "CR-1", "fabula_kk", ("fabula_kk", nil)),
    RuleCase("V019", "CR-1", "settlement", ("settlement", .number("1"))),
    RuleCase("V101", "CR-2", "person.iin", ("person.iin", text("85070710001"))),
    RuleCase("V102", "CR-2", "person.iin", ("person.iin", text("850707100018"))),
    RuleCase("V103", "CR-2", "person.iin", ("person.birth_date", text("1985-07-08"))),
    RuleCase("V104", "CR-2", "person.iin", ("person.iin", nil)),
    RuleCase(
        "V104", "CR-3", "per_person.iin",
        ("per_person", .array([.object([("surname", text("Ким")), ("name", text("Юрий"))])]))),
    RuleCase("V105", "CR-2", "person.surname", ("person.surname", nil), ("person.name", nil)),
    RuleCase("V106", "CR-2", "person.birth_date", ("person.birth_date", text("1885-07-07"))),
    RuleCase("V106", "CR-2", "person.birth_date", ("person.birth_date", text("2026-07-07"))),
    RuleCase("V107", "CR-2", "person.name", ("person.name", text("Kайрат"))),
    RuleCase("V107", "CR-2", "person.surname", ("person.surname", text("Ким2"))),
    RuleCase(
        "V108", "CR-2", "person.previous_names",
        ("person.previous_names", .array([.object([("surname", text("Ким"))])]))),
    RuleCase("V111", "CT-1", "person.birth_date", ("person.birth_date", text("2013-07-07"))),
    RuleCase("V111", "CR-2", "marks", ("person.birth_date", text("2010-07-07"))),
    RuleCase("V111", "CR-2", "person.birth_date", ("person.birth_date", text("2013-07-07"))),
    RuleCase(
        "V111", "CR-2", "person.birth_date", ("person.birth_date", text("2011-07-07")),
        ("articles", articles("CC-190"))),
    RuleCase(
        "V112", "AD-1", "entity.bin", ("entity.bin", text("941340000109")), ("entity.name_kk", text("А")),
        ("entity.name_ru", text("А"))),
    RuleCase("V113", "FP-1", "person.sex", ("person.sex", nil)),
    RuleCase("V113", "CT-2", "person.birth_place.country", ("person.birth_place", nil)),
    RuleCase("V113", "CR-2", "person.citizenship", ("person.citizenship", nil)),
    RuleCase("V113", "CR-2", "person.birth_place.country", ("person.birth_place", nil)),
    RuleCase("V201", "CR-1", "articles", ("articles", nil)),
    RuleCase("V202", "CR-1", "severity", ("severity", text("GRAVE"))),
    RuleCase("V203", "CR-1", "act_to", ("act_to", text("2026-03-04"))),
    RuleCase("V204", "CR-1", "registered_at", ("reported_at", text("2026-03-02T09:14:59+05:00"))),
    RuleCase("V208", "CR-2", "victim_age", ("marks", words("SEXMIN")), ("victim_age", .number("18"))),
    RuleCase("V209", "CR-2", "marks", ("marks", words("TERR"))),
    RuleCase("V209", "AD-1", "marks", ("marks", words("CORR"))),
    RuleCase("V213", "CR-1", "articles", ("articles", articles("CC-999"))),
    RuleCase("V214", "CT-1", "articles", ("articles", articles("CC-197"))),
    RuleCase("V215", "CR-2", "articles", ("articles", articles("CC-188"))),
    RuleCase("V216", "CR-1", "articles", ("articles", articles("188 ч.77"))),
    RuleCase("V220", "CR-1", "severity", ("articles", articles("CC-247-1")), ("severity", nil)),
    RuleCase("V217", "CR-1", "marks", ("articles", articles("255 ч.1")), ("marks", words("GROUP"))),
    RuleCase("V210", "CR-3", "decision_date", ("registered_on", text("2026-03-11"))),
    RuleCase("V210", "CR-3", "ground_article", ("decision", text("TERM-R")), ("ground_article", nil)),
    RuleCase("V218", "CR-3", "decision_code", ("decision_code", text("3010"))),
    RuleCase("V218", "CR-3", "extended_until", ("decision", text("EXTEND"))),
    RuleCase("V218", "CR-3", "persons_only", ("persons_only", .flag(true)), ("per_person", nil)),
    RuleCase("V218", "CR-3", "persons_only", ("persons_only", .flag(true)), ("decision", text("TRANS"))),
    RuleCase("V219", "CR-1", "street", ("street", .flag(true)), ("public_place", text("NONE"))),
    RuleCase("V219", "CR-1", "subkind", ("subkind", text("INTERNET"))),
    RuleCase("V219", "CR-1", "stage", ("stage", text("COMPLETED")), ("articles", articles("CC-24", "188 ч.2"))),
    RuleCase("V219", "CR-1", "against", ("against", words("NONE", "WOMAN"))),
    RuleCase("V219", "CR-1", "act_at", ("act_at", text("2026-01-05T10:00:00+05:00"))),
    RuleCase("V219", "CR-3", "extended_until", ("extended_until", text("2026-03-09"))),
    RuleCase("V219", "CT-1", "acquittal_ground", ("acquittal_ground", text("NO-EVENT"))),
    RuleCase("V301", "CT-1", "case_no", ("case_no", nil)),
    RuleCase("V301", "CT-1", "person.identity_kind", ("person", nil)),
    RuleCase("V301", "CT-1", "court.act_date", ("court", nil)),
    RuleCase("V301", "CT-1", "outcome", ("outcome", nil)),
    RuleCase("V302", "CT-1", "court.in_force", ("court.in_force", text("2026-06-04"))),
    RuleCase("V302", "CO-1", "court.in_force", ("court.in_force", text("2026-02-02"))),
    RuleCase("V302", "CV-1", "court.in_force", ("court.in_force", text("2026-01-14"))),
    RuleCase("V303", "CT-1", "sentence_kind", ("sentence_kind", nil)),
    RuleCase("V303", "CT-1", "sentence_months", ("sentence_months", nil)),
    RuleCase("V304", "CT-1", "deprivation.months", ("deprivation.kind", text("DRIVE"))),
    RuleCase("V304", "AD-1", "deprivation.months", ("deprivation.kind", text("DRIVE"))),
    RuleCase(
        "V304", "CT-1", "deprivation.for_life", ("deprivation.kind", text("DRIVE")),
        ("deprivation.months", .number("12")), ("deprivation.for_life", .flag(true))),
    RuleCase(
        "V304", "CT-1", "deprivation.lifted", ("deprivation.kind", text("DRIVE")),
        ("deprivation.months", .number("12")), ("deprivation.lifted", .flag(true))),
    RuleCase(
        "V304", "CT-1", "deprivation.post", ("deprivation.kind", text("POST")), ("deprivation.months", .number("12"))),
    RuleCase("V306", "CV-1", "capacity", ("capacity", nil)),
    RuleCase("V306", "CV-1", "court.code", ("court.code", nil)),
    RuleCase("V307", "CO-1", "court.code", ("court", nil)),
    RuleCase("V307", "CO-1", "court.act_date", ("court.act_date", nil)),
    RuleCase(
        "V307", "CO-1", "name_kk", ("object_kind", text("ORG")), ("name_kk", nil), ("name_ru", nil)),
    RuleCase("V307", "CO-1", "output_data", ("output_data", nil)),
    RuleCase("V308", "FC-1", "person.citizenship", ("person.citizenship", text("RU"))),
    RuleCase("V308", "FC-1", "person.citizenship", ("person.citizenship", text("unknown"))),
    RuleCase("V401", "WN-1", "wanted_ground", ("wanted_ground", nil)),
    RuleCase("V404", "WN-2", "date", ("date", text("2026-03-09"))),
    RuleCase("V404", "MS-2", "date", ("date", text("2026-03-01"))),
    RuleCase("V404", "UC-2", "date", ("date", text("2026-03-03"))),
    RuleCase("V404", "UP-2", "date", ("date", text("2026-03-06"))),
    RuleCase("V406", "MS-1", "last_seen_at", ("last_seen_at", nil)),
    RuleCase("V406", "MS-1", "settlement", ("settlement", nil)),
    RuleCase("V406", "MS-1", "person.surname", ("person.surname", nil), ("person.name", text("unknown"))),
    RuleCase(
        "V407", "MS-1", "priority", ("person.birth_date", text("2014-02-28")), ("person.iin", nil),
        ("person.no_iin_reason", text("UNKNOWN"))),
    RuleCase("V407", "MS-1", "priority", ("person.birth_date", text("2014-02-28")), ("priority", nil)),
    RuleCase("V408", "MS-2", "outcome", ("outcome", nil)),
    RuleCase("V409", "UC-1", "found_at", ("found_at", nil)),
    RuleCase("V409", "UC-1", "settlement", ("settlement", nil)),
    RuleCase("V409", "UC-1", "sex", ("sex", nil)),
    RuleCase("V409", "UC-1", "age", ("age", nil)),
    RuleCase("V409", "UC-1", "age.min", ("age.min", .number("51"))),
    RuleCase("V410", "UC-2", "person", ("person", nil)),
    RuleCase("V410", "UC-2", "method", ("method", nil)),
    RuleCase("V410", "UC-2", "closed_by.person", ("closed_by", nil)),
    RuleCase("V420", "WN-2", "reasons", ("reasons", words("143"))),
    RuleCase("V420", "WN-2", "reasons", ("reasons", words("121", "154")), ("outcome", nil)),
    RuleCase("V420", "MS-2", "reasons", ("reasons", words("196")), ("outcome", text("DECLARED-DEAD"))),
    RuleCase("V420", "MS-2", "reasons", ("reasons", words("209"))),
    RuleCase("V421", "WN-1", "measure", ("wanted_ground", text("CHILD"))),
    RuleCase("V213", "WN-1", "articles", ("articles", articles("CC-999"))),
    RuleCase(
        "V216", "WN-1", "articles", ("articles", .array([.object([("code", text("CC-188")), ("part", text("9"))])]))),
    RuleCase("V411", "UP-1", "found_at", ("found_at", nil)),
    RuleCase("V411", "UP-1", "settlement", ("settlement", nil)),
    RuleCase("V411", "UP-1", "age.min", ("age.max", .number("19"))),
    RuleCase("V501", "AD-1", "outcome", ("outcome", nil)),
    RuleCase("V501", "AD-1", "articles", ("articles", nil)),
    RuleCase("V502", "AD-1", "fine.amount", ("fine", nil)),
    RuleCase("V502", "AD-1", "fine.amount", ("fine.amount", text("0.00"))),
    RuleCase("V503", "AD-1", "decision_at", ("decision_at", text("2026-02-10"))),
    RuleCase("V504", "AD-1", "person", ("person", nil)),
    RuleCase(
        "V504", "AD-1", "entity", ("entity.bin", text("940740000109")), ("entity.name_kk", text("«Дала» ЖШС")),
        ("entity.name_ru", text("ТОО «Дала»"))),
    RuleCase("V506", "AD-2", "due", ("due", text("2026-04-01"))),
    RuleCase("V506", "AD-2", "paid", ("paid", text("2026-03-29"))),
    RuleCase("V520", "AD-2", "state", ("released", text("2026-04-01"))),
    RuleCase(
        "V520", "AD-2", "paid", ("state", text("RELEASED")), ("released", text("2026-04-01")),
        ("release_ground", text("AMNESTY")), ("paid", text("2026-03-29")), ("due", nil)),
    RuleCase("V521", "DS-1", "ended.on", ("ended.on", text("2020-01-06")), ("ended.ground", text("LIFTED"))),
    RuleCase("V522", "AD-1", "ended.ground", ("ended.on", text("2026-03-02")), ("ended.ground", text("LIQUIDATED"))),
    RuleCase("R325", "DS-2", "ended.on", ("ended.on", text("2062-02-01")), ("ended.ground", text("REVOKED"))),
    RuleCase("V601", "RA-1", "at", ("at", nil)),
    RuleCase("V601", "RA-1", "vehicles", ("vehicles", nil)),
    RuleCase("V601", "RA-1", "settlement", ("lat", nil), ("lon", nil), ("settlement", nil)),
    RuleCase("V602", "RA-1", "dead", ("injured", .number("0"))),
    RuleCase("V602", "RA-1", "injured_minor", ("injured_minor", .number("2"))),
    RuleCase("V605", "RA-2", "died_at", ("injury", text("DEAD-30")), ("died_at", text("2026-03-21"))),
    RuleCase("V608", "RA-1", "exclusion", ("exclusion", text("OFF-ROAD")), ("road_kind", text("DISTRICT"))),
    RuleCase("V608", "RA-1", "route_driver", ("exclusion", text("HEALTH")), ("culprit", text("BUS-ROUTE"))),
    RuleCase("V608", "RA-1", "alcohol", ("violations", words("DRUNK"))),
    RuleCase("V608", "RA-1", "road_defects", ("road_defects", words("NONE", "SLIPPERY"))),
    RuleCase("V609", "RA-2", "treatment", ("treatment", text("BRIEF"))),
    RuleCase("V609", "RA-2", "injury", ("died_at", text("2026-02-19"))),
    RuleCase("V606", "RA-1", "lat", ("lat", text("52.2"))),
    RuleCase("V606", "RA-1", "region", ("settlement", nil), ("lat", text("51.17")), ("lon", text("71.43"))),
    RuleCase("V804", "CF-1", "case_no", ("case_no", nil)),
    RuleCase("V804", "CF-1", "amount_kind", ("amount_kind", nil)),
    RuleCase("V804", "CF-1", "date", ("date", nil)),
    RuleCase("V804", "CF-1", "sum.amount", ("sum", nil)),
    RuleCase("V804", "CF-1", "sum.currency", ("sum.currency", nil)),
    RuleCase("V806", "MR-1", "state", ("state", nil)),
    RuleCase("V806", "MR-1", "direction", ("direction", nil)),
    RuleCase("V806", "MR-1", "basis", ("basis", nil)),
    RuleCase("V806", "MR-1", "case_no", ("case_no", nil)),
    RuleCase("V806", "MR-1", "sent", ("sent", nil)),
    RuleCase("V806", "MR-1", "received", ("direction", text("IN"))),
    RuleCase("V210", "CR-3", "decision_date", ("decision_date", text("2026-12-10"))),
    RuleCase("V302", "CT-1", "court.act_date", ("court.act_date", text("2026-12-05"))),
    RuleCase("V302", "CO-1", "court.act_date", ("court.act_date", text("2026-12-03"))),
    RuleCase("V302", "CV-1", "court.act_date", ("court.act_date", text("2026-12-15"))),
    RuleCase("V503", "AD-1", "decision_at", ("decision_at", text("2026-12-16"))),
]
