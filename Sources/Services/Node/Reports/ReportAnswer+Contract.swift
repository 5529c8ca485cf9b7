import Contract
import Law

extension ReportAnswer {
    var answer: ReportRunAnswer {
        var answer = ReportRunAnswer(
            form: form, name: name, period: period, edition: edition.text, position: position,
            moment: moment.map(Moments.text) ?? "", freshness: freshness.map(frontier),
            figures: figures.filter { $0.cut == nil }.map(Self.figure),
            parts: figures.compactMap { figure in
                figure.cut.map {
                    .init(figure: Self.figure(figure), cut: $0.name, code: $0.code, codeLabel: $0.label)
                }
            },
            checks: checks.map { check in
                ReportRunAnswer.Check(
                    code: check.code, severity: check.isError ? "E" : "W", message: check.message,
                    indicator: check.indicator, territory: check.territory, cut: check.cut, expected: check.expected,
                    found: check.found)
            },
            placed: placed.map { placing in
                let changes = placing.changes.map { change in
                    ReportRunAnswer.Placing.Change(
                        indicator: change.indicator, territory: change.territory, before: Self.number(change.before),
                        after: Self.number(change.after))
                }
                return ReportRunAnswer.Placing(
                    revision: UInt64(placing.revision), act: placing.act, date: placing.date.text, note: placing.note,
                    changes: changes)
            })
        if openQuestions > 0 { answer.openQuestions = UInt64(openQuestions) }
        answer.missing = missing
        answer.unfinished = unfinished
        answer.sections = sections
        answer.section = section
        return answer
    }

    private func frontier(_ frontier: Frontier) -> ReportRunAnswer.Frontier {
        let through = frontier.acceptedMilliseconds
        return ReportRunAnswer.Frontier(
            territory: frontier.territory, frontier: frontier.frontier, through: through.map(Moments.text) ?? "",
            ageSeconds: through.flatMap { through in moment.map { ($0 - min($0, through)) / 1_000 } })
    }

    private static func figure(_ figure: Figure) -> ReportRunAnswer.Figure {
        ReportRunAnswer.Figure(
            indicator: figure.indicator, label: figure.label, unit: figure.unit, territory: figure.territory,
            value: number(figure.value), period: figure.period, handedInBy: figure.handedInBy)
    }

    private static func number(_ value: Value?) -> JSONValue {
        switch value {
        case .integer(let integer): .integer(integer)
        case .decimal(let unscaled, let scale): .number(Decimals.text(unscaled: unscaled, scale: scale))
        case .text(let text): .string(text)
        case .day(let day): .string(day.text)
        case .flag(let flag): .bool(flag)
        case .time, .group, .unknown, nil: .null
        }
    }
}
