import Contract
import Law
import NodeBase
import Reports
import StoreBase

extension ReportOperations {
    /// Returns figures for the public with their declaration. They are those of the filing, so a filing under former
    /// rules makes them unofficial. Officers see the present count instead.
    func declaringAsFiled(_ answer: ReportRunAnswer, in language: Language) -> ReportRunAnswer {
        guard let period = ReportSeries(answer.period)?.periods.last,
            let form = law.catalogue.edition(on: period.lastDay).form(answer.form)
        else { return answer }
        var declared = answer
        declared.declaration = ReportDeclaration(
            FormDeclaration(form, from: period.firstDay, isFormerCount: answer.hasNewRules), in: language)
        return declared
    }
}
