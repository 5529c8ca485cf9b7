import Contract
import Law

/// State of the node that shows the page: version, disk, certificate, and work to do soon.
struct NodePanel {
    let node: NodeStatusAnswer
    let visit: Visit

    var html: HTML {
        var rows: [(Labels, String)] = [
            (CommonWords.state, visit.name(of: .node, node.state)), (Self.version, node.version),
            (Self.running, ClusterWords.duration(node.uptimeSeconds, visit)),
            (Self.disk, ClusterWords.bytes(node.diskFreeBytes, visit)),
            (Self.memory, ClusterWords.bytes(node.residentBytes, visit)),
            (Self.certificate, visit.number(Int(clamping: node.certificateDays)) + " " + visit(ClusterWords.days)),
            (Self.records, visit.number(Int(clamping: node.records))),
        ]
        if let copies = node.copies { rows.append((Self.copies, "\(copies)")) }
        if let backup = node.backup {
            rows.append((Self.backup, AuditedReadWords(visit).moment(backup.madeAt)))
        }
        if let pass = node.pageScan {
            let unchecked = pass.uncheckedFiles.joined(separator: ", ")
            let gap = unchecked.isEmpty ? "" : " (\(visit(Self.unchecked)): \(unchecked))"
            rows.append((Self.scan, AuditedReadWords(visit).moment(pass.completedAt) + gap))
        }
        let shown: [HTML] = rows.map { name, text in "<dt>\(visit(name))</dt><dd>\(text)</dd>" }
        let warnings = ([node.reason] + node.warnings).filter { !$0.isEmpty }.map { ClusterWords.warning($0, visit) }
        return """
            <section class="panel"><h2>\(visit(Self.title)): \(node.name)</h2>
            \("<div class=\"known\">\(warnings)</div>", if: !warnings.isEmpty)<dl class="given">\(shown)</dl></section>
            """
    }

    private static let title = Labels(en: "This node", kk: "Осы торап", ru: "Этот узел")
    static let version = Labels(en: "Version", kk: "Нұсқасы", ru: "Версия")
    private static let running = Labels(en: "Uptime", kk: "Жұмыс уақыты", ru: "Работает")
    static let disk = Labels(en: "Free disk space", kk: "Дискідегі бос орын", ru: "Свободно на диске")
    private static let memory = Labels(en: "Memory in use", kk: "Пайдаланылған жад", ru: "Занято памяти")
    static let certificate = Labels(
        en: "Certificate valid for", kk: "Сертификаттың қалған мерзімі", ru: "Сертификат действителен ещё")
    static let backup = Labels(
        en: "Last backup", kk: "Соңғы сақтық көшірме", ru: "Последняя резервная копия")
    static let copies = Labels(
        en: "Copies of each new card", kk: "Жаңа нөмірдің көшірмелері", ru: "Экземпляров нового номера")
    private static let scan = Labels(
        en: "Last check of the files", kk: "Файлдардың соңғы тексерілуі", ru: "Последняя проверка файлов")
    private static let unchecked = Labels(en: "not checked", kk: "тексерілмеген", ru: "не проверены")
    private static let records = Labels(en: "Records", kk: "Жазбалар", ru: "Записей")
}
