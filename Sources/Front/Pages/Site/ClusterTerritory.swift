import Contract
import Law

/// Page of a territory as the centre sees it.
struct ClusterTerritory: Page {
    let path = "cluster/{territory}"
    let operations: [Contract.Operation] = [.showStatus]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let code = visit.name("territory")
        let status: ClusterStatusAnswer = try await visit.node.ask(.showStatus)
        guard case .centre(let centre) = status, centre.territories.contains(where: { $0.territory == code }) else {
            throw .noSuchPage(visit)
        }
        let nodes = centre.territories.filter { $0.territory == code }
        let place = ClusterWords.place(code, visit)
        let close: HTML = "<p><a href=\"\(visit.link("cluster/\(code)/close"))\">\(visit(CloseTerritory.title))</a></p>"
        let mayClose = visit.may(.changeBody) && nodes.contains { $0.flow != .closed }
        let worst = nodes.max { $0.flow < $1.flow }.map { ClusterWords.stateName($0, visit) } ?? ""
        let heading = place + ": " + worst
        let content: HTML = """
            <div class="head wide"><p class="over"><a href="\(visit.link("cluster"))">\(visit(Cluster.title))</a> \
            · \(code)</p>
            <h1>\(heading)</h1></div>\
            <div class="wide stack">\(nodes.map { panel($0, visit) })\(close, if: mayClose)</div>
            """
        return .page(title: place, content)
    }

    private func panel(_ one: TerritoryAnswer, _ visit: Visit) -> HTML {
        var rows: [(Labels, String)] = [
            (CommonWords.node, one.node),
            (Self.contact, ClusterWords.age(one.lastContactSeconds, visit)),
            (Cluster.waiting, one.backlog.map { visit.number(Int(clamping: $0)) } ?? "–"),
            (Self.received, visit.number(Int(clamping: one.frontier))),
        ]
        if let cap = one.cap { rows.append((Self.cap, text(cap, visit))) }
        let reported = one.report.map { NodeReportRows(report: $0, visit: visit).all } ?? []
        let shown: [HTML] =
            rows.map { name, text in "<dt>\(visit(name))</dt><dd>\(text)</dd>" }
            + reported.map { row in "<dt>\(visit(row.name))</dt><dd>\(row.html)</dd>" }
        let seating: HTML =
            one.seating.map { seating in
                let sentence = visit.language.sentence(Sentence(seating.sentence))
                let next = visit.language.sentence(Sentence(seating.next))
                return "<div class=\"known\"><p class=\"warn\">\(sentence) \(next)</p></div>"
            } ?? .empty
        let refusal: HTML =
            one.refusalWarning.map { "<div class=\"known\">\(ClusterWords.warning($0, visit))</div>" } ?? .empty
        return """
            <section class="panel">\(refusal)\(seating)<dl class="given">\
            <dt>\(visit(CommonWords.state))</dt><dd>\(ClusterWords.state(one, visit))</dd>\(shown)</dl></section>
            """
    }

    private func text(_ cap: LineCapAnswer, _ visit: Visit) -> String {
        var parts: [String] = []
        if let bytes = cap.bytesPerSecond { parts.append(visit.number(Int(clamping: bytes)) + " " + visit(Self.rate)) }
        if let from = cap.from, let to = cap.to { parts.append("\(from)–\(to)") }
        return (parts + [visit(cap.isOpen ? Self.open : Self.closed)]).joined(separator: ", ")
    }

    private static let contact = Labels(en: "Last contact", kk: "Соңғы байланыс", ru: "Последняя связь")
    private static let received = Labels(
        en: "Entries at the centre", kk: "Орталыққа жеткен жазбалар", ru: "Записей в центре")
    private static let cap = Labels(en: "Bandwidth limit", kk: "Желі шегі", ru: "Ограничение линии")
    private static let rate = Labels(en: "B/s", kk: "байт/с", ru: "байт/с")
    private static let open = Labels(
        en: "transfer window is open", kk: "дерек қазір жіберіледі", ru: "данные сейчас передаются")
    private static let closed = Labels(
        en: "waiting for the transfer window", kk: "дерек өз уақытын күтуде", ru: "данные ждут своего времени")
}
