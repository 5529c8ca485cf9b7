import Contract
import Law

/// Last known condition of a territory's node, as columns of the list of territories and as rows of its own page.
struct NodeReportRows {
    /// Value with its name. A value that needs an operator soon is marked.
    struct Row {
        var name: Labels
        var text: String
        var isUrgent = false

        var html: HTML { isUrgent ? "<span class=\"remark warn\">\(text)</span>" : "\(text)" }
    }

    let report: NodeReportAnswer
    let visit: Visit

    /// Free space and days below which an operator should act. The alerts have the same limits.
    private static let littleSpace: UInt64 = 1 << 30
    private static let fewDays: Int64 = 60
    private static let oldBackup: Int64 = 7 * 86_400_000

    static let columns = [NodePanel.version, NodePanel.disk, NodePanel.certificate, NodePanel.backup]

    /// Values in the order of `columns`.
    var main: [Row] {
        let days = report.certificateDays(at: visit.now)
        return [
            Row(name: NodePanel.version, text: report.release),
            Row(
                name: NodePanel.disk, text: report.diskFreeBytes.map { ClusterWords.bytes($0, visit) } ?? "–",
                isUrgent: (report.diskFreeBytes ?? .max) < Self.littleSpace),
            Row(
                name: NodePanel.certificate,
                text: days.map { visit.number(Int(clamping: $0)) + " " + visit(ClusterWords.days) } ?? "–",
                isUrgent: (days ?? .max) < Self.fewDays),
            row(NodePanel.backup, report.backup, isDue: true),
        ]
    }

    var all: [Row] {
        var rows = main + [row(Self.rehearsal, report.rehearsal, isDue: false)]
        if let copies = report.copies {
            let since = report.oneCopySince.map { " (\(AuditedReadWords(visit).moment($0)))" } ?? ""
            rows.append(Row(name: NodePanel.copies, text: "\(copies)" + since, isUrgent: copies < 2))
        }
        if let error = report.lastError {
            let text = AuditedReadWords(visit).moment(error.at) + ": " + error.text
            rows.append(Row(name: Self.error, text: text))
        }
        return rows + [Row(name: Self.reported, text: AuditedReadWords(visit).moment(report.at))]
    }

    /// - Parameter isDue: true if the task must succeed every week.
    private func row(_ name: Labels, _ outcome: NodeReportAnswer.Outcome?, isDue: Bool) -> Row {
        guard let outcome else { return Row(name: name, text: "–") }
        let none = outcome.hasFailedSince ? "–" : visit(Self.never)
        let last = outcome.succeededAt.map { AuditedReadWords(visit).moment($0) } ?? none
        let age = Int64(clamping: visit.now) - (NodeReportAnswer.milliseconds(outcome.succeededAt) ?? 0)
        let text = outcome.hasFailedSince ? last + ", " + visit(Self.failed) : last
        return Row(name: name, text: text, isUrgent: outcome.hasFailedSince || isDue && age > Self.oldBackup)
    }

    private static let rehearsal = Labels(
        en: "Last restore test", kk: "Соңғы сынақ қалпына келтіру", ru: "Последнее пробное восстановление")
    private static let error = Labels(en: "Last error", kk: "Соңғы қате", ru: "Последняя ошибка")
    private static let reported = Labels(en: "Reported", kk: "Хабарланған уақыты", ru: "Сообщено")
    private static let never = Labels(en: "never", kk: "болған жоқ", ru: "не было")
    private static let failed = Labels(
        en: "a later attempt failed", kk: "содан бері сәтсіз", ru: "с тех пор не удалось")
}
