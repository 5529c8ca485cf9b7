extension Form {
    /// Sections of a form that are tables of an official report, counted by its instruction.
    package struct Official: Hashable, Sendable {
        /// Issuer, date and number of the act that approved the report.
        package var act: Labels
        /// Names of the tables as the act has them, such as "sections 1 and 1-1".
        package var names: Labels
        /// Codes of the sections.
        package var sections: [String]
        /// Number of all tables of the report.
        package var total: Int
    }
}

/// Statement of what a form's figures are: tables of an official report, or Esep's own indicators.
package struct FormDeclaration: Hashable, Sendable {
    /// The raw value is the name in answers.
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case official
        case own
        /// A form with official tables, for a period that does not begin in January.
        case otherPeriod = "other_period"
        /// Figures that were filed under counting rules which have since been replaced.
        case formerCount = "former_count"
    }

    package let kind: Kind
    /// Nil unless `kind` is `official`.
    package let official: Form.Official?
    private let form: Form

    /// - Parameter firstDay: first day of the period; nil for the form as such.
    package init(_ form: Form, from firstDay: Day? = nil, isFormerCount: Bool = false) {
        if isFormerCount {
            kind = .formerCount
        } else if form.official == nil {
            kind = .own
        } else {
            kind = (firstDay?.civil.month ?? 1) == 1 ? .official : .otherPeriod
        }
        official = kind == .official ? form.official : nil
        self.form = form
    }

    /// Short statement for lists, without a full stop.
    package var summary: Labels {
        guard let official else { return Self.ownIndicators }
        let (names, total) = (official.names, official.total)
        return Labels(
            en: "Official: \(names.en) (\(official.sections.count) of \(total) tables)",
            kk: "Ресми: \(names.kk) (\(total) кестенің \(official.sections.count) кестесі)",
            ru: "Официальные таблицы: \(names.ru) (\(official.sections.count) из \(total))")
    }

    /// Heading for the form's indicators, which are no official table in any form.
    package var titleOfIndicators: Labels {
        let own = Self.ownIndicators
        guard !form.code(in: .en).isEmpty else {
            // A form outside the schedule has no official report on its subject.
            return form.dueDay == nil ? own : Self.joined(own, Self.onThisSubject, by: "")
        }
        return Labels(
            en: "\(own.en) on the subject of form No. \(form.code(in: .en))",
            kk: "\(own.kk): № \(form.code(in: .kk)) нысанның тақырыбы бойынша",
            ru: "\(own.ru) по тематике формы № \(form.code(in: .ru))")
    }

    /// Whole statement, in sentences.
    package var words: Labels {
        let first = official.map { Self.joined(summary, $0.act, by: ", ") } ?? titleOfIndicators
        return Self.joined(first, explanation, by: ". ")
    }

    private var explanation: Labels {
        switch kind {
        case .official:
            Labels(
                en: "The indicators are Esep's own summary, and are no table of that report.",
                kk: "Көрсеткіштер — жүйенің өз жиынтығы, олар бұл есептің кестесі емес.",
                ru: "Показатели — собственная сводка системы, а не таблица этого отчёта.")
        case .own:
            Labels(en: "They are not an official report.", kk: "Бұл ресми есеп емес.", ru: "Это не официальный отчёт.")
        case .otherPeriod:
            Labels(
                en: "They are not the official report, which counts from 1 January.",
                kk: "Бұл ресми есеп емес: ол 1 қаңтардан бастап саналады.",
                ru: "Это не официальный отчёт: он считается с 1 января.")
        case .formerCount:
            Labels(
                en: """
                    They were filed under former counting rules, and are not the official report. Do not compare them \
                    with figures that follow the present rules.
                    """,
                kk: """
                    Олар бұрынғы санау ережелерімен орналастырылған және ресми есеп емес. Оларды қазіргі ережелермен \
                    есептелген сандармен салыстырмаңыз.
                    """,
                ru: """
                    Они размещены по прежним правилам подсчёта и не являются официальным отчётом. Не сравнивайте их с \
                    цифрами, посчитанными по нынешним правилам.
                    """)
        }
    }

    private static let ownIndicators = Labels(
        en: "Esep's own indicators", kk: "Жүйенің өз көрсеткіштері", ru: "Собственные показатели системы")

    private static let onThisSubject = Labels(
        en: " on the subject of this form", kk: ": осы нысанның тақырыбы бойынша", ru: " по тематике этой формы")

    private static func joined(_ first: Labels, _ second: Labels, by mark: String) -> Labels {
        Labels(en: first.en + mark + second.en, kk: first.kk + mark + second.kk, ru: first.ru + mark + second.ru)
    }
}
