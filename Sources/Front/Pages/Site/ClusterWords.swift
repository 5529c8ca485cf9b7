import Contract
import Law
import Reports

/// Words for territories, and for spans of time.
enum ClusterWords {
    /// Returns the name of a territory.
    static func place(_ code: String, _ visit: Visit) -> String {
        visit.catalogue.find(on: visit.today) { $0.region(code) }.map { visit($0.labels) } ?? code
    }

    /// Returns a warning of a node. Nodes write it for the terminal, with the codes and days that commands take.
    static func warning(_ text: String, _ visit: Visit) -> HTML {
        let edition = visit.catalogue.newest
        func quoted(_ labels: Labels?) -> String? { labels.map { "«" + visit($0).capitalizedFirst + "»" } }
        // The first branch passes over commands.
        let named = text.replacing(/`[^`]*`|( list | collection |[ (])([\w-]+)(?=[ ):,]|\.(?: |$)|$)/) { match in
            guard let start = match.1, let word = match.2.map(String.init) else { return String(match.0) }
            let name: String? =
                switch start {
                case " list ": quoted(edition.codeList(word)?.labels)
                case " collection ": quoted(edition.collections.list.first { $0.key == word }?.labels)
                case "(": quoted(edition.kind(word)?.labels)
                default: word.contains("-") ? ReportPeriod(word).map { visit(PeriodWords.name($0)) } : nil
                }
            return String(start) + (name ?? visit.day(word))
        }
        return "<p class=\"warn\">\(visit.language.sentence(Sentence(named)))</p>"
    }

    /// Returns the heading of the list of territories, such as `18 of 20 territories without a line`.
    static func heading(_ arrivals: Arrivals) -> [Labels] {
        let (total, away, stalled) = (arrivals.total, arrivals.withoutLine, arrivals.stalled)
        let withoutLine = Labels(
            en: "\(away) of \(total) territories offline.",
            kk: "\(total) аумақтың ішінде байланысы жоғы: \(away).",
            ru: "Без связи территорий: \(away) из \(total).")
        let notArriving = Labels(
            en: "\(stalled) of \(total) territories with stalled replication.",
            kk: "\(total) аумақтың ішінде карточкалары жетпей тұрғаны: \(stalled).",
            ru: "Карточки не доходят от территорий: \(stalled) из \(total).")
        let fine = Labels(
            en: "\(total) of \(total) territories connected.", kk: "Байланыстағы аумақтар: \(total) / \(total).",
            ru: "На связи территорий: \(total) из \(total).")
        let none = Labels(
            en: "No territory has a node.", kk: "Бірде-бір аумақта торап жоқ.", ru: "Ни у одной территории нет узла.")
        guard away + stalled > 0 else { return [total > 0 ? fine : none] }
        return (away > 0 ? [withoutLine] : []) + (stalled > 0 ? [notArriving] : [])
    }

    static func lost(_ count: Int, of voters: Int) -> Labels {
        Labels(
            en: "\(count) of \(voters) voters of the centre unreachable.",
            kk: "Орталықтың қолжетімсіз тораптары: \(count) / \(voters).",
            ru: "Недоступно узлов центра: \(count) из \(voters).")
    }

    /// Returns the state of a territory's node, marked if its cards do not arrive.
    static func state(_ node: TerritoryAnswer, _ visit: Visit) -> HTML {
        let name = stateName(node, visit)
        return node.flow > .arriving ? "<span class=\"remark bad\">\(name)</span>" : "\(name)"
    }

    static func stateName(_ node: TerritoryAnswer, _ visit: Visit) -> String {
        if node.flow == .refused { return visit(refused) }
        if node.shownState == "closing" { return visit(closing) }
        return node.flow == .stalled ? visit(stalled) : visit.name(of: .node, node.state)
    }

    /// Returns the time since the last contact, such as `3 days ago`.
    static func age(_ seconds: UInt64?, _ visit: Visit) -> String {
        guard let seconds else { return visit(never) }
        guard seconds >= 60 else { return visit(now) }
        let text = duration(seconds, visit)
        return visit.language == .kk ? "\(text) бұрын" : visit.language == .ru ? "\(text) назад" : "\(text) ago"
    }

    /// Returns a span in its largest unit. Russian and Kazakh use short forms, which do not depend on the number.
    static func duration(_ seconds: UInt64, _ visit: Visit) -> String {
        let (count, unit) =
            switch seconds {
            case ..<3600: (seconds / 60, minutes)
            case ..<172_800: (seconds / 3600, hours)
            default: (seconds / 86_400, days)
            }
        return visit.number(Int(clamping: count)) + " " + visit(unit)
    }

    static func bytes(_ count: UInt64, _ visit: Visit) -> String {
        let mega = Int(clamping: count / 1_000_000)
        return mega < 10_000
            ? visit.number(mega) + " " + visit(megabytes) : visit.number(mega / 1000) + " " + visit(gigabytes)
    }

    private static let closing = Labels(en: "being closed", kk: "жабылып жатыр", ru: "закрывается")
    static let lacksEntries = Labels(en: "entries missing", kk: "жазбалар жетіспейді", ru: "не хватает записей")
    private static let refused = Labels(en: "log refused", kk: "журнал қабылданбайды", ru: "журнал не принимается")
    private static let stalled = Labels(
        en: "replication stalled", kk: "карточкалар жетпей тұр", ru: "карточки не доходят")
    private static let megabytes = Labels(en: "MB", kk: "МБ", ru: "МБ")
    private static let gigabytes = Labels(en: "GB", kk: "ГБ", ru: "ГБ")
    private static let minutes = Labels(en: "min", kk: "мин", ru: "мин")
    private static let hours = Labels(en: "h", kk: "сағ", ru: "ч")
    static let days = Labels(en: "days", kk: "күн", ru: "дн.")
    private static let now = Labels(en: "now", kk: "қазір", ru: "сейчас")
    private static let never = Labels(en: "never", kk: "болған жоқ", ru: "не было")
}
