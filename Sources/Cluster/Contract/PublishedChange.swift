package import Law

/// Figures that the public gets after the cards of a published period have changed.
package enum PublishedChange: String, Sendable {
    /// The published ones.
    case kept
    /// The published ones, without the changed breakdowns and sums, whose earlier facts the centre no longer has.
    case reduced
    /// The present ones, for a period that was published only in parts, whose earlier facts the centre no longer has.
    case recounted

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
        }
    }
}

extension ReportRunAnswer.Check {
    /// True if the figure differs from the published one.
    package var isChange: Bool { code == "V906" }
}
