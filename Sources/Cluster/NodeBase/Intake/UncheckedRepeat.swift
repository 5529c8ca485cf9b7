import Law

extension DraftStore {
    package var lacksRecords: Bool { false }
}

extension Problem {
    /// Warning on a document that a node registers while it is being rebuilt.
    static let uncheckedRepeat: Problem = {
        var problem = Problem(
            code: "D010", path: "doc_id",
            message: Labels(
                en: "this node has not yet received all records, so the document may already have another number",
                kk: "бұл торап барлық жазбаны әлі алған жоқ, сондықтан құжаттың басқа нөмірі болуы мүмкін",
                ru: "узел ещё не получил все записи, поэтому у документа уже может быть другой номер"),
            remedy: Labels(
                en: "no action is needed: an identical document counts once, and both numbers find it",
                kk: "ештеңе істеудің қажеті жоқ: бірдей құжат бір рет есептеледі және екі нөмірмен де табылады",
                ru: "ничего делать не нужно: одинаковый документ учитывается один раз и находится по обоим номерам"))
        problem.severity = .warning
        return problem
    }()
}
