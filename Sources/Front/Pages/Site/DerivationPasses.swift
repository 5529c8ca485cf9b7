import Contract
import Law

/// Progress of the passes in which the centre derives its registers again, with what waits for each of them.
struct DerivationPasses {
    let passes: [DerivationPassAnswer]
    let visit: Visit

    var html: HTML {
        guard !passes.isEmpty else { return .empty }
        let lines: [HTML] = passes.map { pass in
            let (name, waiting) =
                pass.pass == .search ? (Self.search, Self.noVerdict) : (Self.other, Self.noCertificate)
            // The smallest unit is a minute.
            let left = pass.remainingSeconds.map { "≈ " + ClusterWords.duration(max(60, $0), visit) }
            let text = "\(visit(name)): \(pass.percent) %. \(visit(Self.timeLeft)): \(left ?? visit(Self.unknown))"
            // A short unit can end with a full stop.
            return "<p class=\"warn\">\(text.hasSuffix(".") ? text : text + ".") \(visit(waiting))</p>"
        }
        return "<div class=\"known\">\(lines)</div>"
    }

    private static let search = Labels(
        en: "Rebuilding the search registers", kk: "Іздеу есептері қайта құрылып жатыр",
        ru: "Розыскные учёты формируются заново")
    private static let other = Labels(
        en: "Rebuilding the other registers", kk: "Басқа есептер қайта құрылып жатыр",
        ru: "Остальные учёты формируются заново")
    private static let timeLeft = Labels(en: "Time left", kk: "Қалған уақыт", ru: "Осталось")
    private static let unknown = Labels(en: "not known yet", kk: "әзірге белгісіз", ru: "пока неизвестно")
    private static let noVerdict = Labels(
        en: "Until then, no check says “Not wanted”.", kk: "Оған дейін тексеру «Іздеуде жоқ» деп жауап бермейді.",
        ru: "До этого проверка не отвечает «В розыске не значится».")
    private static let noCertificate = Labels(
        en: "Until then, no certificate is issued.", kk: "Оған дейін анықтамалар берілмейді.",
        ru: "До этого справки не выдаются.")
}
