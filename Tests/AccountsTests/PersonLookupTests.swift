import Accounts
import Law
import Testing

/// Tests of the search for persons with bad input, and of the facts that it reads.
struct PersonLookupTests {
    @Test func theLastOfFiveThousandNamesakesIsFoundAsWanted() throws {
        let first = try #require(Day(text: "1880-01-02"))
        let register = try SearchedRegister(
            (0..<5_000).map { (PartyIdentity("Ким Олег - \(first.adding(days: $0).text)"), $0 == 4_999) })
        let found = try register.persons(for: PartyIdentity("Ким Олег - -"))
        let choice = found.choice(of: FoundPerson.maxShown)
        #expect(choice.shown.first?.number == register.subjects.last && choice.shown.first?.open == .search)
        #expect(choice.leftOut.count == 4_990 && choice.searchesLeftOut == 0 && !found.isPartlyCompared)
        let reads = register.reads
        #expect(try register.others(like: register.subjects[0]).all.isEmpty)
        #expect(register.reads - reads < 60, "only namesakes with a near birth date are read")
    }

    @Test func aQuestionWithoutAFirstNameFindsEverybodyWhoIsWanted() throws {
        let names = ["Ким Олег - 1880-05-07", "Ким Иван - 1880-05-07", "Ким - - 1880-05-07", "Пак Олег - 1880-05-07"]
        let register = try SearchedRegister(names.map { (PartyIdentity($0), true) })
        let found = try register.persons(for: PartyIdentity("Ким - - 1880-05-07")).all
        #expect(found.filter(\.isUrgent).map(\.number).sorted() == Array(register.subjects.prefix(3)))
    }

    /// Fields about a person that say something else than who the person is, or that rules of intake read.
    private static let others: [String: [String]] = [
        "why a fact is missing": ["no_iin_reason"],
        "where a fact comes from": [
            "id_document.kind", "id_document.issued", "id_document.by", "death.act", "previous_names.from",
            "previous_names.to", "previous_names.document", "previous_names.kind", "birth_changes.document",
        ],
        "how the person lives, and can be reached": [
            "residence.region", "residence.settlement", "residence.text", "education", "occupation",
            "legal_representative",
        ],
        "what an officer looks at in the record": ["photo_ref"],
    ]

    @Test func everyFactAboutWhoSomebodyIsChangesAComparison() throws {
        let edition = try Catalogue.embedded().newest
        let others = Set(Self.others.values.joined())
        var read: Set<String> = []
        for kind in edition.kinds where kind.field(path: "person.identity_kind") != nil {
            let fields = kind.fields.filter { $0.path.hasPrefix("person.") }
            for field in fields {
                for member in field.members.isEmpty ? [nil] : field.members.map(Optional.some) {
                    let path = String(field.path.dropFirst("person.".count)) + (member.map { "." + $0.path } ?? "")
                    guard !others.contains(path) else { continue }
                    #expect(try Self.isCompared(field, member, in: kind), "nothing reads \(path) of \(kind.code)")
                    read.insert(path)
                }
            }
        }
        #expect(read.isSuperset(of: PersonDetail.allCases.map(\.rawValue) + ["iin", "previous_names.surname"]))
    }

    /// True if a card that has the field compares in another way than one that lacks it.
    private static func isCompared(_ field: Field, _ member: Field?, in kind: CardKind) throws -> Bool {
        let leaf = member ?? field
        var value: Value =
            switch leaf.type {
            case .day: .day(try #require(Day(text: "1880-05-07")))
            case .settlement: .integer(1_519_928)
            default: .text(leaf.role == .identityKind ? "WORDS" : leaf.role == .documentNumber ? "N123" : "Ахметов")
            }
        if let member { value = .group([.init(field: member.number, value: value)]) }
        let reason = try #require(kind.field(path: "person.no_iin_reason")).number
        let base = [FieldValue(field: reason, value: .text("FOREIGN"))]
        let with = kind.parties(
            in: Values((base + [FieldValue(field: field.number, value: value)]).sorted { $0.field < $1.field }))
        let without = kind.parties(in: Values(base))
        // A death only speaks against later events, which the stored subjects have.
        if leaf.role == .deathDay { return with.first?.deathDay != nil }
        let dated = [PartyIdentity("- - - 1880-05-07")]
        return PersonComparison(with, with + dated) != PersonComparison(without, with + dated)
            || PersonComparison(with, dated) != PersonComparison(without, dated)
    }
}
