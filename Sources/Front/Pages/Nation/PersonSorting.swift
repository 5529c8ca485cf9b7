import Contract
import Law

/// Form in which an official says, for all subjects of a question at once, who is one person.
enum PersonSorting {
    /// Value of the field `decision`, beside those of `SubjectDecision`.
    static let decision = "sort"
    private static let prefix = "subject-"

    /// Returns the form, or the result if the decision was made.
    static func html(_ sides: [ConflictAnswer.Side], _ kept: KeptAnswers.Kept, _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let part = ([decision] + sides.map(\.subject)).joined(separator: "-")
        // No choice is made before, because only the official can say who is one person.
        let choices = [("", "–")] + (1...sides.count).map { (String($0), "\(visit(person)) \($0)") }
        return DecisionForm.html(part, [], kept, form) { own in
            let rows: [HTML] = sides.map { side in
                let name = "\(side.subject) \(side.name)"
                let label = Labels(en: name, kk: name, ru: name)
                return own.choice(prefix + side.subject, label, choices, isOptional: false)
            }
            return "\(AuditedReadForm.hidden("decision", decision))<p class=\"note\">\(visit(meaning))</p>\(rows)"
        }
    }

    /// - Parameter visit: its part is `sort` and the numbers of all subjects: `sort-12-15-18`.
    static func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let subjects = visit.field("part").split(separator: "-").compactMap { UInt64($0) }
        let chosen = subjects.map { visit.field(prefix + String($0)) }
        guard !subjects.isEmpty, !chosen.contains("") else {
            throw .invalid("Not every subject has a person. Nothing was changed. Choose one for each.")
        }
        let persons = Set(chosen).sorted().map { person in
            zip(subjects, chosen).filter { $0.1 == person }.map(\.0)
        }
        let request = PersonSortRequest(persons: persons, basis: visit.field("basis"))
        let _: DecisionAnswer = try await visit.node.ask(.sortPersons, body: request)
        return done
    }

    static let person = Labels(en: "Person", kk: "Адам", ru: "Лицо")
    private static let meaning = Labels(
        en: "Choose the same person for all subjects that are one person.",
        kk: "Бір адам болып табылатын субъектілерге бірдей адамды таңдаңыз.",
        ru: "Субъектам, которые являются одним лицом, укажите одно и то же лицо.")
    private static let done = Labels(
        en: "Decided for all subjects in this group.",
        kk: "Осы сұрақтың барлық субъектісі бойынша шешім қабылданды.",
        ru: "Решено по всем субъектам этого вопроса.")
}
