package import Law

/// Figures that the public gets after the cards or the counting rules of a published period have changed.
package enum PublishedChange: String, Sendable {
    /// The published ones.
    case kept
    /// The published ones, without the changed breakdowns and sums, whose earlier facts the centre no longer has.
    case reduced
    /// The present ones, for a period that was published only in parts, which cannot be added up as published.
    case recounted
    /// The published ones, without the breakdowns and sums that the present counting rules cannot check.
    case formerRules = "former-rules"
    /// Those of the present counting rules, for a period that overlaps publications under other rules.
    case presentRules = "present-rules"

    package var words: Labels {
        switch self {
        case .kept:
            Labels(
                en: "These are the figures as published. The data have changed since, so a revision can follow",
                kk: "Бұл – жарияланған сандар. Содан бері деректер өзгерді, сондықтан олар қайта қаралуы мүмкін",
                ru: "Это цифры в опубликованном виде. С тех пор данные изменились, поэтому возможен пересмотр")
        case .reduced:
            Labels(
                en: "These are the figures as published. Breakdowns and sums whose data have changed await a revision",
                kk: "Бұл – жарияланған сандар. Деректері өзгерген бөліністер мен сомалар қайта қаралған соң беріледі",
                ru: "Это цифры в опубликованном виде. Разрезы и суммы с изменившимися данными ожидают пересмотра")
        case .recounted:
            Labels(
                en: "These figures include changes after publication, so they differ from the published months",
                kk: "Бұл сандарда жарияланғаннан кейінгі өзгерістер бар, сондықтан олар жарияланған айлардан өзгеше",
                ru: "Эти цифры учитывают изменения после публикации, поэтому отличаются от опубликованных месяцев")
        case .formerRules:
            Labels(
                en: """
                    These are the figures as published. The counting rules have changed since, and the present count \
                    can differ. Breakdowns and sums that can no longer be checked are withheld
                    """,
                kk: """
                    Бұл – жарияланған сандар. Содан бері есептеу ережелері өзгерді, қазіргі есеп өзгеше болуы мүмкін. \
                    Енді тексеру мүмкін емес бөліністер мен сомалар көрсетілмейді
                    """,
                ru: """
                    Это цифры в опубликованном виде. С тех пор правила подсчёта изменились, и нынешний подсчёт может \
                    отличаться. Разрезы и суммы, которые больше нельзя проверить, не показаны
                    """)
        case .presentRules:
            Labels(
                en: "The counting rules have changed since the publication. These figures follow the present rules",
                kk: "Жарияланғаннан кейін есептеу ережелері өзгерді. Бұл сандар қазіргі ережелермен есептелген",
                ru: "После публикации правила подсчёта изменились. Эти цифры посчитаны по нынешним правилам")
        }
    }
}

extension ReportRunAnswer {
    /// Notices about the differences between these figures and the publication of their period.
    var publicationMarks: [Labels?] {
        let isRecounted = hasNewRules && checks.contains(where: \.isChange)
        let change = sincePublication.flatMap(PublishedChange.init) ?? (isRecounted ? .presentRules : nil)
        let codes = unfiled.joined(separator: ", ")
        let added = Labels(
            en: "These indicators are not part of the publication: \(codes)",
            kk: "Мына көрсеткіштер жарияланымға кірмейді: \(codes)",
            ru: "Эти показатели не входят в публикацию: \(codes)")
        return [change?.words, unfiled.isEmpty ? nil : added]
    }
}

extension ReportRunAnswer.Check {
    /// True if the figure differs from the published one.
    package var isChange: Bool { code == "V906" }
}
