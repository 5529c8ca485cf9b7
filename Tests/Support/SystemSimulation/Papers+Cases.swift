import CentreState
import Generator
import Law
import Records

/// Criminal cases with two persons each. The generator's people are in no other document, so figures count each of them
/// in one case only.
extension Papers {
    private static let casesPerTerritory = 8
    /// Birth date that makes a suspect a minor, for corrections.
    static let birthOfMinor = Day(year: 2010, month: 5, day: 1)

    /// Documents of each territory: first its cases, then those of `checked`.
    static let withCases: [[CheckedDocument]] = territories.enumerated().map { place, territory in
        let cases = (0..<casesPerTerritory).flatMap { number in
            let first = 500_000 + (place * casesPerTerritory + number) * 2
            return cards(of: number, in: territory, [People.person(first), People.person(first + 1)])
        }
        return Array((check(cases, in: territory) + checked[place]).prefix(perTerritory))
    }

    /// Pairs of different cards with one id, for each territory. In every second pair, their kinds differ, too.
    static let withReusedIDs: [[[CheckedDocument]]] = territories.enumerated().map { place, territory in
        (0..<4).map { pair in
            (0..<2).map { side in
                let number = casesPerTerritory + pair * 2 + side
                let person = People.person(600_000 + place * 100 + number)
                let all = cards(of: number, in: territory, [person], article: side == 0 ? "CC-191" : "CC-188")
                var document = check(all, in: territory)[pair % 2 * side]
                document.document = "reused-\(pair)"
                return document
            }
        }
    }

    private static func check(_ cards: [String], in territory: String) -> [CheckedDocument] {
        var checker = Checker(catalogue: catalogue)
        let context = CheckContext(territory: territory, receivedMilliseconds: noon)
        return cards.map { card in
            guard case .accepted(let document) = checker.check(Array(card.utf8), in: context) else {
                preconditionFailure("the checker refuses \(card)")
            }
            return document
        }
    }

    /// Records of the first suspect and of the decision in each case of a territory.
    static func suspects(in place: Int) -> [(suspect: RecordID, decision: RecordID)] {
        (0..<casesPerTerritory).map { number in
            func record(_ card: Int) -> RecordID {
                let document = withCases[place][number * 3 + card]
                return RecordID(name: document.sender + "/" + document.document)
            }
            return (record(0), record(2))
        }
    }

    /// Returns a card for each suspect, and the decision that ends the case for all of them.
    private static func cards(of number: Int, in territory: String, _ suspects: [Person], article: String = "CC-191")
        -> [String]
    {
        let name = "\(territory.lowercased())-case-\(number)"
        func card(_ kind: String, _ unit: String, _ suffix: String, day: String, _ fields: String) -> String {
            """
            {"doc_id":"\(name)-\(suffix)","form_code":"\(kind)","kind":"NEW","branch":"CRIM","unit":"\(unit)",\
            "sender_subject":"\(territory)-PD-01","sender_unit":"1","official":"1","event_date":"2026-01-12",\
            "doc_date":"\(day)","region":"\(territory)","case_no":"\(name)","confidentiality":"SERVICE",\
            "ground":"1",\(fields)}
            """
        }
        let persons = suspects.map { person in
            """
            "iin":"\(person.iin)","surname":"\(person.surname)","name":"\(person.name)",\
            "patronymic":"\(person.patronymic)","birth_date":"\(person.born.text)"
            """
        }
        let cards = zip(suspects, persons).enumerated().map { place, one in
            card(
                "CR-2", "PERSON", "person-\(place)", day: "2026-01-14",
                """
                "status":"SUSP","articles":[{"code":"\(article)"}],"person":{\(one.1),"identity_kind":"EST",\
                "sex":"\(one.0.isWoman ? "F" : "M")","citizenship":"KZ","birth_place":{"country":"KZ"}}
                """)
        }
        let decision = card(
            "CR-3", "CASE", "decision", day: "2026-01-26",
            """
            "decision":"TERM-R","ground_article":"35","decision_date":"2026-01-26","registered_on":"2026-01-12",\
            "per_person":[\(persons.map { "{\($0)}" }.joined(separator: ","))]
            """)
        return cards + [decision]
    }
}
