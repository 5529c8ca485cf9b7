import Contract
import Law
import Pages
import Terminal

extension PersonFind {
    static func text(_ answer: PersonFindAnswer, _ names: Names) -> String {
        var parts: [String] = []
        for subject in answer.subjects {
            guard subject.blocks.isEmpty else {
                parts.append("subject \(subject.subject) · \(RestrictionText.text(subject.blocks))")
                if let facts = subject.foundBy { parts.append(FactWords.foundBy(facts, in: names.language)) }
                continue
            }
            let number = subject.iin.map { "IIN \($0)" } ?? subject.bin.map { "BIN \($0)" } ?? "no number"
            let shown = subject.names.isEmpty ? ["no name shown"] : subject.names
            let called = shown.map(DisplayText.printable).joined(separator: "; also ")
            let linked = subject.linked.isEmpty ? "" : ", linked with \(subject.linked.joined(separator: ", "))"
            let born = subject.birth.map { " · born \($0)" } ?? ""
            parts.append("\(called) · \(number)\(born) · subject \(subject.subject)\(linked)")
            if let facts = subject.foundBy { parts.append(FactWords.foundBy(facts, in: names.language)) }
            if subject.isOtherSpelling {
                parts.append(
                    names.language.word(
                        "found by another spelling of the name, or without a birth date: compare the papers"))
            }
            var records = names.language.table(.text("record"), .text("kind"), .text("territory"))
            for record in subject.records { records.add(record.number, names.kind(record.kind), record.territory) }
            parts.append(records.text)
            for record in subject.records where !record.restrictions.isEmpty {
                parts.append("data in \(record.number) are hidden: \(RestrictionText.text(record.restrictions))")
            }
            if !subject.accounts.isEmpty {
                var accounts = names.language.table(
                    .text("account"), .text("number"), .text("state"), .text("name of the account"), .text("about"))
                for account in subject.accounts {
                    accounts.add(
                        account.type, account.number, names.state(of: account), names.shortAccount(account.type),
                        names.about(account.substance))
                }
                parts.append(accounts.text)
            }
            if !subject.perhaps.isEmpty { parts.append(perhaps(subject, names)) }
            if subject.hasTooManyNamesakes { parts.append(FactWords.tooMany[names.language]) }
        }
        if parts.isEmpty { parts.append("No person or organisation was found.") }
        if answer.leftOut > 0 {
            parts.append(FactWords.leftOut(answer.leftOut, in: names.language))
        } else if answer.isCut {
            parts.append(
                names.language.word(
                    "More persons have this name than are shown. Search again with the date of birth or the IIN."))
        }
        return (parts + [FreshnessText.heard(answer.freshness) + DerivationText.note(answer.derivedPercent)])
            .joined(separator: "\n\n")
    }
}

extension PersonFind {
    /// Returns a line for each other person who is perhaps the same, and how an official decides it.
    private static func perhaps(_ subject: SubjectAnswer, _ names: Names) -> String {
        let lines = subject.perhaps.map { other in
            let states = other.accounts.map { account in
                "\(names.shortAccount(account.type)): \(names.state(of: account))"
            }
            let facts = FactWords.comparison(other.facts, in: names.language)
            let title = "\(FactWords.perhaps[names.language]): \(names.language.word("subject")) \(other.subject)"
            return ([title] + states + [facts]).joined(separator: " · ")
        }
        return (lines + [names.language.word("An officer decides with `esep person link` or `unlink`.")])
            .joined(separator: "\n")
    }
}
