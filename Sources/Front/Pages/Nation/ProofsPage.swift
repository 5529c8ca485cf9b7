import Contract
import Law

/// Signed heads of the tree over all logs, and proofs that an entry is in it. A file from here is checked without a
/// node.
struct ProofsPage: Page {
    let path = "journal/proofs"
    let operations: [Contract.Operation] = [.listHeads, .proveEntry]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let heads: [HeadAnswer] = try await visit.node.list(.listHeads)
        if let size = visit.query["head"], let head = heads.first(where: { String($0.size) == size }) {
            return Self.file("head-\(size).txt", head.note)
        }
        return .page(title: visit(Self.title), Self.page(heads, AuditedReadForm(visit: visit)))
    }

    /// Makes a proof as a file.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            // People copy the size of a head with the spaces between its digits.
            let query = ["entry": visit.field("entry"), "since": visit.field("since").filter(\.isNumber)]
            let answer: ProofAnswer = try await visit.node.ask(
                .proveEntry, query: query.filter { !$0.value.isEmpty })
            return Self.file("proof-\(answer.log)-\(answer.index).txt", answer.proof)
        } catch {
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            let heads: [HeadAnswer] = try await visit.node.list(.listHeads)
            return .page(title: visit(Self.title), Self.page(heads, form), status: error.status)
        }
    }

    private static func file(_ name: String, _ text: String) -> PageReply {
        .file(name: name, type: "text/plain; charset=utf-8", Array(text.utf8))
    }

    private static func page(_ heads: [HeadAnswer], _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let content: HTML = """
            <div class="sheet"><section><h2>\(visit(prove))</h2>\(form.row("entry", entry, hint: entryHint))\
            \(form.row("since", since, hint: sinceHint, isOptional: true, more: " inputmode=\"numeric\""))</section>\
            <div class="bar"><button class="button first">\(visit(make))</button></div></div>
            """
        let table = AuditedReadText.table(
            visit(title), [time, size, signed, refused, nil], heads.map { row($0, visit) }, visit)
        let none: HTML = "<p>\(visit(noHead))</p>"
        return """
            \(AuditedReadText.head(visit(title), "\(visit(meaning))"))<div class="wide stack">\(form.summary)\
            \(visit.form(to: "journal/proofs", content))<div class="panel">\(heads.isEmpty ? none : table)</div></div>
            """
    }

    private static func row(_ head: HeadAnswer, _ visit: Visit) -> HTML {
        func territories(agreeing: Bool) -> String {
            let names = head.witnesses.filter { $0.agrees == agreeing }.map { FormTexts.territory($0.territory, visit) }
            return names.isEmpty ? "–" : names.joined(separator: ", ")
        }
        let address = visit.link("journal/proofs") + "?head=\(head.size)"
        return """
            <tr><th scope="row">\(AuditedReadWords(visit).moment(head.at))</th>\
            <td>\(visit.number(Int(clamping: head.size)))</td><td>\(territories(agreeing: true))</td>\
            <td>\(territories(agreeing: false))</td><td><a href="\(address)">\(visit(save))</a></td></tr>
            """
    }
}

extension ProofsPage {
    static let title = Labels(
        en: "Proofs for auditors", kk: "Аудиторларға арналған дәлелдер", ru: "Доказательства для аудитора")
    private static let meaning = Labels(
        en: """
            Every hour the centre signs a Merkle tree head over all logs. Store one elsewhere to detect later changes.
            """,
        kk:
            "Орталық сағат сайын журналдар қорытындысына қол қояды. Біреуін бөлек сақтаңыз: ол өзгерісті көрсетеді.",
        ru: "Центр каждый час подписывает итог журналов. Сохраните один вне системы: он покажет, меняли ли журналы.")
    private static let prove = Labels(
        en: "Prove that an entry is in the logs", kk: "Жазбаның журналда бар екенін дәлелдеу",
        ru: "Доказать, что запись есть в журналах")
    private static let entry = Labels(en: "Entry", kk: "Жазба", ru: "Запись")
    private static let entryHint = Labels(
        en: "Document number, or the log and index of an audit log entry: KZ-75/12",
        kk: "Құжаттың нөмірі немесе журнал мен жолдың нөмірі: KZ-75/12",
        ru: "Номер документа либо журнал и номер строки: KZ-75/12")
    private static let since = Labels(
        en: "Entries in your saved tree head", kk: "Сақталған қорытындыдағы жазбалар саны",
        ru: "Число записей в сохранённом итоге")
    private static let sinceHint = Labels(
        en: "Then the proof also shows that nothing was changed since",
        kk: "Онда содан бері өзгеріс болмағаны да дәлелденеді",
        ru: "Тогда будет доказано и то, что с тех пор ничего не изменено")
    private static let make = Labels(en: "Save the proof", kk: "Дәлелді сақтау", ru: "Сохранить доказательство")
    private static let save = Labels(en: "Save", kk: "Сақтау", ru: "Сохранить")
    private static let time = Labels(en: "Signed", kk: "Қол қойылған уақыты", ru: "Подписан")
    private static let size = Labels(en: "Entries", kk: "Жазбалар", ru: "Записей")
    private static let signed = Labels(en: "Countersigned by", kk: "Растаған аумақтар", ru: "Подтвердили")
    private static let refused = Labels(en: "Refused by", kk: "Қабылдамаған аумақтар", ru: "Отклонили")
    private static let noHead = Labels(
        en: "The centre has not signed a tree head yet. The first one appears within minutes.",
        kk: "Орталық әзірге қорытындыға қол қойған жоқ. Біріншісі бірнеше минутта шығады.",
        ru: "Центр ещё не подписал ни одного итога. Первый появится через несколько минут.")
}
