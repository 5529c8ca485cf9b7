import Contract
import Law

/// Decision of an official whether two subjects are one person.
enum SubjectDecision {
    static let one = DecisionForm.Choice(
        "link", Labels(en: "They are one person", kk: "Бұл – бір адам", ru: "Это одно лицо"))
    static let two = DecisionForm.Choice(
        "unlink", Labels(en: "They are two persons", kk: "Бұл – екі адам", ru: "Это два разных лица"))

    /// - Parameter visit: its part is the numbers of both subjects: `17-204`.
    static func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let numbers = visit.field("part").split(separator: "-").compactMap { UInt64($0) }
        let decision = visit.field("decision")
        guard numbers.count == 2, [one.value, two.value].contains(decision) else {
            throw .invalid("The form names no two subjects. Nothing was changed.")
        }
        let request = PersonDecisionRequest(
            first: numbers[0], second: numbers[1], decision: decision, basis: visit.field("basis"))
        let answer: DecisionAnswer = try await visit.node.ask(.decidePersons, body: request)
        guard answer.joinedBy.isEmpty else { return stillJoined }
        return decision == one.value ? joined : separate
    }

    private static let joined = Labels(
        en: "Decided: one person. Their register entries are now shown together.",
        kk: "Шешім қабылданды: бір адам. Есепке алу жазбалары енді бірге көрсетіледі.",
        ru: "Решено: одно лицо. Записи учётов теперь показываются вместе.")
    static let stillJoined = Labels(
        en: "This link is undone, but other links still join the two. Search again to see them.",
        kk: "Бұл байланыс жойылды, бірақ екеуін басқа байланыстар әлі біріктіреді. Оларды көру үшін қайта іздеңіз.",
        ru: "Эта связь отменена, но двоих ещё объединяют другие связи. Чтобы увидеть их, повторите поиск.")
    private static let separate = Labels(
        en: "Decided: two different persons.", kk: "Шешім қабылданды: екі бөлек адам.", ru: "Решено: два разных лица.")
}
