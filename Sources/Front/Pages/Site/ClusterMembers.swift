import Contract
import Law

/// Nodes of the centre: whether each can be restarted now.
struct ClusterMembers: Page {
    let path = "cluster/members"
    let operations: [Contract.Operation] = [.listMembers, .checkCluster]

    static let title = Labels(
        en: "Can a node be restarted now?", kk: "Торапты қазір қайта іске қосуға бола ма?",
        ru: "Можно ли сейчас перезапустить узел?")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let members = try await visit.node.list(.listMembers, of: GroupMemberAnswer.self)
        let check: ClusterCheckAnswer = try await visit.node.ask(.checkCluster)
        let verdicts = Dictionary(check.verdicts.map { ($0.node, $0) }) { first, _ in first }
        let rows: [HTML] = members.map { member in
            row(member, verdicts[member.name], visit)
        }
        let warnings = (check.critical + check.otherWarnings).map { ClusterWords.warning($0, visit) }
        let columns = [CommonWords.node, Self.address, CommonWords.state, Self.behind, Self.restart]
        let table = AuditedReadText.table(visit(Self.title), columns, rows, visit)
        let content: HTML = """
            <div class="head wide"><p class="over"><a href="\(visit.link("cluster"))">\(visit(Cluster.title))</a></p>
            <h1>\(visit(Self.title))</h1></div><div class="wide"><section class="panel">
            <div class="known"><p>\(visit(Self.quorum)) \(check.quorum.description). \(visit(Self.live)) \
            \(check.live.description).</p>\(warnings)</div>\(table)<p class="note">\(visit(Self.how))</p>
            <pre tabindex="0"><code>sudo systemctl restart esep@NAME</code></pre></section></div>
            """
        return .page(title: visit(Self.title), content)
    }

    private func row(_ member: GroupMemberAnswer, _ verdict: ClusterCheckAnswer.Verdict?, _ visit: Visit) -> HTML {
        let isSafe = verdict?.isSafe ?? false
        return """
            <tr><th scope="row">\(member.name)</th><td>\(member.address)</td>\
            <td>\(visit.name(of: .node, member.role)), \(visit.name(of: .node, member.state))</td>\
            <td>\(member.behind.map { visit.number(Int(clamping: $0)) } ?? "–")</td>\
            <td><b>\(visit(Labels.word(for: isSafe)))</b><br>\
            <span class="hint">\(visit.language.sentence(Sentence(verdict?.why ?? "")))</span></td></tr>
            """
    }

    private static let address = Labels(en: "Address", kk: "Мекенжайы", ru: "Адрес")
    private static let behind = Labels(en: "Entries behind", kk: "Әлі алмаған жазбалары", ru: "Отставание, записей")
    private static let restart = Labels(en: "Restart now?", kk: "Қайта іске қосу?", ru: "Перезапустить?")
    private static let quorum = Labels(
        en: "Voters needed for a quorum:", kk: "Байланыста болуы тиіс дауыс беруші тораптар:",
        ru: "Должно быть на связи голосующих узлов:")
    private static let live = Labels(en: "Connected now:", kk: "Қазір байланыста:", ru: "Сейчас на связи:")
    private static let how = Labels(
        en: """
            You cannot restart a node from the web UI. For a graceful restart, run this command on the node's machine. \
            NAME is the name of the node:
            """,
        kk: """
            Тораптар беттен қайта іске қосылмайды. Тораптың машинасында мына команда оны дұрыс тоқтатып, қайта іске \
            қосады. NAME – тораптың аты:
            """,
        ru: """
            Узлы не перезапускаются со страниц. На машине узла эта команда корректно остановит его и запустит снова. \
            NAME – имя узла:
            """)
}
