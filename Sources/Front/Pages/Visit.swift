package import Contract
package import Law

/// Request of a browser for one page, without the details of HTTP.
package struct Visit: Sendable {
    package var language: Language
    /// Path after the language, for links to the same page in other languages.
    package var path: String
    /// Values of the names in the page's path.
    package var names: [String: String]
    package var query: [String: String]
    /// Fields of the submitted form in their order; empty for a GET.
    package var form: [FormField]
    package var visitor: Visitor
    /// Secret of the session that every form sends back. Pages of other sites cannot know it.
    package var formToken: String
    /// Name of the session. Only the session that asked for an answer about persons may open it. No page shows it.
    package var session = ""
    package var node: any Asking
    package var centre = CentreAccess()
    /// Forms that officers have begun at this node.
    package var unsent = UnsentForms()
    /// Files that officers have loaded at this node.
    package var imports = Imports()
    /// Answers that officers have got from this node.
    package var answers = KeptAnswers()
    package var catalogue: Catalogue
    /// Returns the name of a registered sender by its code; nil if the node knows none.
    package var senderName: @Sendable (String) -> String? = { _ in nil }
    /// Returns the full name of an officer whom the journal or a card names, such as `officer:a.serikova`; nil if the
    /// node knows none.
    package var officerName: @Sendable (String) -> String? = { _ in nil }
    /// True if the centre has decided that no role sees personal data without a basis.
    package var demandsBasis = false
    /// Present time in milliseconds since 1970 UTC.
    package var now: UInt64

    package init(
        language: Language, path: String, names: [String: String] = [:], query: [String: String] = [:],
        form: [FormField] = [], visitor: Visitor, formToken: String, node: any Asking, catalogue: Catalogue,
        now: UInt64
    ) {
        self.formToken = formToken
        self.language = language
        self.path = path
        self.names = names
        self.query = query
        self.form = form
        self.visitor = visitor
        self.node = node
        self.catalogue = catalogue
        self.now = now
    }

    /// Returns a text in the language of the page.
    package func callAsFunction(_ labels: Labels) -> String { labels[language] }

    /// Returns the address of a page in the same language.
    package func link(_ path: String) -> String { "/\(language.rawValue)/\(path)" }

    package func name(_ name: String) -> String { names[name] ?? "" }

    /// Returns the first value of a form field without spaces around it; empty if the form has no such field.
    package func field(_ name: String) -> String {
        form.first { $0.name == name }?.text.trimmed ?? ""
    }

    /// Returns all values of a form field, such as the ticked boxes of a list.
    package func fields(_ name: String) -> [String] { form.filter { $0.name == name }.map(\.text.trimmed) }

    /// Returns a submitted certificate as PEM; nil if no file was chosen. Browsers also send the DER files of Windows.
    func certificate(_ name: String) throws(ProblemAnswer) -> String? {
        guard let file = form.first(where: { $0.name == name })?.file, !file.bytes.isEmpty else { return nil }
        do throws(FileProblem) {
            return try CredentialFile.pemText(of: file.bytes, .certificate)
        } catch {
            throw ActRows.missing(name, error.message, remedy: error.remedy)
        }
    }

    package var today: Day { Day(milliseconds: now) }

    /// Returns true if the visitor's role has the right to an operation.
    func may(_ operation: Contract.Operation) -> Bool {
        AccessTable.grant(of: operation, for: visitor.role) != nil
    }
}

/// Field of a submitted form. A file has a name and bytes, other fields have text.
package struct FormField: Hashable, Sendable {
    package var name: String
    package var text: String
    package var file: File?

    package struct File: Hashable, Sendable {
        package var name: String
        package var bytes: [UInt8]

        package init(name: String, bytes: [UInt8]) {
            self.name = name
            self.bytes = bytes
        }
    }

    package init(_ name: String, _ text: String, file: File? = nil) {
        self.name = name
        self.text = text
        self.file = file
    }
}

/// Officer who uses the site.
package struct Visitor: Hashable, Sendable {
    package var login: String
    package var name: String
    package var role: OfficerRole
    /// Code of the officer's territory; nil for an officer of the centre.
    package var territory: String?
    /// Territory of the node that shows the page; nil at the centre.
    package var place: String?
    /// Mark of the person; empty if the centre does not know who has the login.
    package var person = ""

    package init(login: String, name: String, role: OfficerRole, territory: String?, place: String?) {
        self.login = login
        self.name = name
        self.role = role
        self.territory = territory
        self.place = place
    }
}

/// The node's API, called in the name of the visitor. Rights, journal and forwarding are decided behind it.
package protocol Asking: Sendable {
    /// - Parameters:
    ///   - names: values of the names in the operation's path, such as `number`.
    ///   - body: the request; nil for an operation without one.
    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue

    /// Requests one page of a list.
    func page(
        _ operation: Contract.Operation, query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> ListPage
}

extension Asking {
    package func page(
        _ operation: Contract.Operation, query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> ListPage {
        let json = try await ask(operation, names: [:], query: query, body: body)
        return ListPage(json, cursor: nil, total: nil)
    }

    /// Asks for an answer of one type.
    package func ask<Answer: ContractValue>(
        _ operation: Contract.Operation, names: [String: String] = [:], query: [String: String] = [:],
        body: (some ContractValue)? = JSONBody?.none, as type: Answer.Type = Answer.self
    ) async throws(ProblemAnswer) -> Answer {
        let json = try await ask(operation, names: names, query: query, body: body?.json)
        do { return try Answer(json: json) } catch { throw .unreadable(operation, error) }
    }

    /// Asks for a list of answers of one type.
    package func list<Answer: ContractValue>(
        _ operation: Contract.Operation, names: [String: String] = [:], query: [String: String] = [:],
        of type: Answer.Type = Answer.self
    ) async throws(ProblemAnswer) -> [Answer] {
        let json = try await ask(operation, names: names, query: query, body: nil)
        do { return try Answer.list(json) } catch { throw .unreadable(operation, error) }
    }
}

/// Request in the form of JSON that has no type of its own, such as a document.
package struct JSONBody: ContractValue {
    package var json: JSONValue
    package init(json: JSONValue) { self.json = json }
}

extension ProblemAnswer {
    static func unreadable(_ operation: Contract.Operation, _ error: ContractError) -> ProblemAnswer {
        ProblemAnswer(
            code: "inner", status: 500, title: "The answer cannot be read.",
            detail: "The answer to \(operation.id) has another form than expected: \(error)",
            remedy: "Compare the versions of the nodes: `esep node status`.", isDefinite: false)
    }
}

extension String {
    /// The text without white space at both ends.
    package var trimmed: String {
        guard let first = firstIndex(where: { !$0.isWhitespace }), let last = lastIndex(where: { !$0.isWhitespace })
        else { return "" }
        return String(self[first...last])
    }
}
