package import Law

/// A refusal in the words of the web pages, in all languages. The sentences of `ProblemAnswer` are for programs and for
/// users of commands, in English.
package struct ProblemWords: ContractValue, Hashable {
    /// Says what happened, and that nothing was done.
    package var detail: Labels
    /// Says what to do next on a page.
    package var remedy: Labels

    package init(_ detail: Labels, remedy: Labels) {
        self.detail = detail
        self.remedy = remedy
    }

    package init(json: JSONValue) throws(ContractError) {
        let fields = try JSONFields(json)
        self.init(try Self.labels(fields, "detail"), remedy: try Self.labels(fields, "remedy"))
    }

    package var json: JSONValue {
        .members(["detail": Self.json(of: detail), "remedy": Self.json(of: remedy)])
    }

    private static func labels(_ fields: JSONFields, _ name: String) throws(ContractError) -> Labels {
        let texts = try JSONFields(fields.value(name) ?? .null)
        return Labels(en: try texts.text("en"), kk: try texts.text("kk"), ru: try texts.text("ru"))
    }

    private static func json(of labels: Labels) -> JSONValue {
        .members(["en": .string(labels.en), "kk": .string(labels.kk), "ru": .string(labels.ru)])
    }

    /// Returns both sentences in one language.
    package subscript(language: Language) -> String { detail[language] + " " + remedy[language] }
}
