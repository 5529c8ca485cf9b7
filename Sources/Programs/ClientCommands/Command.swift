package import ArgumentParser
package import Contract
import Law
import Terminal

/// Error with a sentence about what happened, and a remedy.
package protocol ExplainedError: Error {
    var sentence: Sentence { get }
    /// The next step for the user; empty if there is none.
    var remedy: Sentence { get }
}

/// Command that prints errors as sentences on stderr and exits with the status that belongs to the error.
package protocol Command: AsyncParsableCommand {
    func execute() async throws
}

extension Command {
    /// Language of the option `--language`; English for a command without it.
    private var language: Language {
        let groups = Mirror(reflecting: self).children.lazy.compactMap { $0.value as? OptionGroup<WordsOption> }
        return groups.first?.wrappedValue.language ?? .en
    }

    package func run() async throws {
        if !(self is any PrintsForOthers) { SecretFolder.protectOutput() }
        let result: Result<Void, any Error>
        do {
            result = .success(try await explainErrors())
        } catch {
            result = .failure(error)
        }
        if let failure = Console.outputFailure { Console.complain(failure.description) }
        try result.get()
        if let failure = Console.outputFailure { throw ExitCode(failure.exit) }
    }

    private func explainErrors() async throws {
        do {
            try Self.checkRepeatedOptions(in: CommandLine.arguments)
            try await execute()
        } catch let exit as ExitCode {
            throw exit
        } catch let failure as Failure {
            Console.complain(failure.description)
            throw ExitCode(failure.exit)
        } catch let problem as ProblemAnswer {
            Console.complain(ProblemText.text(problem, in: language))
            throw problem.code == ProblemAnswer.needsSecondOfficer ? ExitCode.needsSecondOfficer : ExitCode(1)
        } catch let error as any ExplainedError {
            Console.complain(Failure(error.sentence.text, remedy: error.remedy.text).description)
            throw ExitCode(1)
        } catch let problem as FileProblem {
            Console.complain(Failure(problem.message[language], remedy: problem.remedy[language]).description)
            throw ExitCode(1)
        } catch let defect as CatalogueDefect {
            Console.complain("The catalogue cannot be loaded: \(defect.sentence)\n  \(defect.remedy)")
            throw ExitCode(1)
        } catch let error as ContractError {
            Console.complain("The node's answer cannot be read: \(error)\n  Compare the versions of program and node.")
            throw ExitCode(1)
        }
    }
}

extension ExitCode {
    /// Status of a command whose request waits for a second officer. Nothing else was done.
    package static let needsSecondOfficer = ExitCode(3)
}

/// Text of a problem: field, description and remedy, then one line for each problem of a refused document.
enum ProblemText {
    static func text(_ problem: ProblemAnswer, in language: Language = .en) -> String {
        let detail = language.sentence(problem.detail)
        var lines = [problem.field.isEmpty ? detail : "\(problem.field): \(detail)"]
        if !problem.remedy.isEmpty { lines.append("  " + language.sentence(problem.remedy)) }
        for one in problem.problems {
            lines.append("  \(one.code) \(one.field.isEmpty ? "document" : one.field): \(one.message) — \(one.remedy)")
        }
        if !problem.isDefinite {
            lines.append(
                "  " + language.sentence("The change may have been made: check before you repeat the command."))
        }
        return lines.joined(separator: "\n")
    }
}
