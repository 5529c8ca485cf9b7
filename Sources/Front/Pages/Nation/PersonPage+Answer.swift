import Contract
import Law

extension PersonPage {
    /// Returns the only subject, or the subject that the visitor chose, or a list without details.
    func answer(_ kept: KeptAnswers.Kept, _ form: LookForm) throws(ContractError) -> HTML {
        let found = try PersonFindAnswer(json: kept.answer)
        let visit = form.visit
        let part = visit.field("part").split(separator: "-").first.map(String.init)
        let chosen = visit.query["subject"] ?? part
        let words = LookWords(visit)
        let freshness = words.freshness(found.freshness) + words.derivation(found.derivedPercent)
        // A decision can be about two subjects that are linked with the chosen one.
        if let chosen, let subject = found.subjects.first(where: { ([$0.subject] + $0.linked).contains(chosen) }) {
            let back: HTML = "<p><a href=\"\(visit.link(path))?answer=\(kept.key)\">\(visit(Self.allFound))</a></p>"
            return "\(back, if: found.subjects.count > 1)\(SubjectView(subject, kept, form).html)\(freshness)"
        }
        let others = found.leftOut > 0 ? FactWords.leftOut(found.leftOut, in: visit.language) : visit(Self.cut)
        let cut: HTML = found.isCut ? "<p class=\"remark warn\">\(others)</p>" : ""
        if found.subjects.isEmpty {
            return "\(cut)<div class=\"panel\"><h2>\(visit(Self.nobody))</h2></div>\(freshness)"
        }
        if found.subjects.count == 1 { return "\(cut)\(SubjectView(found.subjects[0], kept, form).html)\(freshness)" }
        return "\(cut)\(list(found.subjects, kept, visit))\(freshness)"
    }

    private func list(_ subjects: [SubjectAnswer], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let words = LookWords(visit)
        let rows: [HTML] = subjects.map { subject in
            let address = visit.link(path) + "?answer=\(kept.key)&subject=\(subject.subject)"
            var places: [String] = []
            for place in subject.records.map({ words.territory($0.territory) })
            where subject.blocks.isEmpty && !places.contains(place) {
                places.append(place)
            }
            let hints = [
                subject.foundBy.map { FactWords.foundBy($0, in: visit.language) },
                subject.isOtherSpelling && subject.foundBy == nil ? visit(Self.otherSpelling) : nil,
                subject.perhaps.isEmpty ? nil : visit(Self.hasPerhaps),
            ]
            let other: [HTML] = hints.compactMap(\.self).map { "<br><span class=\"hint\">\($0)</span>" }
            let hidden = subject.blocks.isEmpty ? visit(Self.noName) : words.blocked(by: subject.blocks)
            let name = subject.names.first ?? hidden
            return """
                <tr><th scope="row"><a href="\(address)">\(name)</a>\(other)</th>\
                <td>\(subject.birth.map(words.day) ?? "–")</td><td>\(places.joined(separator: ", "))</td></tr>
                """
        }
        let table = LookText.table(visit(Self.choose), [Self.fullName, Self.birth, Self.places], rows, visit)
        return "<div class=\"panel\"><h2>\(visit(Self.choose))</h2>\(table)</div>"
    }

    private static let hasPerhaps = Labels(
        en: "perhaps the same as another person", kk: "бәлкім, басқа адаммен бір адам",
        ru: "возможно, одно лицо с другим")
    private static let nobody = Labels(
        en: "No person or organisation was found", kk: "Адам да, ұйым да табылмады", ru: "Никто не найден")
    private static let choose = Labels(
        en: "Several were found. Choose one to see the details",
        kk: "Бірнешеуі табылды. Толығырақ көру үшін біреуін таңдаңыз",
        ru: "Найдено несколько. Выберите, чтобы увидеть подробности")
    private static let places = Labels(en: "Territories of records", kk: "Жазбалар аумақтары", ru: "Территории записей")
    private static let allFound = Labels(en: "← All found", kk: "← Барлық табылғандар", ru: "← Все найденные")
}
