import Contract
import Law
import Reports

/// Names and notes of the breakdowns by article.
extension FormFigures {
    /// Returns the name of a value of a breakdown. An article that the code list lacks gets its number.
    func labels(of code: String, in cut: IndicatorHead.Cut) -> Labels {
        guard let list = cut.codeList.flatMap(edition.codeList), list.code(code) == nil,
            code.hasPrefix(list.numberPrefix), heads.contains(where: { $0.articleCut(in: edition)?.name == cut.name })
        else { return cut.labels(of: code, in: edition) }
        let number = list.numberLabels(of: code)
        guard edition.offences?.articles.attempts.contains(code) == true else { return number }
        return Labels(
            en: "preparation or attempt (\(number.en))", kk: "дайындалу не оқталу (\(number.kk))",
            ru: "приготовление или покушение (\(number.ru))")
    }

    /// Names the parts for which the node has only a code.
    mutating func nameBareCodes(in language: Language) {
        for (place, part) in report.parts.enumerated() where part.codeLabel == part.code {
            guard let cut = cut(of: part) else { continue }
            report.parts[place].codeLabel = labels(of: part.code, in: cut)[language]
        }
    }

    /// Explains the articles of an indicator that counts registrations; nil for any other indicator.
    func articleNote(of head: IndicatorHead) -> Labels? {
        guard head.articleCut(in: edition) != nil, let kind = edition.offences?.kind,
            let indicator = form.indicators.first(where: { $0.code == head.code }), !indicator.readsOffenceState,
            !indicator.sources.isEmpty, indicator.sources.allSatisfy({ $0.kind == kind })
        else { return nil }
        let code = head.code
        return Labels(
            en: """
                In «\(head.labels.en)» (\(code)), registrations count under the cited articles, with attempts \
                included: attempted murder counts as murder.
                """,
            kk: """
                «\(head.labels.kk)» (\(code)) көрсеткішінде тіркеулер көрсетілген баптар бойынша, оқталуларды қоса \
                саналады: адам өлтіруге оқталу адам өлтіру ретінде саналады.
                """,
            ru: """
                В показателе «\(head.labels.ru)» (\(code)) регистрации считаются по указанным статьям, включая \
                покушения: покушение на убийство считается как убийство.
                """)
    }
}

extension CodeList {
    /// Returns `Art. 188` for `CC-188`. The code of an unfinished offence has the number of its article.
    func numberLabels(of article: String) -> Labels {
        let number = number(of: article)
        return Labels(en: "Art.\u{A0}\(number)", kk: "\(number)-бап", ru: "ст.\u{A0}\(number)")
    }
}
