import Contract
import Law

/// Control totals that an officer types beside a file. If they differ from the file, nothing is registered (V014).
struct ImportTotals {
    let visit: Visit

    private static let names: [(name: String, label: Labels)] = [
        ("documents", Labels(en: "cards", kk: "карточка", ru: "карточек")),
        ("persons", Labels(en: "persons", kk: "адам", ru: "лиц")),
        ("amount", Labels(en: "sum of all amounts", kk: "барлық соманың қосындысы", ru: "общая сумма")),
    ]

    /// - Throws: `FileProblem` if a typed total cannot be read, or differs from the file.
    func check(_ file: ImportFile) throws(FileProblem) {
        let typed = Self.names.map { ($0.name, visit.field($0.name)) }.filter { !$0.1.isEmpty }
        guard !typed.isEmpty else { return }
        let control: ControlTotals
        do throws(ContractError) {
            control = try ControlTotals(reading: typed.map { $0 + "=" + $1 }.joined(separator: ", "))
        } catch {
            throw Self.unreadable
        }
        let counted = count(file)
        let pairs: [(Labels, String?, String)] = [
            (Self.names[0].label, control.documents.map(String.init), String(counted.documents)),
            (Self.names[1].label, control.persons.map(String.init), String(counted.persons)),
            (
                Self.names[2].label, control.amount.map { ControlTotals.text(hundredths: $0) },
                ControlTotals.text(hundredths: counted.amount)
            ),
        ]
        let different = pairs.compactMap { label, expected, found in
            expected.flatMap { $0 == found ? nil : visit(label) + ": " + $0 + " ≠ " + found }
        }
        guard different.isEmpty else { throw differing(different.joined(separator: ", ")) }
    }

    /// Counts as the node does. Each row is a document, also if its cells cannot be read.
    private func count(_ file: ImportFile) -> BatchTotals {
        var checker = Checker(catalogue: visit.catalogue)
        checker.totals = BatchTotals()
        let context = CheckContext(territory: nil, receivedMilliseconds: visit.now)
        for row in file.rows where row.isDocument { _ = checker.check(row.document, in: context) }
        var totals = checker.totals ?? BatchTotals()
        totals.documents = file.rows.count
        return totals
    }

    private func differing(_ numbers: String) -> FileProblem {
        let rule = visit.catalogue.edition(on: visit.today).rule("V014")
        func text(_ language: Language) -> String {
            let message = rule.map { CardRemarks.sentence($0.message[language]) } ?? ""
            return message + " " + numbers + "."
        }
        let remedy = rule?.remedy ?? Self.unreadable.remedy
        return FileProblem(
            Labels(en: text(.en), kk: text(.kk), ru: text(.ru)),
            remedy: Labels(
                en: CardRemarks.sentence(remedy.en), kk: CardRemarks.sentence(remedy.kk),
                ru: CardRemarks.sentence(remedy.ru)))
    }

    // MARK: Controls

    /// Returns a row of the form with an input for each total.
    var row: HTML {
        let inputs = Self.names.map { name, label -> HTML in
            let text: HTML = "<label for=\"\(name)\">\(visit(label))</label>"
            let width = name == "amount" ? "w-sum" : "w-s"
            let value = visit.field(name)
            let input: HTML = "<input class=\"\(width)\" id=\"\(name)\" name=\"\(name)\" value=\"\(value)\">"
            return "<div class=\"member\">\(text)\(input)</div>"
        }
        let legend: HTML = "<legend class=\"hidden\">\(visit(Self.title))</legend>"
        let optional: HTML = "<span class=\"opt\">\(visit(CardForm.optional))</span>"
        let name: HTML = "<span class=\"name\" aria-hidden=\"true\">\(visit(Self.title)) \(optional)</span>"
        let hint: HTML = "<p class=\"hint\">\(visit(Self.meaning))</p>"
        return "<fieldset class=\"row\">\(legend)\(name)<div class=\"answer\">\(inputs)\(hint)</div></fieldset>"
    }

    private static let title = Labels(en: "Control totals", kk: "Бақылау қорытындылары", ru: "Контрольные итоги")
    private static let meaning = Labels(
        en: "If one of them differs from the file, nothing is registered.",
        kk: "Біреуі файлға сәйкес келмесе, ештеңе тіркелмейді.",
        ru: "Если хотя бы один не совпадёт с файлом, ничего не регистрируется.")
    private static let unreadable = FileProblem(
        Labels(
            en: "A control total is not a number.", kk: "Бақылау қорытындысы сан емес.",
            ru: "Контрольный итог – не число."),
        remedy: Labels(
            en: "Enter digits only, or leave the field empty.", kk: "Оны цифрмен жазыңыз не өрісті бос қалдырыңыз.",
            ru: "Запишите его цифрами или оставьте поле пустым."))
}
