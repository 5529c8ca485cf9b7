package import Contract
package import Law
import NodeBase

extension ProblemAnswer {
    static func noSuchPath(_ path: String) -> ProblemAnswer {
        ProblemAnswer(
            code: "no-such-path", status: 404, title: "No such path.", detail: "There is no \(path).",
            remedy: "See /v1/openapi.json for all paths.")
    }

    static func otherMethod(_ method: String, _ allowed: [String]) -> ProblemAnswer {
        ProblemAnswer(
            code: "other-method", status: 405, title: "Wrong method.",
            detail: "This path does not support \(method).", remedy: "Use \(allowed.joined(separator: " or ")).")
    }

    static func tooLarge(_ what: String, limit: Int) -> ProblemAnswer {
        ProblemAnswer(
            code: "too-large", status: 413, title: "Too large.", detail: "\(what) has more than \(limit) bytes.",
            remedy: "Send several documents as a stream (application/x-ndjson). One document can have \(limit) bytes.")
    }

    static func tooSlow(seconds: Int) -> ProblemAnswer {
        ProblemAnswer(
            code: "too-slow", status: 408, title: "Too slow.",
            detail: "The whole body did not arrive within \(seconds) seconds.", remedy: "Send it again.")
    }

    static let unsupportedType = ProblemAnswer(
        code: "unsupported-type", status: 415, title: "Unsupported content type.",
        detail: "Send one document as application/json, or a stream as application/x-ndjson.",
        remedy: "Set Content-Type to one of these.")

    static func unsupportedEncoding(_ coding: String) -> ProblemAnswer {
        ProblemAnswer(
            code: "unsupported-encoding", status: 415, title: "Unsupported content encoding.",
            detail: "The node reads no body with Content-Encoding: \(String(coding.prefix(40))). Nothing was changed.",
            remedy: "Send the body without compression and without this header.")
    }

    static let endedEarly = ProblemAnswer.invalid(
        "The connection ended during the request. Nothing was changed.", remedy: "Send it again.")

    static let operatorOnly = ProblemAnswer(
        code: "operator-only", status: 403, title: "Only for the node's operator.",
        detail: "The node answers this request only on its own socket.",
        remedy: "Run the command on the node's machine with --data DIR.")

    /// Returns the problem for a refused single document.
    package static func refused(_ problems: [Problem], in language: Language = .en) -> ProblemAnswer {
        ProblemAnswer(
            code: "document-refused", status: 422, title: "The document was refused.",
            detail: "\(problems.count) problem(s); nothing was stored.",
            remedy: "Correct the named fields and send the document again.",
            problems: problems.map { $0.answer(in: language) })
    }
}

extension Problem {
    /// Problem of a document above the size limit. Such a document is not read.
    static let tooLong = Problem(
        code: "J002", path: "",
        message: Labels(
            en: "The document has more than \(Limits.documentBytes) bytes.",
            kk: "Құжат \(Limits.documentBytes) байттан үлкен.",
            ru: "В документе больше \(Limits.documentBytes) байт."),
        remedy: Labels(
            en: "Submit files and images separately, and refer to them.",
            kk: "Файлдар мен суреттерді бөлек тапсырып, сілтеме беріңіз.",
            ru: "Передайте файлы и изображения отдельно и сошлитесь на них."))
}
