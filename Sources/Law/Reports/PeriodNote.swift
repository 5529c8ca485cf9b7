package import Law

/// Explanation of a period that is not the official one, such as a single month of a cumulative form.
extension FormCounting {
    /// The period from January with the same end; nil if this period is that one, or if the form is not cumulative.
    package var officialPeriod: ReportPeriod? { form.isCumulative && !period.isCumulative ? period.cumulative : nil }

    /// True if a figure depends on the state of offences at the end of the period. Its months then do not add up.
    package var readsOffenceState: Bool { form.indicators.contains(where: \.readsOffenceState) }

    /// Returns what the period counts; nil for a period from January.
    ///
    /// - Parameter isByFormerRules: true for filed figures that today's rules do not describe.
    package func periodNote(isByFormerRules: Bool = false) -> Labels? {
        guard officialPeriod != nil else { return nil }
        let (alone, states) = (Self.alone, Self.states)
        guard readsOffenceState, !isByFormerRules else { return alone }
        return Labels(en: alone.en + " " + states.en, kk: alone.kk + " " + states.kk, ru: alone.ru + " " + states.ru)
    }

    private static let alone = Labels(
        en: "This is not the official period, which is cumulative from January.",
        kk: "Бұл ресми кезең емес: ресми есеп қаңтардан бастап өспелі қорытындымен жасалады.",
        ru: "Это не официальный период: официальный отчёт ведётся нарастающим итогом с января.")
    private static let states = Labels(
        en: """
            It counts the offences registered in this period and not removed by its end, and the decisions entered \
            in it and still in force at its end. So the months do not add up to the year.
            """,
        kk: """
            Осы күндері тіркеліп, олардың соңында есептен шығарылмаған құқық бұзушылықтар және осы күндері енгізіліп, \
            олардың соңында күшінде қалған шешімдер саналады. Сондықтан айлардың қосындысы жылға тең емес.
            """,
        ru: """
            Считаются правонарушения, зарегистрированные в эти дни и не снятые с учёта к их концу, и решения, \
            введённые в эти дни и действующие на их конец. Поэтому сумма месяцев не равна году.
            """)
}
