package import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Terminal

package struct ProductCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "product", abstract: "Generate the public web site.",
        subcommands: [ProductBuild.self, ProductWithheld.self])

    package init() {}
}

struct ProductBuild: Command {
    static let configuration = CommandConfiguration(
        commandName: "build",
        abstract: "Generate a static web site with the public list of persons and the filed reports.",
        discussion: """
            Any web server can serve the directory, so no node is exposed to the public. The list of persons whom the \
            law makes public is always written. With --watch, a withdrawn name is removed within a minute. If the \
            centre does not answer, a notice replaces the list: at once, or with --watch after ten minutes.

            For each form that you name, the site has a page per filed period, region and offence. Counts of events \
            are exact, and counts of persons are rounded to multiples of 5. If a period's statistics have changed \
            since filing, the filed figures stay, with a note, until a revision is filed. Breakdowns and sums that \
            can no longer be counted as filed are withheld. If a period cannot be counted or a check finds an error, \
            only a page of its filed counts stays. \
            The other scheduled public forms also get pages of filed counts, because letters refer to the site. \
            Without --form, no statistics are written.

            The exit status is 2 if the site lacks a filed period of a named form, or names because of a derivation.

              esep product build --form 1-M --form DTP-1 --to /srv/web --watch --data centre
            """)

    @Option(help: "Report form to publish, such as 1-M. Repeat the option for several forms.")
    var form: [String] = []
    @Option(help: ArgumentHelp("Directory for the files. It is created if it does not exist.", valueName: "dir"))
    var to: String
    @Option(help: "Text that tells readers whom to ask about the statistics, such as an e-mail address.")
    var contact = ""
    @Option(help: "Web address of the licence under which others may use the statistics.") var licence = ""
    @Flag(help: "Write changed files again every minute, until the command is stopped.") var watch = false
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        guard licence.isEmpty || licence.hasPrefix("https://") || licence.hasPrefix("http://") else {
            throw ValidationError(
                "--licence needs a web address, such as https://creativecommons.org/licenses/by/4.0/.")
        }
    }

    func execute() async throws {
        let directory = URL(fileURLWithPath: absolute(to), isDirectory: true)
        let program = try embeddedCatalogue()
        var stamp: OpenPersons.Stamp?
        var listRead: ContinuousClock.Instant?
        repeat {
            do {
                try await build(into: directory, program, &stamp, &listRead)
            } catch let problem as ProblemAnswer where watch {
                // A node that restarts must not end the watch.
                Console.complain(ProblemText.text(problem))
            } catch let failure as Failure where watch && failure.exit != 64 {
                // With status 64 the command itself is wrong, so a repetition would not help.
                Console.complain(failure.description)
            }
            if watch {
                // A disk that was full for a while must not silence the watch for ever.
                Console.resumeOutput()
                try await Task.sleep(for: .seconds(60))
            }
        } while watch
    }

    /// Time for which a watch keeps a list that it cannot test again, so that a restart of the centre removes no name.
    private static let listPatience = Duration.seconds(600)

    /// Number of further reads of a list that a derivation has emptied. Most derivations end within seconds.
    private static let derivationTries = 20

    /// Reads the list of persons. After a failure it removes the old list, whose names can be forbidden by now.
    ///
    /// - Parameter listRead: moment at which this command last read the list; nil if it never did.
    private func persons(
        for folder: SiteFolder, _ program: Catalogue, _ now: UInt64, _ listRead: inout ContinuousClock.Instant?
    ) async throws -> OpenPersons {
        do {
            let persons = try await connection.withClient { client in
                try await OpenPersons(node: AskingClient(client: client), catalogue: program, now: now)
            }
            listRead = .now
            return persons
        } catch {
            guard listRead.map({ $0 + Self.listPatience <= .now }) ?? true, try folder.has(OpenPersons.name) else {
                throw error
            }
            let notices = OpenPersons.unavailable(catalogue: program, now: now)
            if try folder.replace(OpenPersons.name, by: notices.map { ($0.path, $0.bytes) }) > 0 {
                Console.complain(
                    "The list of persons could not be read, so it was removed from \(to). The next build restores it.")
            }
            throw error
        }
    }

    /// - Parameter stamp: that of the site that this command wrote last; nil before the first one.
    private func build(
        into directory: URL, _ program: Catalogue, _ stamp: inout OpenPersons.Stamp?,
        _ listRead: inout ContinuousClock.Instant?
    ) async throws {
        let now = UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
        let folder = SiteFolder(directory)
        // Withdrawn names must leave the files whatever happens to the figures.
        var persons = try await self.persons(for: folder, program, now, &listRead)
        var written = try folder.replace(OpenPersons.name, by: persons.files.map { ($0.path, $0.bytes) })
        for _ in 0..<Self.derivationTries where persons.isDeriving && !watch {
            try await Task.sleep(for: .milliseconds(500))
            persons = try await self.persons(for: folder, program, now, &listRead)
            written += try folder.replace(OpenPersons.name, by: persons.files.map { ($0.path, $0.bytes) })
        }
        if persons.isDeriving, !watch || written > 0 {
            Console.complain(
                """
                The list of persons was written without names, because the registers are being derived again. Build \
                the site again when `esep cluster status` shows no derivation.
                """)
        }
        if let stamp, stamp == persons.stamp { return }
        let catalogue = try await Self.editions(connection)
        if let unknown = form.map(catalogue.formKey).first(where: { key in
            !catalogue.editions.contains { $0.form(key) != nil }
        }) {
            throw Failure(
                "There is no form \(unknown). Only the list of persons was written.",
                remedy: "Use one of \(catalogue.all(\.forms, by: \.key).map(\.key).joined(separator: ", ")).", exit: 64)
        }
        let site = try await site(catalogue, now)
        written += try folder.write(site.files.map { ($0.path, $0.bytes) })
        let files = persons.files + site.files
        let paths = Set(site.files.map(\.path))
        var deleted = try folder.delete(in: site.wholeFolders, except: paths)
        for refusal in site.refusals {
            deleted += try folder.delete(refusal.period, of: refusal.form, except: paths)
            Console.complain("\(refusal.form) \(refusal.period) is not published in full: \(refusal.reason).")
        }
        stamp = persons.stamp
        guard !watch || written + deleted > 0 else { return }
        let end = deleted == 0 ? "" : ", \(deleted) others deleted"
        Console.say("\(files.count) files in \(to), \(written) of them changed" + end)
        if !site.unnamedForms.isEmpty {
            Console.complain(
                """
                Letters refer to this site for these filed forms, so their counts as filed were written: \
                \(site.unnamedForms.joined(separator: ", ")). For their full pages and files, name them with --form.
                """)
        }
        // A refusal before the first write would leave withdrawn names and wrong figures on the site.
        guard watch || (site.refusals.isEmpty && !persons.isDeriving) else {
            throw Failure(
                "The site is written, but lacks the parts that are named above.",
                remedy: "Remove the causes, then build the site again.", exit: 2)
        }
    }

    private func site(_ catalogue: Catalogue, _ now: UInt64) async throws -> OpenSite {
        do {
            return try await connection.withClient { client in
                try await OpenSite(
                    forms: form, terms: OpenTerms(contact: contact, licence: licence),
                    node: AskingClient(client: client), catalogue: catalogue, now: now)
            }
        } catch let problem as ProblemAnswer where [401, 403].contains(problem.status) {
            // Without the right, nobody would notice that the published figures are outdated.
            Console.complain("The forms in \(to) were not compared with the node. Their figures may be outdated.")
            throw problem
        }
    }

    /// Returns the editions by which the node counts. An act can add one while this command runs.
    static func editions(_ connection: Connection) async throws -> Catalogue {
        do {
            return try await EditionFolder.editions(connection)
        } catch let defect as CatalogueDefect {
            throw Failure(
                "This program cannot read an edition of the node: \(defect.sentence). The figures stay as they are.",
                remedy: "Install the release of the node here.")
        }
    }
}

struct ProductWithheld: Command {
    static let configuration = CommandConfiguration(
        commandName: "withheld", abstract: "List why the public list does not name approved persons.",
        discussion: """
            The public sees only the number of such an entry. The name appears when no reason is left.

              esep product withheld --data centre
            """)

    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection
    @Flag(help: "Print one JSON object per entry.") var json = false

    func execute() async throws {
        let entries = try await connection.withClient { client in
            try await WithheldPersons.all(from: AskingClient(client: client), in: words.language)
        }
        if entries.isEmpty, !json { Console.say(Self.none[words.language]) }
        for entry in entries {
            if json {
                Console.say(entry.json)
            } else {
                Console.say(([entry.number] + entry.reasons.map(\.text)).joined(separator: "\n  "))
            }
        }
    }

    private static let none = Labels(
        en: "The public list names all approved persons.", kk: "Жария тізімде барлық мақұлданған адам аталған.",
        ru: "В публичном списке названы все одобренные лица.")
}

/// Node behind a client, for pages that are made outside the node.
struct AskingClient: Asking {
    let client: Client

    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue {
        // A failed read leaves no change in doubt.
        let isRead = operation.isRead
        do {
            let sorted = query.sorted { $0.key < $1.key }.map { ($0.key, Optional($0.value)) }
            return try JSONReader.read(try await client.bytes(operation, of: names, query: sorted, body: body?.bytes()))
        } catch var problem as ProblemAnswer {
            if isRead { problem.isDefinite = true }
            throw problem
        } catch {
            throw ProblemAnswer(
                code: "no-answer", status: 503, title: "The node did not answer.", detail: "\(error)",
                isDefinite: isRead
            )
        }
    }
}
