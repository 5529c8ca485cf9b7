import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Terminal

struct PersonalDisclose: Command {
    static let configuration = CommandConfiguration(
        commandName: "disclose", abstract: "Write the response to a person's request for access to their own data.",
        discussion: """
            The response states what the national registers hold about the person, since when and by which documents, \
            and who has read the data. It names no other person. Check the person's identity first. No node stores the \
            response: the audit log has only its SHA-256, which `sha256sum FILE` prints, too.

              esep personal disclose --iin - --basis "request 4-12/119" \\
                --purpose "answer to the person" --language kk --to sheet.txt --data centre
            """)

    @Option(help: "Twelve digits, or - to read them from standard input.") var iin: String
    @Option(help: "One of several persons with this number, as `esep personal plan` lists them.") var subject: UInt64?
    @Option(help: "The legal basis: the number of the person's request.") var basis: String
    @Option(help: "The purpose, for the audit log.") var purpose: String
    @Option(help: ArgumentHelp("New file for the response. Default: standard output.", valueName: "file"))
    var to: String?
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection

    func execute() async throws {
        try PaperFile.requireNew(to)
        let request = DisclosureRequest(
            iin: try SecretWord.read(iin, "--iin"), subject: subject, basis: basis, purpose: purpose,
            language: words.language.rawValue)
        let sheet: DisclosureAnswer = try await connection.withClient { try await $0.ask(.disclosePerson, request) }
        try PaperFile.write(sheet, to: to, words)
    }
}

struct PersonalCertify: Command {
    static let configuration = CommandConfiguration(
        commandName: "certify",
        abstract: "Write a criminal record certificate, which lists a person's convictions in force, if any.",
        discussion: """
            Enter the person's details as the identity document shows them. No node stores the certificate: the \
            audit log has only its SHA-256. If a fact is missing, or a conviction could belong to a namesake, the \
            command writes no file. It prints an interim answer for the person, and exits with status 1. Standard \
            error is for the officer alone: it has missing facts, foreign convictions and open searches.

              esep personal certify --iin - --surname Ахметов --name Ержан \\
                --birth 1985-07-07 --basis "request 4-12/120" --purpose "answer to the person" \\
                --to paper.txt --data centre
            """)

    @Option(help: "Twelve digits, or - to read them from standard input.") var iin: String
    @Option(help: "One of several persons with this number, as `esep personal plan` lists them.") var subject: UInt64?
    @Option(help: "The surname, or - if the document has none.") var surname: String
    @Option(help: "The first name, or - if the document has none.") var name: String
    @Option(help: "The birth date, such as 1985-07-07.") var birth: String
    @Option(help: "The patronymic, or - if the document has none. Default: blank, or that of a listed conviction.")
    var patronymic: String?
    @Option(help: "The place of birth. Default: blank, or that of a listed conviction.") var birthplace: String?
    @Flag(help: "Write the certificate about corruption offences, which includes ended convictions.")
    var corruption = false
    @Option(help: "The legal basis: the number of the person's request.") var basis: String
    @Option(help: "The purpose, for the audit log.") var purpose: String
    @Option(help: ArgumentHelp("New file for the certificate. Default: standard output.", valueName: "file"))
    var to: String?
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection

    func execute() async throws {
        try PaperFile.requireNew(to)
        var request = CertificateRequest(
            iin: try SecretWord.read(iin, "--iin"), subject: subject, surname: surname, name: name, birth: birth,
            basis: basis, purpose: purpose, language: words.language.rawValue)
        (request.patronymic, request.birthplace) = (patronymic, birthplace)
        (request.kind, request.interim) = (corruption ? .corruption : .convictions, true)
        let paper: DisclosureAnswer
        do {
            paper = try await connection.withClient { [request] in try await $0.ask(.certifyPerson, request) }
        } catch let problem as ProblemAnswer {
            try await report(problem.forOfficer)
            throw problem
        }
        try await report(paper.forOfficer)
        // A program takes the file for a certificate, so an interim answer never goes there.
        try PaperFile.write(paper, to: paper.interim ? nil : to, words)
        if let refusal = paper.refusal { throw refusal }
    }

    private func report(_ remarks: ApplicantRemarks?) async throws {
        guard let remarks else { return }
        // A failed second request must not hide a search.
        let names = try (try? await Names(words, connection)) ?? Names(Catalogue.embedded(), words.language)
        let text = ApplicantRemarkWords(names.catalogue, words.language, on: today)
        let entries = remarks.foreignConvictions.map(text.foreign) + remarks.undecided.flatMap(text.undecided)
        for line in text.searches(remarks) + text.differences(remarks) + entries {
            Console.complain(OfficialPaper.escaped(line))
        }
    }
}

/// File for a paper that no node stores.
private enum PaperFile {
    /// Throws if the file exists, before the node is asked.
    static func requireNew(_ path: String?) throws {
        guard let path, FileManager.default.fileExists(atPath: absolute(path)) else { return }
        throw Failure("\(path) exists already. Nothing was asked.", remedy: "Give the name of a new file.", exit: 64)
    }

    /// Writes the paper to a file that only its owner can read, or to standard output.
    static func write(_ sheet: DisclosureAnswer, to path: String?, _ words: WordsOption) throws {
        if !sheet.perhaps.isEmpty {
            let (language, others) = (words.language, sheet.perhaps.joined(separator: ", "))
            Console.complain(
                "\(FactWords.perhaps[language]): \(language.word("subject")) \(others). "
                    + language.word("An officer decides with `esep person link` or `unlink`."))
        }
        for one in sheet.warnings {
            Console.complain("warning \(one.code) \(one.field): \(one.message); \(one.remedy)")
        }
        if !sheet.silentTerritories.isEmpty {
            let names = sheet.silentTerritories.map { "\($0.territory) (\(DisplayText.age($0.ageSeconds)))" }
            Console.complain("\(GapWords.silent[words.language]): \(names.joined(separator: ", ")).")
        }
        guard let path else { return Console.write(Array(sheet.text.utf8), to: 1) }
        let isWritten = FileManager.default.createFile(
            atPath: absolute(path), contents: Data(sheet.text.utf8), attributes: [.posixPermissions: 0o600])
        guard isWritten else {
            throw Failure(
                "\(path) cannot be written. The audit log has an entry about the sheet, but nobody has the sheet.",
                remedy: "Give a file in a folder that you may write to, and repeat the command.")
        }
        Console.say(words.language.sentence("\(path) has the sheet. Its SHA-256 is in the audit log: \(sheet.digest)"))
    }
}
