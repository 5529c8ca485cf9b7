import Law

/// Names of forms. Official names are long: `Form of the report № 1-M "On registered criminal offences"`.
enum FormTexts {
    /// Returns the part of an official name that says the subject.
    static func subject(_ labels: Labels, _ language: Language) -> String {
        var text = labels[language]
        if let open = text.firstIndex(of: "\""), let close = text.lastIndex(of: "\""), open < close {
            text = String(text[text.index(after: open)..<close])
        }
        if language == .en, text.hasPrefix("On ") { text = String(text.dropFirst(3)) }
        return text.capitalizedFirst
    }

    /// Returns code and subject of a form.
    static func name(of form: Form, _ language: Language) -> String {
        [form.code(in: language), subject(form.labels, language)].filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// Returns the key of the form that the address names.
    static func key(in visit: Visit) -> String { visit.catalogue.formKey(visit.name("form")) }

    /// Returns the name of a territory; for the code of the whole country, its name.
    static func territory(_ code: String, _ visit: Visit) -> String {
        territory(code, in: visit.catalogue)[visit.language]
    }

    static func territory(_ code: String, in catalogue: Catalogue) -> Labels {
        catalogue.newest.region(code)?.labels ?? (code == "KZ" ? whole : Labels(en: code, kk: code, ru: code))
    }

    static let whole = Labels(en: "The whole country", kk: "Бүкіл ел", ru: "Вся страна")
    static let period = Labels(en: "Period", kk: "Кезең", ru: "Период")
    static let figure = Labels(en: "Figure", kk: "Көрсеткіш", ru: "Показатель")
    static let unit = Labels(en: "Unit", kk: "Бірлігі", ru: "Единица")
    static let form = Labels(en: "Form", kk: "Нысан", ru: "Форма")
    static let show = Labels(en: "Show", kk: "Көрсету", ru: "Показать")
    static let change = Labels(en: "Change, %", kk: "Өзгеріс, %", ru: "Изменение, %")
}
