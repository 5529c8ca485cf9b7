package import Contract
package import Law
import Sheets

/// Collects the pages of a register into a workbook, for the web UI and the command.
package struct RegisterWorkbook {
    private let catalogue: Catalogue
    private let language: Language
    private let filter: [String: String]
    private let today: Day
    private var writer = WorkbookWriter()
    private var count = 0
    private var total: UInt64?
    private var warnings: [Labels] = []
    private var isFinished = false
    /// Position of the next page. It remains set if the workbook is full before the list ends.
    package private(set) var cursor: String?
    /// Limit that bounds the memory of a node.
    var rowLimit = 50_000

    /// - Parameter filter: query of `listAccounts`.
    package init(_ catalogue: Catalogue, _ language: Language, filter: [String: String], after: String?, on day: Day) {
        (self.catalogue, self.language, self.filter, today) = (catalogue, language, filter, day)
        cursor = after
        writer.add(Self.heads.map { .text($0[language]) })
        if after != nil { warnings = [Self.continued] }
    }

    /// Query for the next page; nil if the workbook is finished.
    package var nextQuery: [String: String]? {
        var query = filter
        query["limit"] = String(ListPage.bulkRows)
        query["after"] = cursor
        return isFinished ? nil : query
    }

    package mutating func add(_ page: ListPage) throws(ContractError) {
        let list = try AccountListAnswer(json: page.json)
        for entry in list.entries { writer.add(row(entry).map { .text($0) }) }
        count += list.entries.count
        (cursor, total) = (page.next, total ?? page.total)
        isFinished = cursor == nil || count >= rowLimit
        let isStale = list.entries.contains { $0.derivedPercent != nil || $0.unreadRecords != nil }
        let all = [
            (Self.truncated, isFinished && cursor != nil), (AccountListPage.leftOut, !list.blocks.isEmpty),
            (Self.stale, isStale),
        ]
        for (warning, applies) in all where applies && !warnings.contains(warning) { warnings.append(warning) }
    }

    /// Lines above the table: day and filter, the number of entries, and the reasons why some can be missing.
    package var notes: [String] {
        let names = [
            ("type", Self.register), ("state", CommonWords.state), ("territory", CommonWords.territory),
            ("from", AccountListPage.from), ("to", AccountListPage.to), ("open", AccountListPage.onlyOpen),
            ("changed", AccountListPage.changedEntries),
        ]
        let conditions = names.compactMap { name, label in
            filter[name].map { $0 == "true" ? label[language] : "\(label[language]): \($0)" }
        }
        let whole = cursor == nil ? "" : total.map { " / \($0)" } ?? ""
        let head = ([today.text] + conditions).joined(separator: " · ")
        return [head, "\(Self.total[language]): \(count)\(whole)"] + warnings.map { $0[language] }
    }

    package var bytes: [UInt8] {
        var sheet = writer.sheet(named: Self.register[language])
        let top = notes.map { WrittenSheet.Row([.init(.text($0), width: Self.heads.count)]) }
        sheet.rows.insert(contentsOf: top, at: 0)
        (sheet.frozenRows, sheet.repeatedRows) = (top.count + 1, 0..<top.count + 1)
        return WorkbookWriter.bytes(of: [sheet])
    }

    private func row(_ entry: AccountAnswer) -> [String] {
        let states = catalogue.allAccountTypes.filter { $0.code == entry.type }.flatMap(\.states)
        let state = [entry.formerState, entry.state].compactMap(\.self).map { code in
            code == AccountType.cancelledState
                ? AuditedReadWords.cancelled[language] : states.last { $0.code == code }?.labels[language] ?? code
        }
        let facts = entry.search.map(WantedWords(catalogue, language, on: today).facts) ?? []
        var remarks = WantedWords(catalogue, language, on: today).remarks(entry.remarks, entry.grounds)
        if entry.isConflict { remarks.append(AccountView.disagrees[language]) }
        remarks += (entry.standing?.missing ?? []).map { $0.words(in: language) }
        remarks += (entry.search?.disputedBy ?? []).map { "\(Self.restricted[language]): \($0.act)" }
        let place = catalogue.newest.regions.first { $0.code == entry.territory }?.labels[language] ?? entry.territory
        let left = (entry.substance?.sums ?? []).map { "\(Self.unpaid[language]): \($0.left) \($0.currency)" }
        let standing = entry.standing.map { [$0.words(in: language)] } ?? []
        let details = standing + facts.map { "\($0.name): \($0.text)" } + left
        let cells: [String?] = [
            entry.number, WantedWords.subject(of: entry, in: language), state.joined(separator: " → "),
            remarks.joined(separator: "; "), place, entry.opened, entry.ended ?? entry.until,
            details.joined(separator: "; "), entry.basis.joined(separator: ", "),
        ]
        return cells.map { $0 ?? "" }
    }

    package static let total = Labels(en: "Total entries", kk: "Барлық жазба", ru: "Всего записей")
    private static let register = Labels(en: "Register", kk: "Есепке алу", ru: "Учёт")
    private static let unpaid = Labels(en: "Unpaid", kk: "Төленбеген", ru: "Не уплачено")
    private static let restricted = Labels(
        en: "Data are blocked", kk: "Деректер бұғатталған", ru: "Данные заблокированы")
    private static let heads = [
        CommonWords.number, AccountListPage.subject, CommonWords.state,
        Labels(en: "Warnings", kk: "Ескертулер", ru: "Предупреждения"), CommonWords.territory, AccountListPage.opened,
        Labels(en: "End", kk: "Аяқталуы", ru: "Окончание"), Labels(en: "Details", kk: "Мәліметтер", ru: "Сведения"),
        Labels(en: "Records", kk: "Жазбалар", ru: "Записи"),
    ]
    private static let truncated = Labels(
        en: "INCOMPLETE: more entries match than fit into one workbook. Filter by territory or day.",
        kk: "ТОЛЫҚ ЕМЕС: жазбалар бір кітапқа сыймайды. Аумақты не күндерді таңдаңыз.",
        ru: "НЕПОЛНЫЙ СПИСОК: записи не помещаются в одну книгу. Выберите территорию или дни.")
    private static let continued = Labels(
        en: "This workbook continues an earlier part of the list.", kk: "Бұл кітап – тізімнің жалғасы.",
        ru: "Эта книга – продолжение списка.")
    private static let stale = Labels(
        en: "Entries can be missing or outdated: the centre is recomputing them, or cannot read some records.",
        kk: "Тізім толық емес не ескі болуы мүмкін: орталық оны қайта есептеуде не кейбір жазбаны оқи алмайды.",
        ru: "Список может быть неполным или устаревшим: центр пересчитывает его или не может прочитать часть записей.")
}
