import ArgumentParser
import Client
import Contract
import Law
import Terminal

struct RecordCancel: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel", abstract: "Cancel a record.",
        discussion: """
            Shows the record on standard error first, and asks at a terminal. A card that its sender has signed counts \
            until a supervisor confirms the cancellation with `esep held confirm`.

              esep record cancel KZ-75/2026/CR-1/000123-P --reason DUP --data kz-75
            """)

    @Argument(help: "A provisional or confirmed number.") var number: String
    @Option(help: "A code of `esep catalogue codes correction_reason`.") var reason: String
    @Flag(help: "Neither show the record nor ask.") var yes = false
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        if !yes { try await showAndAsk() }
        guard
            let answer: AcknowledgementAnswer = try await fetch(
                .cancelRecord, of: ["number": number], CancelRequest(reason: reason),
                query: words.query + basis.given)
        else { return }
        let language = words.language
        // Only a held cancellation can be repeated.
        let isHeld = answer.isRepeat || answer.warnings.contains { $0.code == HoldMark.cancellationCode }
        let result =
            isHeld
            ? language.sentence("\(number) is signed by its sender, so the cancellation is held.") + " "
                + HoldMark.releaseOfCancellation[language]
            : language.sentence("\(number) is cancelled.")
        Console.say(
            value: answer.number,
            explained: result + " " + language.sentence("The cancellation has the number \(answer.number)."))
    }

    private func showAndAsk() async throws {
        let asks = Console.isTerminal(0) && Console.isTerminal(2)
        do {
            let record: RecordAnswer = try await connection.withClient {
                try await $0.ask(.showRecord, of: ["number": number], query: basis.given)
            }
            let text = RecordShow.text(record, try await Names(words, connection))
            Console.write(Array((DisplayText.printableLines(text) + "\n\n").utf8), to: 2)
        } catch {
            // Reading can need reasons that a script's cancellation never had. Other errors repeat themselves.
            if asks { throw error }
        }
        guard asks else { return }
        Console.write(Array((Self.question[words.language] + " [y/N] ").utf8), to: 2)
        guard ["y", "yes", "иә", "д", "да"].contains(readLine()?.lowercased() ?? "") else {
            Console.complain(words.language.sentence("Nothing was changed."))
            throw ExitCode.failure
        }
    }

    private static let question = Labels(
        en: "Cancel this record?", kk: "Осы жазбаның күшін жою керек пе?", ru: "Аннулировать эту запись?")
}

struct RecordRestore: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Undo the cancellation of a record, or reject a held one.",
        discussion: """
            The record counts again in registers and reports. A cancellation that the sender has signed stays. A \
            repeat is harmless.

              esep record restore KZ-75/2026/CR-1/000123-P --reason ERR --data kz-75
            """)

    @Argument(help: "A provisional or confirmed number.") var number: String
    @Option(help: "A code of `esep catalogue codes correction_reason`.") var reason: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard
            let answer: AcknowledgementAnswer = try await fetch(
                .restoreRecord, of: ["number": number], RestoreRequest(reason: reason),
                query: words.query + basis.given)
        else { return }
        let result =
            answer.isRepeat
            ? words.language.sentence("\(number) was restored before. Nothing was changed.")
            : words.language.sentence("\(number) is restored, and counts.")
        Console.say(
            value: answer.number,
            explained: result + " " + words.language.sentence("The restoration has the number \(answer.number)."))
    }
}
