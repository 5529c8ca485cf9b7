import ArgumentParser
import Client
import Contract
import Law
import Pages
import Sheets
import Terminal

/// Check of a file, or of the numbers on standard input. Each row has its own audit entry.
extension PersonFind {
    func check(_ rows: [PersonRow]) async throws {
        // Numbers on standard input get the full response, one by one.
        let isFull = file == nil && !wanted
        var check = PersonListCheck(rows, basis: basis, purpose: purpose, batch: isFull ? 1 : WantedListRequest.maxRows)
        var responses: [Int: PersonFindAnswer] = [:]
        var failure: (any Error)?
        var heldBack = ""
        do {
            try await connection.withClient { client in
                while let request = check.nextRequest(), let place = check.nextPlace {
                    guard isFull else {
                        check.add(try await client.ask(.checkWantedList, request, query: json ? words.query : wording))
                        continue
                    }
                    var row = WantedListAnswer.Row()
                    do {
                        let answer: PersonFindAnswer = try await client.ask(.findPersons, request.requests[0])
                        (responses[place], row.wanted) = (answer, WantedAnswer(answer, about: nil))
                    } catch let problem as ProblemAnswer {
                        (row.refusal, row.local) = (problem, problem.local)
                    }
                    check.add(WantedListAnswer(rows: [row], freshness: []))
                }
                if !json { heldBack = await client.heldBackNote() }
            }
        } catch {
            // A failure in the middle must not hide the wanted persons before it.
            failure = error
        }
        if json {
            for (place, result) in check.results.enumerated() {
                Console.say(line(of: result, responses[place], check.freshness))
            }
        } else {
            let columns = PersonList.columnNotes(of: rows).map { $0[words.language] }
            let heard = check.freshness.isEmpty ? [] : [FreshnessText.heard(check.freshness)]
            let notes = Self.wrapped((columns + heard).joined(separator: "\n") + heldBack)
            Console.say(try await text(of: check.results, responses) + (notes.isEmpty ? "" : "\n\n" + notes))
        }
        if let failure = failure ?? check.failure { throw failure }
        let failed = check.results.count { !$0.isChecked }
        guard failed == 0 else {
            throw Failure(
                "INCOMPLETE: \(failed) of \(rows.count) lines could not be checked. The others have their results.",
                remedy: "Remove the cause that each of them names, and check them again.")
        }
    }

    /// Returns nil if the whole row was checked.
    private func cause(of result: PersonListCheck.Result) -> String? {
        guard !result.isChecked else { return nil }
        var causes = result.row.faults.map { $0[words.language] }
        if let refusal = result.refusal {
            let text = ProblemText.text(refusal, in: words.language)
            causes.append(text.split(whereSeparator: \.isWhitespace).joined(separator: " "))
        }
        return causes.isEmpty ? Self.interrupted[words.language] : causes.joined(separator: " ")
    }

    private func line(
        of result: PersonListCheck.Result, _ response: PersonFindAnswer?, _ freshness: [FreshnessAnswer]
    ) -> JSONValue {
        let row = result.row
        var members: [JSONValue.Member] = [
            .init("line", .integer(Int64(row.line))), .init("query", .string(row.label)),
        ]
        if let sheet = row.sheet { members.append(.init("sheet", .string(sheet))) }
        let answer = response?.json ?? result.wanted.map { WantedCheckAnswer(wanted: $0, freshness: freshness).json }
        if case .object(let own)? = answer { members += own }
        if let cause = cause(of: result) { members.append(.init("error", .string(cause))) }
        if let cards = result.local { members.append(.init("local", cards.json)) }
        guard file != nil else { return .object(members) }
        return .object(
            members + [
                .init("facts", result.factsJSON), .init("compared_columns", .texts(row.compared)),
                .init("ignored_columns", .texts(row.ignored)),
            ])
    }

    private func text(of results: [PersonListCheck.Result], _ responses: [Int: PersonFindAnswer]) async throws -> String
    {
        var names: Names?
        if !responses.isEmpty || results.contains(where: { $0.local != nil }) {
            // The node can have failed since its last response.
            names = try (try? await Names(words, connection)) ?? Names(embeddedCatalogue(), words.language)
        }
        let mayDecide = try !responses.isEmpty && connection.mayUse(.decidePersons)
        func isArmed(_ place: Int) -> Bool {
            results[place].wanted?.isArmed ?? (results[place].local?.records.contains(where: \.isArmed) == true)
        }
        let places = results.indices.filter(isArmed) + results.indices.filter { !isArmed($0) }
        let ordered = WantedAnswer.State.listOrder.flatMap { state in
            places.filter { results[$0].wanted?.state == state }
        }
        return ordered.map { place in
            let (result, row) = (results[place], results[place].row)
            var lines: [String] = []
            if let answer = responses[place], let names {
                lines = [Self.text(answer, names, mayDecide: mayDecide)]
            } else if let wanted = result.wanted {
                lines = [Self.text(wanted)]
            } else if let cards = result.local, let names {
                lines = [RecordSearchCommand.offlineText(cards, names)]
            }
            if let cause = cause(of: result), result.local == nil || !row.faults.isEmpty {
                let head = result.wanted == nil ? PersonList.notChecked : PersonListCheck.partlyChecked
                lines.append(DisplayText.printable("\(head[words.language]): \(cause)"))
            }
            let details = PersonListCheck.details(result.facts, besides: row.label)
            let who = "\(row.label)\(details.isEmpty ? "" : ", " + details) (\(Self.line[words.language]) \(row.place))"
            return "\(DisplayText.printable(who)): \(lines.joined(separator: "\n"))"
        }.joined(separator: names == nil ? "\n" : "\n\n\n")
    }

    private static let line = Labels(en: "line", kk: "жол", ru: "строка")
    private static let interrupted = Labels(
        en: "an error has ended the check", kk: "тексеру қатеге байланысты тоқтатылды",
        ru: "проверка прервана из-за ошибки")
}
