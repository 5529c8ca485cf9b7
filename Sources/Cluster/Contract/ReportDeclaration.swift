package import Law

/// Statement of what a report is: tables of an official report, or Esep's own indicators.
package struct ReportDeclaration: PlainAnswer {
    /// Name of a `FormDeclaration.Kind`.
    package var kind: String
    /// The statement in a few words, and in full.
    package var summary: String
    package var text: String
    /// Act that approved the official report, codes of the sections that are its tables, and the number of all its
    /// tables. All are absent unless `kind` is `official`.
    @OptionalMember package var act: String? = nil
    @OptionalMember package var tables: [String] = []
    @OptionalMember package var tablesInAct: UInt64? = nil

    package init(_ declaration: FormDeclaration, in language: Language) {
        kind = declaration.kind.rawValue
        summary = declaration.summary[language]
        text = declaration.words[language]
        act = declaration.official?.act[language]
        tables = declaration.official?.sections ?? []
        tablesInAct = declaration.official.map { UInt64(clamping: $0.total) }
    }
}

extension ReportRunAnswer {
    /// True if the figures are those of a filing under former counting rules.
    package var isFormerCount: Bool { declaration?.kind == FormDeclaration.Kind.formerCount.rawValue }
}
