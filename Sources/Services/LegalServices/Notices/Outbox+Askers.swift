import CentreState
import Law
import NodeBase
import Records
import StoreBase
import TerritoryShard

extension Outbox {
    /// Returns the notice to the bodies that have asked about the persons of a matter before it. Their answers can rest
    /// on data that are blocked now. Nil if nobody has asked.
    func notice(toAskersOf matter: PersonalRegister.Matter) throws(NodeError) -> Draft? {
        guard let text = notices?.code("RECALL-" + matter.state.rawValue.uppercased())?.labels else { return nil }
        let (store, kinds) = (queries.store, questionKinds)
        let lines = try NodeError.translated(store.personalData.lines(of: matter.parts))
        var questions: [String: Set<String>] = [:]
        for subject in Set(lines.flatMap(\.subjects)) {
            let person = try NodeError.translated(store.subjects.subject(subject, showsBlocked: true))
            for line in person.records where kinds.contains(line.kind) && !line.isCancelled {
                let stored = try NodeError.translated(store.records.record(at: line.anchor))
                guard let record = stored.flatMap(queries.read), let number = record.confirmed,
                    let question = record.documents.first, Day(milliseconds: question.stamp.milliseconds) <= matter.day
                else { continue }
                questions[question.entry.sender, default: []].insert(ConfirmedNumber(number).text)
            }
        }
        var draft = Draft(kind: "recall", day: matter.day, subjects: [])
        var papers = draft.papers
        for (sender, numbers) in questions.sorted(by: { $0.key < $1.key }) {
            write(text, to: [sender], in: &draft) { _ in
                ["act": matter.act.number, "questions": numbers.sorted().joined(separator: ", ")]
            }
            papers += draft.papers
        }
        draft.papers = papers
        return papers.isEmpty ? nil : draft
    }

    /// Card kinds by which bodies ask about persons.
    private var questionKinds: Set<String> {
        let proceedings = queries.law.catalogue.all(\.proceedings, by: \.code, on: today).filter { proceeding in
            proceeding.steps.contains { $0.answer?.content == .person }
        }
        return Set(proceedings.map(\.opening))
    }
}
