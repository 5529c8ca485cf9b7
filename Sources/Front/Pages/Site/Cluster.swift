import Contract
import Law

/// State of the centre and of all territories, or of this territory's node.
struct Cluster: Page {
    let path = "cluster"
    let operations: [Contract.Operation] = [.showStatus, .showNode]
    let menu: MenuEntry? = MenuEntry(title, place: 800)

    static let title = Labels(en: "Nodes", kk: "Тораптар", ru: "Узлы")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let status: ClusterStatusAnswer = try await visit.node.ask(.showStatus)
        let node: NodeStatusAnswer = try await visit.node.ask(.showNode)
        let state: HTML =
            switch status {
            case .centre(let centre):
                members(centre, visit) + territories(centre.territories, visit)
            case .territory(let own): territory(own, visit)
            }
        let heading = Self.heading(status, node).map { visit($0) }.joined(separator: " ")
        let isOnWall = visit.query["screen"] != nil
        let content: HTML = """
            \(ClerkWords(visit).head(heading, over: visit(Self.title)))
            <div class="wide stack"\(" data-reload=\"60\"", if: isOnWall)>\(state)\
            \(NodePanel(node: node, visit: visit).html)
            <p class="note"><a href="\(visit.link(isOnWall ? path : path + "?screen"))">\
            \(visit(isOnWall ? Self.withMenu : Self.forWall))</a></p>
            <p class="note"><a href="\(visit.link("cluster/settings"))">\(visit(ClusterSettings.title))</a></p></div>
            """
        return .page(title: visit(Self.title), content)
    }

    /// Returns whether cards arrive. A stopped centre comes first, because no territory has a line then.
    private static func heading(_ status: ClusterStatusAnswer, _ node: NodeStatusAnswer) -> [Labels] {
        switch status {
        case .centre(let centre):
            let (voters, live, spare) = voters(of: centre)
            guard spare >= 0 else { return [hasStopped] }
            return (live < voters ? [ClusterWords.lost(voters - live, of: voters)] : [])
                + ClusterWords.heading(Arrivals(centre.territories))
        case .territory(let own):
            return [node.health?.stalledSeconds != nil ? stalledLine : own.isConnected ? hasLine : hasNoLine]
        }
    }

    // MARK: Centre

    /// Counts the voters, the live ones, and those that can still fail. The last is negative if the centre has stopped.
    private static func voters(of centre: CentreStatusAnswer) -> (all: Int, live: Int, spare: Int) {
        let voters = centre.members.filter { $0.role == "voter" }
        let live = voters.count { $0.state != unreachable }
        return (voters.count, live, centre.leader == nil ? -1 : live - (voters.count / 2 + 1))
    }

    private func members(_ centre: CentreStatusAnswer, _ visit: Visit) -> HTML {
        let (voters, live, spare) = Self.voters(of: centre)
        // A node that cannot be reached is first and marked. Its last known position says nothing now.
        let lost = centre.members.filter { $0.state == Self.unreachable }
        let rows: [HTML] = (lost + centre.members.filter { $0.state != Self.unreachable }).map { member in
            let isLost = member.state == Self.unreachable
            let state: HTML = "\(visit.name(of: .node, member.state))"
            let applied = isLost ? "–" : visit.number(Int(clamping: member.applied))
            let trouble: HTML =
                member.trouble.map {
                    "<p class=\"remark bad\">\(visit.language.sentence(Sentence($0)))</p>"
                } ?? .empty
            return """
                <tr><th scope="row">\(member.name)\(trouble)</th><td>\(visit.name(of: .node, member.role))</td>\
                <td>\(isLost ? "<span class=\"remark bad\">\(state)</span>" : state)</td>\
                \(report(member.report, visit))<td class="num">\(applied)</td></tr>
                """
        }
        let columns = [CommonWords.node, Self.role, CommonWords.state] + NodeReportRows.columns + [Self.applied]
        let table = table(columns, rows, visit)
        let verdict = spare < 0 ? Self.stopped : spare == 0 ? Self.noSpare : Self.healthy
        return """
            <section class="panel"><h2>\(visit(CommonWords.centre))</h2>
            <div class="known"><p\(" class=\"warn\"", if: spare <= 0)><b>\(visit(verdict))</b> \
            \(visit(Self.connected)) \(live) / \(voters).</p></div>\
            \(DerivationPasses(passes: centre.derivationPasses, visit: visit).html)\(table)
            <p class="note"><a href="\(visit.link("cluster/members"))">\(visit(ClusterMembers.title))</a></p></section>
            """
    }

    private func territories(_ all: [TerritoryAnswer], _ visit: Visit) -> HTML {
        let rows: [HTML] = all.urgentFirst.map { one in
            let waiting = one.backlog.map { visit.number(Int(clamping: $0)) } ?? "–"
            return """
                <tr><th scope="row"><a href="\(visit.link("cluster/" + one.territory))">\
                \(ClusterWords.place(one.territory, visit))</a>\(all.hasSibling(of: one) ? " " + one.node : "")</th>\
                <td>\(ClusterWords.state(one, visit))</td>\
                <td>\(ClusterWords.age(one.lastContactSeconds, visit))</td>\
                \(report(one.report, visit))<td class="num">\(waiting)</td></tr>
                """
        }
        let columns =
            [CommonWords.territory, CommonWords.state, Self.contact] + NodeReportRows.columns + [Self.waiting]
        return """
            <section class="panel"><h2>\(visit(Self.territories))</h2>\(table(columns, rows, visit))</section>
            """
    }

    private func report(_ report: NodeReportAnswer?, _ visit: Visit) -> [HTML] {
        guard let report else { return NodeReportRows.columns.map { _ in "<td>\(visit(FieldWords.notKnown))</td>" } }
        return NodeReportRows(report: report, visit: visit).main.map { "<td>\($0.html)</td>" }
    }

    /// Returns a table whose last column has numbers.
    private func table(_ columns: [Labels], _ rows: [HTML], _ visit: Visit) -> HTML {
        let heads: [HTML] = columns.map {
            "<th scope=\"col\"\(" class=\"num\"", if: $0 == columns.last)>\(visit($0))</th>"
        }
        let names = columns.map { visit($0) }
        let lines = rows.map { $0.namingCells(names) }
        return """
            <div class="scroll"><table class="table words">\
            <thead><tr>\(heads)</tr></thead><tbody>\(lines)</tbody></table></div>
            """
    }

    // MARK: Territory

    private func territory(_ own: TerritoryStatusAnswer, _ visit: Visit) -> HTML {
        """
        <section class="panel"><h2>\(ClusterWords.place(own.territory, visit))</h2>
        <dl class="given">
        <dt>\(visit(Self.waiting))</dt><dd>\(visit.number(Int(clamping: own.backlog)))</dd>
        <dt>\(visit(Self.lastEntry))</dt><dd>\(visit.number(Int(clamping: own.last)))</dd>
        <dt>\(visit(Self.address))</dt><dd>\(own.centreAddress)</dd></dl></section>
        """
    }

    private static let unreachable = "unreachable"
    private static let forWall = Labels(
        en: "Wall display: no menu, refreshed every minute",
        kk: "Қабырғадағы экранға: мәзірсіз, минут сайын жаңарады",
        ru: "Для экрана на стене: без меню, обновляется каждую минуту")
    private static let withMenu = Labels(en: "With the menu", kk: "Мәзірмен", ru: "С меню")
    private static let healthy = Labels(
        en: "Healthy: the centre can tolerate a node failure.",
        kk: "Бәрі дұрыс: бір торап істен шықса да, орталық жұмыс істейді.",
        ru: "Всё в порядке: центр работает и при отказе узла.")
    private static let noSpare = Labels(
        en: "The centre is available, but one more failure will stop it.",
        kk: "Орталық жұмыс істеп тұр, бірақ тағы бір торап істен шықса, ол тоқтайды.",
        ru: "Центр работает, но ещё один отказ остановит его.")
    private static let stopped = Labels(
        en: "The centre has stopped: start the unreachable nodes. Territories can still register cards.",
        kk: "Орталық тоқтап тұр: қолжетімсіз тораптарды іске қосыңыз. Аумақтар тіркей береді.",
        ru: "Центр остановился: запустите недоступные узлы. Территории продолжают регистрацию.")
    private static let hasStopped = Labels(
        en: "The centre has stopped.", kk: "Орталық тоқтап тұр.", ru: "Центр остановился.")
    private static let connected = Labels(
        en: "Voters connected:", kk: "Байланыстағы дауыс беруші тораптар:", ru: "Голосующих узлов на связи:")
    private static let role = Labels(en: "Role", kk: "Рөлі", ru: "Роль")
    private static let applied = Labels(en: "Log position", kk: "Журналдағы орны", ru: "Позиция журнала")
    private static let territories = Labels(en: "Territories", kk: "Аумақтар", ru: "Территории")
    private static let contact = Labels(en: "Last contact", kk: "Соңғы байланыс", ru: "Последняя связь")
    static let waiting = Labels(en: "Pending entries", kk: "Күтіп тұрған жазбалар", ru: "Ожидают отправки")
    private static let hasLine = Labels(
        en: "Connected to the centre.", kk: "Орталықпен байланыс бар.", ru: "Связь с центром есть.")
    private static let stalledLine = Labels(
        en: "Connected to the centre, but replication is stalled.",
        kk: "Орталықпен байланыс бар, бірақ күтіп тұрған карточкалар жетпей тұр.",
        ru: "Связь с центром есть, но ожидающие карточки не доходят.")
    private static let hasNoLine = Labels(
        en: "No connection to the centre. You can still register cards.",
        kk: "Орталықпен байланыс жоқ. Тіркеу жалғасуда.",
        ru: "Нет связи с центром. Регистрация продолжается.")
    private static let lastEntry = Labels(en: "Last entry", kk: "Соңғы жазба", ru: "Последняя запись")
    private static let address = Labels(en: "Address of the centre", kk: "Орталықтың мекенжайы", ru: "Адрес центра")
}
