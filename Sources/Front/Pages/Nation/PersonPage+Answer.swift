import Contract
import Law
import Sheets

extension PersonPage {
    /// Returns whether the person is wanted.
    func headline(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        if let check = try wantedCheck(in: kept) { return WantedView(form.visit).banner(check.wanted) }
        let found = try PersonFindAnswer(json: kept.answer)
        let chosen = found.subjects.count > 1 ? chosen(in: found, form.visit) : nil
        return WantedView(form.visit).banner(WantedAnswer(found, about: chosen))
    }

    /// Returns nil if the visitor has asked for the full response.
    private func wantedCheck(in kept: KeptAnswers.Kept) throws(ContractError) -> WantedCheckAnswer? {
        kept.field(Self.scope) == Self.onlyWanted ? try WantedCheckAnswer(json: kept.answer) : nil
    }

    /// Returns the person whom the visitor has picked from the list, or about whom a decision was sent.
    private func chosen(in found: PersonFindAnswer, _ visit: Visit) -> SubjectAnswer? {
        let part = visit.field("part").split(separator: "-").first.map(String.init)
        guard let number = visit.query["subject"] ?? part else { return nil }
        return found.subjects.first { ([$0.subject] + $0.linked).contains(number) }
    }

    /// Returns the only subject, or the subject that the visitor chose, or a list without details.
    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let visit = form.visit
        let words = AuditedReadWords(visit)
        if let check = try wantedCheck(in: kept) {
            return Self.fullResponse(about: Self.facts(kept.field), kept, visit) + words.freshness(check.freshness)
        }
        let found = try PersonFindAnswer(json: kept.answer)
        let freshness = words.freshness(found.freshness) + words.derivation(found.derivedPercent)
        if let subject = chosen(in: found, visit) {
            let back: HTML = "<p><a href=\"\(visit.link(path))?answer=\(kept.key)\">\(visit(Self.allFound))</a></p>"
            return "\(back, if: found.subjects.count > 1)\(SubjectView(subject, kept, form).html)\(freshness)"
        }
        let others = found.leftOut > 0 ? FactWords.leftOut(found.leftOut, in: visit.language) : visit(Self.cut)
        let cut: HTML = found.isCut ? "<p class=\"remark warn\">\(others)</p>" : ""
        if found.subjects.isEmpty {
            let nobody: HTML = "<div class=\"panel\"><h2>\(visit(Self.nobody))</h2></div>"
            let isComplete =
                WantedAnswer(found, about: nil).isComplete && found.conflicts.isEmpty && found.derivedPercent == nil
            return "\(cut)\(nobody, if: isComplete)\(freshness)"
        }
        if found.subjects.count == 1 { return "\(cut)\(SubjectView(found.subjects[0], kept, form).html)\(freshness)" }
        return "\(cut)\(list(found, kept, visit))\(freshness)"
    }

    private func list(_ found: PersonFindAnswer, _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let rows: [HTML] = found.subjects.map { subject in
            let mark = WantedView(visit).mark(WantedAnswer(found, marking: subject))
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
                <tr><th scope="row">\(mark)<a href="\(address)">\(name)</a>\(other)</th>\
                <td>\(subject.birth.map(words.day) ?? "–")</td><td>\(places.joined(separator: ", "))</td></tr>
                """
        }
        let table = AuditedReadText.table(visit(Self.choose), [Self.fullName, Self.birth, Self.places], rows, visit)
        return "<div class=\"panel\"><h2>\(visit(Self.choose))</h2>\(table)</div>"
    }

    private static let hasPerhaps = Labels(
        en: "possible match with another person", kk: "басқа деректермен де есепте тұруы мүмкін",
        ru: "возможно, учтён и под другими данными")
    private static let nobody = Labels(
        en: "No person or organisation was found", kk: "Адам да, ұйым да табылмады", ru: "Никто не найден")
    private static let choose = Labels(
        en: "There are several matches. Choose one to see the details",
        kk: "Бірнешеуі табылды. Толығырақ көру үшін біреуін таңдаңыз",
        ru: "Найдено несколько. Выберите, чтобы увидеть подробности")
    private static let places = Labels(en: "Territories of records", kk: "Жазбалар аумақтары", ru: "Территории записей")
    private static let allFound = Labels(en: "← All results", kk: "← Барлық табылғандар", ru: "← Все найденные")
}
