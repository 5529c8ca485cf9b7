import Client
import Contract
import Law
import Terminal

extension PersonFind {
    /// Prints the answer. It names no command that the caller's role may not use.
    func say(_ answer: PersonFindAnswer, _ client: Client) async throws {
        let names = try await Names(words, connection)
        let text = Self.text(answer, names, mayDecide: try connection.mayUse(.decidePersons))
        Console.say(text + (await client.heldBackNote()))
    }

    static func text(_ answer: PersonFindAnswer, _ names: Names, mayDecide: Bool = false) -> String {
        PersonFindText(answer: answer, names: names, mayDecide: mayDecide).text
    }

    /// Returns the lines that the centre has worded, so that the command need not download the law.
    static func text(_ wanted: WantedAnswer) -> String {
        let further = wanted.searches.dropFirst().map { $0.text ?? $0.entry.number }
        return text(ofSearches: [wanted.text ?? wanted.state.rawValue] + further)
    }

    /// In a pipe, each search keeps one line, so that `head -1` and `grep` give all of it.
    fileprivate static func text(ofSearches lines: [String]) -> String {
        lines.map { Table.wrapped(DisplayText.printable($0), width: Table.screenWidth ?? .max) }.joined(separator: "\n")
    }

    static func wrapped(_ notes: String) -> String {
        notes.split(separator: "\n").map { PersonFindText.line(String($0)) }.joined(separator: "\n")
    }
}

/// Answer about a person for a terminal: open searches, other open entries, ended entries, and then the cards.
private struct PersonFindText {
    let answer: PersonFindAnswer
    let names: Names
    let mayDecide: Bool

    private var language: Language { names.language }
    private var words: WantedWords { names.wanted }

    var text: String {
        let wanted = WantedAnswer(answer, about: nil)
        let searches = [words.line(wanted)] + wanted.searches.dropFirst().map { words.line($0) }
        var parts = [PersonFind.text(ofSearches: searches.map(\.text))] + answer.subjects.flatMap(paragraphs)
        if answer.subjects.isEmpty, wanted.isComplete, answer.conflicts.isEmpty {
            parts.append("No person or organisation was found.")
        }
        if answer.leftOut > 0 {
            parts.append(line(FactWords.leftOut(answer.leftOut, in: language)))
        } else if answer.isCut {
            parts.append(
                line(
                    language.word(
                        "More persons have this name than are shown. Search again with the date of birth or the IIN.")))
        }
        let notes = FreshnessText.heard(answer.freshness) + DerivationText.note(answer.derivedPercent)
        return (parts + [PersonFind.wrapped(notes)]).joined(separator: "\n\n")
    }

    private func paragraphs(about subject: SubjectAnswer) -> [String] {
        let (open, ended) = (subject.accounts.filter { !isEnded($0) }, subject.accounts.filter(isEnded))
        let own = [entries(Self.open, open.filter { !$0.isOpenSearch }), entries(Self.ended, ended)]
        // Entries of other persons stand before the person's own ones only for an open search.
        let isPerhapsWanted = subject.perhaps.contains { other in other.accounts.contains { $0.isOpenSearch } }
        var blocks = [identity(subject), entries(Self.searches, open.filter(\.isOpenSearch))]
        blocks += isPerhapsWanted ? [perhaps(subject)] + own : own + [perhaps(subject)]
        blocks.append(cards(subject))
        return blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
    }

    private func identity(_ subject: SubjectAnswer) -> [String] {
        let number = subject.iin.map { "IIN \($0)" } ?? subject.bin.map { "BIN \($0)" } ?? "no number"
        let called = (subject.names.isEmpty ? ["no name shown"] : subject.names).joined(separator: "; also ")
        let linked = subject.linked.isEmpty ? "" : ", linked with \(subject.linked.joined(separator: ", "))"
        let born = subject.birth.map { " · born \($0)" } ?? ""
        let person =
            subject.blocks.isEmpty
            ? "\(called) · \(number)\(born) · subject \(subject.subject)\(linked)"
            : "subject \(subject.subject) · \(RestrictionText.text(subject.blocks))"
        let mark = words.mark(WantedAnswer(answer, marking: subject)).map { "[\($0)] " }
        let spelling = language.word(
            "found by another spelling of the name, or without a birth date: compare the papers")
        let lines: [String?] = [
            (answer.subjects.count > 1 || subject.isSomebodyElse ? mark ?? "" : "") + person,
            subject.foundBy.map { FactWords.foundBy($0, in: language) }, subject.isOtherSpelling ? spelling : nil,
        ]
        return lines.compactMap(\.self).map { line($0) }
    }

    private func entries(_ title: Labels, _ accounts: [SubjectAnswer.Account]) -> [String] {
        accounts.isEmpty ? [] : [title[language]] + accounts.flatMap { entry($0, indent: 2) }
    }

    private func entry(_ account: SubjectAnswer.Account, indent: Int) -> [String] {
        let facts = account.search.map(words.facts) ?? []
        let about = ([names.about(account.substance)] + facts.map { "\($0.name): \($0.text)" }).filter { !$0.isEmpty }
        let tie = account.tie.flatMap { $0.statesNumber ? nil : WantedWords.tie($0, in: language) }
        let head = "\(account.number) · \(names.shortAccount(account.type)) · \(names.state(of: account))"
        let details = names.gaps(account.standing) + [about.joined(separator: "; "), tie ?? ""].filter { !$0.isEmpty }
        return [line(head, indent: indent)] + details.map { line($0, indent: indent + 4) }
    }

    /// Returns the other persons who are perhaps the same, and who decides it.
    private func perhaps(_ subject: SubjectAnswer) -> [String] {
        var lines = subject.perhaps.flatMap { other in
            let title = "\(FactWords.perhaps[language]): \(language.word("subject")) \(other.subject)"
            return [line("\(title) · \(FactWords.comparison(other.facts, in: language))")]
                + other.accounts.flatMap { entry($0, indent: 2) }
        }
        if !lines.isEmpty {
            let decides = language.word("An officer decides with `esep person link` or `unlink`.")
            lines.append(line(mayDecide ? decides : WantedWords.supervisorDecides[language]))
        }
        return lines + (subject.hasTooManyNamesakes ? [line(FactWords.tooMany[language])] : [])
    }

    private func cards(_ subject: SubjectAnswer) -> [String] {
        guard subject.blocks.isEmpty else { return [] }
        var records = language.table(.text("record"), .text("kind"), .text("territory"))
        for record in subject.records { records.add(record.number, names.kind(record.kind), record.territory) }
        return [Table.$screenWidth.withValue(Self.width) { records.text }]
            + subject.records.filter { !$0.restrictions.isEmpty }.map { record in
                line("data in \(record.number) are hidden: \(RestrictionText.text(record.restrictions))")
            }
    }

    private func isEnded(_ account: SubjectAnswer.Account) -> Bool {
        account.ended != nil || account.standing?.isOver == true || account.state == AccountType.cancelledState
            || names.accountType(account.type)?.states.contains { $0.code == account.state && $0.isEnd } == true
    }

    private func line(_ text: String, indent: Int = 0) -> String { Self.line(text, indent: indent) }

    static func line(_ text: String, indent: Int = 0) -> String {
        Table.wrapped(DisplayText.printable(text), width: Self.width, indent: indent)
    }

    private static var width: Int { Table.screenWidth ?? 120 }

    private static let searches = Labels(en: "Wanted notices", kk: "Жарияланған іздеулер", ru: "Действующий розыск")
    private static let open = Labels(en: "Open entries", kk: "Қолданыстағы жазбалар", ru: "Открытые записи")
    private static let ended = Labels(en: "Ended entries", kk: "Аяқталған жазбалар", ru: "Закрытые записи")
}
