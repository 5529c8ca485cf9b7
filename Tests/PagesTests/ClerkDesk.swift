import Contract
import Law
import Sheets
import Synchronization

@testable import Pages

/// Node that gives each document its own number, and recognises a document that comes again.
final class RegisteringNode: Asking {
    let checking: PreparedNode
    private let registered = Mutex<[JSONValue: String]>([:])

    init(_ checking: PreparedNode) { self.checking = checking }

    var count: Int { registered.withLock { $0.count } }

    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue {
        let answer = try await checking.ask(operation, names: names, query: query, body: body)
        guard operation == .submitDocuments, query["check"] == nil, let id = body?["doc_id"] else { return answer }
        return registered.withLock { registered in
            if let known = registered[id] { return AcknowledgementAnswer(number: known, isRepeat: true).json }
            let number = "KZ-39/2026/CR-1/\(100_000 + registered.count)-P"
            registered[id] = number
            return AcknowledgementAnswer(number: number, isRepeat: false).json
        }
    }
}

/// Registrar who works with records and files.
struct ClerkDesk {
    let node: RegisteringNode
    let catalogue: Catalogue
    var language = Language.kk
    var role = OfficerRole.registrar
    let login: String
    var unsent = UnsentForms()
    var imports = Imports()
    let kept = KeptAnswers()

    init(
        _ login: String = #function, on day: Day = Day(year: 2026, month: 3, day: 3),
        answers: [Contract.Operation: JSONValue] = [:]
    ) throws {
        let desk = try CardDesk(on: day, answers: answers)
        (node, catalogue, self.login) = (RegisteringNode(desk.node), desk.catalogue, login)
    }

    func visit(
        _ path: String, _ names: [String: String] = [:], query: [String: String] = [:], form: [FormField] = []
    ) -> Visit {
        let territory = role == .registrar ? "KZ-39" : nil
        let officer = Visitor(
            login: login, name: "Б. Сейтқали", role: role, territory: territory, place: territory)
        var visit = Visit(
            language: language, path: path, names: names, query: query, form: form, visitor: officer,
            formToken: "token", node: node, catalogue: catalogue, now: node.checking.now)
        (visit.unsent, visit.imports, visit.answers) = (unsent, imports, kept)
        return visit
    }

    // MARK: Files

    /// Returns the catalogue's example of a kind under another id.
    func document(_ id: String, changing changes: [String: JSONValue] = [:]) throws -> JSONValue {
        let kind = catalogue.newest.kinds.first { $0.code == "CR-1" }
        guard case .object(let members) = try JSONReader.read(Array((kind?.example ?? "").utf8)) else { return .null }
        let changes = changes.merging(["doc_id": .string(id)]) { $1 }
        return .object(members.map { .init($0.name, changes[$0.name] ?? $0.value) })
    }

    func file(_ documents: [JSONValue]) -> ImportFile {
        let rows = documents.enumerated().map { place, document in
            ImportFile.Row(place: place, source: FilePosition(line: place + 2), document: document.bytes())
        }
        return ImportFile(name: "cards.csv", rows: rows)
    }

    /// Imports a file and waits for the end.
    func run(_ file: ImportFile, isCheck: Bool = false) async -> ImportRun {
        let run = imports.start(file, kind: nil, isCheck: isCheck, for: visit("import"))
        while run.present.isRunning { await Task.yield() }
        return run
    }
}
