package import Law

/// Record with unresolved conflicting values on which a result rests. The mark names fields, and never their values.
package struct ConflictMark: PlainAnswer, DescribedValue {
    package static let schema = Schema("ConflictMark", Self.self)

    /// Confirmed number of the record.
    package var record: String
    package var kind: String
    /// Dotted paths. A conflict about a cancellation has the path `kind`.
    package var fields: [String]
    /// True if the resolution can decide whether the person is wanted, or what an officer must do.
    package var affectsWanted: Bool

    package init(record: String, kind: String, fields: [String], affectsWanted: Bool) {
        self.record = record
        self.kind = kind
        self.fields = fields
        self.affectsWanted = affectsWanted
    }

    /// Code of the remark on a register entry with such records. A client that does not know it treats it as a doubt.
    package static let code = "conflicting-values"

    /// Sentence for certificates and letters. Their readers may not see the records, so it names none.
    package static let notice = Labels(
        en: """
            CONFLICTING VALUES: this document rests on a record with contradictory corrections. The result can change \
            when an officer resolves the conflict.
            """,
        kk: """
            МӘНДЕР ҚАЙШЫ: бұл құжат түзетулері бір-біріне қайшы жазбаға негізделген. Қызметкер қайшылықты шешкенде \
            нәтиже өзгеруі мүмкін.
            """,
        ru: """
            ПРОТИВОРЕЧИВЫЕ ЗНАЧЕНИЯ: документ основан на записи с противоречащими исправлениями. Результат может \
            измениться, когда сотрудник устранит расхождение.
            """)

    package static let label = Labels(en: "conflicting values", kk: "мәндер қайшы", ru: "противоречивые значения")
}

extension [ConflictMark] {
    /// Returns a text such as "conflicting values: № 2026/00000012 (Measure)".
    func text(_ catalogue: Catalogue, on day: Day, in language: Language) -> String {
        let records = prefix(5).map { mark in
            let labels = mark.fields.map { path in
                catalogue.find(on: day) { $0.kind(mark.kind)?.field(path: path)?.labels }?[language] ?? path
            }
            return "№ \(mark.record)" + (labels.isEmpty ? "" : " (\(labels.joined(separator: ", ")))")
        }
        let rest = count > records.count ? " +\(count - records.count)" : ""
        return "\(ConflictMark.label[language]): \(records.joined(separator: ", "))\(rest)"
    }
}

extension SubjectAnswer.Account {
    package var conflicts: [ConflictMark] { grounds.flatMap(\.conflicts) }
}
