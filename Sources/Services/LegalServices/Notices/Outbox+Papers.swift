import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Papers of the messages: notices to persons and bodies, and letters of proceedings.
extension Outbox {
    /// Content of a message, before the journal says what has happened to it.
    struct Draft {
        /// Languages of the law.
        static let languages: [Language] = [.kk, .ru]

        var kind: String
        var day: Day
        /// Last day for the delivery; nil for the next working day.
        var until: Day?
        var subjects: [SubjectNumber]
        /// True if the message would disclose an investigation.
        var isSecret = false
        var papers: [OutboxAnswer.Paper] = []
        /// Code of the state that a letter of a proceeding reports; empty for other messages.
        var state = ""
        /// Conflicts on which the paper for an addressee rests.
        var conflicts: [String: [ConflictMark]] = [:]
    }

    /// Code list with the texts of notices.
    var notices: CodeList? { queries.law.catalogue.find(on: today) { $0.codeList("data_notice") } }

    /// Returns the notice to the persons whose data an act has blocked, unblocked or destroyed. It has no paper if
    /// nobody knows any more whose data were destroyed.
    ///
    /// - Parameter isReleased: true if the persons may learn of the act although an investigation is open.
    func notice(of matter: PersonalRegister.Matter, isReleased: Bool) throws(NodeError) -> Draft? {
        guard [.blocked, .unblocked, .destroyed].contains(matter.state), let notices else { return nil }
        let lines = try NodeError.translated(store.personalData.lines(of: matter.parts))
        var draft = Draft(
            kind: matter.state.rawValue, day: matter.day, subjects: Set(lines.flatMap(\.subjects)).sorted())
        let persons =
            try matter.state == .destroyed ? addressees(ofDestruction: matter.number) : Addressees(of: lines, queries)
        guard !draft.subjects.isEmpty || !persons.all.isEmpty else { return nil }
        // The journal would lead from the matter to the subjects that stand in the destroyed records.
        if matter.state == .destroyed { draft.subjects = [] } else { draft.conflicts = persons.conflicts }
        draft.isSecret = !isReleased && persons.told.isEmpty
        guard let text = notices.code(draft.kind.uppercased())?.labels else { return draft }
        let addressees = isReleased || draft.isSecret ? persons.all : persons.told
        write(text, to: addressees, in: &draft) { _ in ["act": matter.act.number, "matter": String(matter.number)] }
        return draft
    }

    /// Returns the notice of a correction to those of its persons who may learn of the card; nil if there are none.
    func notice(ofCorrection number: UInt64) throws(NodeError) -> Draft? {
        guard let correction = try NodeError.translated(store.outbox.correction(number)) else { return nil }
        var draft = Draft(kind: "corrected", day: correction.day, subjects: [])
        guard let text = notices?.code(draft.kind.uppercased())?.labels else { return nil }
        let persons = try Addressees(correction.subjects, queries) { _, own throws(NodeError) in
            try queries.mayLearn(own, of: correction.anchor)
        }
        (draft.subjects, draft.conflicts) = (persons.subjects, persons.conflicts)
        write(text, to: persons.told, in: &draft) { _ in ["number": ConfirmedNumber(correction.number).text] }
        return draft.papers.isEmpty ? nil : draft
    }

    /// Returns the notice of a look whose ground, or a decision, permits it. It goes to the persons whom the officer
    /// would have seen without the secret cards, too.
    func notice(ofLook index: EntryIndex, isReleased: Bool) throws(NodeError) -> Draft? {
        let row = try NodeError.translated(store.journal.row(at: LogAddress(author: .centre, index: index)))
        let code = AccessNote.text(AccessNote.ground, in: row.opened)
        let ground = AuditedReadGround.all.first { $0.code == code }
        guard ground?.isTold == true || isReleased, let text = notices?.code("VIEWED")?.labels else { return nil }
        let body = queries.law.current.officers.officer(named: row.officer)?.body ?? ""
        let seen = row.subjects.map { SubjectNumber($0) }
        let persons = try Addressees(seen, queries) { _, own in
            isReleased ? own.wasKnown(at: row) : own.wasSeen(by: row)
        }
        // A decision is about one person. It warns no suspect whom the officer has seen beside that person.
        let isForAll = isReleased && persons.all.count == 1
        let addressees = isForAll ? persons.all : persons.told
        var draft = Draft(
            kind: row.action, day: Day(milliseconds: row.stamp.milliseconds),
            subjects: isForAll ? seen : persons.subjects, conflicts: persons.conflicts)
        write(text, to: addressees, in: &draft) {
            [
                "body": body.isEmpty ? OfficialPaper.anyOffice[$0] : body,
                "ground": ground?.labels[$0] ?? Self.unlisted[$0],
            ]
        }
        return draft.papers.isEmpty ? nil : draft
    }

    /// Ground of a look whose purpose an officer typed freely. It can name others, so no notice has it.
    static let unlisted = Labels(
        en: "this body names it on request", kk: "осы орган сұрауыңыз бойынша хабарлайды",
        ru: "этот орган сообщит его по Вашему запросу")

    var questions: QuestionLists {
        QuestionLists(
            cards: cards, store: store, proceedings: queries.law.catalogue.all(\.proceedings, by: \.code, on: today),
            today: today)
    }

    /// Returns a list of questions, with a paper for each official who answers for them.
    func notice(of list: QuestionLists.List) throws(NodeError) -> Draft? {
        var draft = Draft(kind: "asked", day: list.day, subjects: [])
        guard let text = notices?.code(draft.kind.uppercased())?.labels else { return nil }
        var papers: [OutboxAnswer.Paper] = []
        for part in try questions.parts(of: list) {
            write(text, to: [part.addressee], in: &draft, lists: ["questions": part.lines]) { _ in [:] }
            papers += draft.papers
        }
        draft.papers = papers
        return papers.isEmpty ? nil : draft
    }

    /// Adds a paper for each addressee.
    ///
    /// - Parameters:
    ///   - lists: values of several lines.
    ///   - values: returns what stands for the other names in braces.
    func write(
        _ text: Labels, titled title: Labels = Outbox.notice, to addressees: [String], in draft: inout Draft,
        lists: [String: [String]] = [:], values: (Language) -> [String: String]
    ) {
        let (day, law, conflicts) = (draft.day, queries.law.current, draft.conflicts)
        draft.papers = addressees.map { addressee in
            let papers = Draft.languages.map { language in
                let named = values(language)
                let content = LetterText.lines(text[language]) {
                    lists[$0] ?? [$0 == "date" ? day.words : named[$0] ?? ""]
                }
                let name = PaperNames(law).sender(addressee, in: law.catalogue.edition(on: day), language)
                let head = OfficialPaper.head(
                    number: named["act"] ?? named["number"] ?? "", day: day, from: "", to: name, in: language)
                let notice = conflicts[addressee]?.notice(in: language) ?? []
                return OfficialPaper(title: title[language], lines: head + notice + content).text(in: language)
            }
            return OutboxAnswer.Paper(to: OfficialPaper.escaped(addressee), text: papers.joined(separator: "\n"))
        }
    }

    static let notice = Labels(
        en: "Notice about personal data", kk: "Дербес деректер туралы хабарлама",
        ru: "Уведомление о персональных данных")

    /// Returns the letter about a card of a proceeding; nil if there is none.
    func letter(about anchor: Int64) throws(NodeError) -> Draft? {
        let stored = try NodeError.translated(store.records.record(at: anchor))
        guard let record = stored.flatMap(queries.read), let found = try cards.proceeding(of: record) else {
            return nil
        }
        let (proceeding, steps) = (found.state.proceeding, found.state.steps)
        let place = steps.firstIndex { found.record(of: $0).confirmed == record.confirmed }
        // A letter about the opening card asks for a step, and ends with it. A step that does not count has no letter.
        guard place != nil || (steps.isEmpty && record.kind.code == proceeding.opening),
            place.map({ !steps[$0].isOutdated }) ?? true,
            let state = proceeding.state(
                of: found.state.opening, after: Array(steps.prefix(place.map { $0 + 1 } ?? 0)), in: found.edition)
        else { return nil }
        let opening = found.opening
        let coded = LetterText(
            proceeding: proceeding, edition: found.edition, step: (record.kind, record.values),
            opening: (opening.kind, opening.values), number: found.numberOfLetter(about: state.last), until: state.until
        )
        let letter = PaperNames(queries.law.current).worded(coded)
        let officer = queries.law.current.officers.officer(of: record)
        let conflicts = try queries.valueConflicts.marks(numbers: [opening, record].compactMap(\.confirmed))
        let texts = Draft.languages.compactMap { language in
            letter.paper(
                in: language, on: state.last.accepted, from: officer?.body ?? "", signedBy: officer?.nameWithPost ?? "",
                warnings: conflicts.notice(in: language))
        }
        guard !texts.isEmpty else { return nil }
        var draft = Draft(kind: proceeding.code, day: state.last.accepted, until: state.until, subjects: [])
        draft.state = state.state.code
        // A block of the opening card hides the address.
        guard opening.restrictionsOfPersons.isEmpty else { return draft }
        if let number = opening.confirmed {
            draft.subjects = try NodeError.translating { () throws(StorageError) in
                let stored = try store.records.find(ConfirmedNumber(number).text)
                return try stored.map { stored throws(StorageError) in try store.records.subjects(of: stored.anchor) }
                    ?? []
            }
        }
        let names = Draft.languages.compactMap { letter.addressee(in: $0) }
        draft.papers = [
            OutboxAnswer.Paper(
                to: Set(names).count == 1 ? names[0] : names.joined(separator: " / "),
                text: texts.joined(separator: "\n"))
        ]
        return draft
    }
}
