import JSON

/// Validates an edition before use, both alone and against the others (`EditionSequence`). Loading already checks that
/// every reference resolves and that every label has three languages.
package struct EditionValidator {
    let source: EditionSource
    let base: Catalogue
    /// Names of the new files; nil if all files are new.
    private let changed: Set<String>?
    private let today: Day?

    /// - Parameters:
    ///   - base: the editions in force, without this one.
    ///   - changed: the names of the changed files, if the others are copies from an edition in force.
    ///   - today: editions that begin later can still be replaced. Nil if all count as begun.
    package init(source: EditionSource, base: Catalogue, changed: Set<String>? = nil, today: Day? = nil) {
        self.today = today
        self.source = source
        self.base = base
        self.changed = changed
    }

    /// Checks a committed edition. Examples are not checked again: the centre checked them before it proposed the
    /// edition.
    ///
    /// - Throws: the first defect.
    package func requireSound() throws(CatalogueDefect) {
        if let first = soundness(isCommitted: true).first { throw first }
    }

    /// Lists all defects of an edition that is not enacted yet, each with file, place and remedy. The rules are
    /// stricter than for enacted editions: names must be valid as columns and files, and every file and member must
    /// have an effect.
    package func defects() -> [CatalogueDefect] {
        if source.isOfLaterRelease { return [laterReleaseDefect] }
        if let renewed = source.renewedIfPossible {
            let forgotten = (try? source.load()).map(forgottenRules) ?? []
            return forgotten + EditionValidator(source: renewed, base: base, changed: changed, today: today).defects()
        }
        var found: [CatalogueDefect] = []
        do throws(CatalogueDefect) {
            try source.reading { loader throws(CatalogueDefect) in
                found += UnreadValidator(loader: loader).files()
                found += try NameValidator(files: loader.files).defects()
                found += try DuplicatesValidator(loader: loader).defects()
                var unread = try UnreadValidator(loader: loader).members()
                let edition = try loader.load()
                let ofPages = PresentationLoader.defect(of: loader.files[PresentationLoader.file], in: edition)
                for defect in [edition.storage.defect, edition.collections.defect, edition.audiences.defect, ofPages]
                    .compactMap(\.self)
                {
                    found.append(defect)
                    unread.removeAll { $0.file == defect.file }
                }
                if let defect = ConvictionTermLoader.defect(in: try loader.root(ConvictionTermLoader.file), of: edition)
                {
                    found.append(defect)
                    unread.removeAll { $0.file == defect.file }
                }
                let brokenForms = ([edition.derived.defect] + edition.forms.map { $0.defect ?? $0.paperDefect })
                    .compactMap(\.self)
                // The loader does not read the members after a defect.
                if let defect = edition.laterDefect {
                    found.append(defect)
                } else {
                    found += brokenForms.isEmpty ? unread : unread.filter { $0.file != "forms.json" }
                }
                found += try collisions(in: edition, NameValidator(files: loader.files)) + brokenForms
                found += AudienceLoader.defects(of: edition)
                found += try TermStartValidator(loader: loader, edition: edition, base: base).defects()
            }
        } catch {
            found.append(error)
        }
        if let changed { found.removeAll { !changed.contains($0.file) } }
        return found + soundness(isCommitted: false).filter { !found.contains($0) }
    }

    /// The program would read the members of a later release in another way, or not at all.
    private var laterReleaseDefect: CatalogueDefect {
        CatalogueDefect(
            file: "envelope.json", place: line(of: "\"level\"", in: "envelope.json"),
            reason: "the edition was exported by release \(source.level), which is later than this program",
            remedy: "upgrade the centre first, or export the edition from this centre and repeat the changes")
    }

    /// Finds defects that prevent the use of an edition, up to the first one that stops loading.
    private func soundness(isCommitted: Bool) -> [CatalogueDefect] {
        var found = dates()
        do throws(CatalogueDefect) {
            try source.reading { loader throws(CatalogueDefect) in
                found += try ActOfEdition(loader: loader).defects()
                found += try DivisionValidator(files: loader.files).defects()
                let edition = try loader.load()
                if !isCommitted {
                    found += examples(of: edition) + forgottenRules(of: edition) + traits(in: edition)
                    found += restrictions(in: edition) + rates(in: edition)
                    found += try DatedValueValidator(files: loader.files, edition: edition).defects()
                    found += try HoldValidator(files: loader.files, edition: edition, base: base).defects()
                }
                found += contents(of: edition)
                found += shares(of: edition)
                found += units(of: edition)
                found += line(of: edition).defects(on: today)
            }
        } catch {
            found.append(error)
        }
        return found
    }

    private func dates() -> [CatalogueDefect] {
        guard base.editions.contains(where: { $0.from == source.from }) else { return [] }
        guard today.map({ source.from <= $0 }) ?? true else { return [] }
        return [
            CatalogueDefect(
                file: "edition.json", place: line(of: "\"from\"", in: "edition.json"),
                reason: "there is an edition from \(source.from.text) already",
                remedy: "begin the new edition on another day; an edition in force is never changed")
        ]
    }

    /// Checks the new rows of yearly lists. Rules skip a rate that is no whole number, and a day without a rate.
    private func rates(in edition: Edition) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        for known in base.edition(on: source.from).codeLists where known.lastDay != nil {
            let names = known.codes.first?.attributes.filter { Int64($0.words.joined()) != nil }.map(\.name) ?? []
            guard !names.isEmpty, let codes = edition.codeList(known.name)?.codes else { continue }
            for code in codes where !known.codes.contains(code) {
                let isNumber = names.allSatisfy { Int64(code.attribute($0).joined(separator: " ")) ?? 0 > 0 }
                let earlier = codes.filter { $0 != code && $0.from?.number ?? .min <= code.from?.number ?? .min }
                let end = earlier.map { $0.to?.number ?? .max - 1 }.max()
                guard !isNumber || end.map({ $0 + 1 != code.from?.number }) == true else { continue }
                let reason = isNumber ? "overlaps the one before, or leaves a gap" : "has no valid number"
                found.append(
                    CatalogueDefect(
                        file: "code_lists.json", place: "", reason: "the rate \(code.code) of \(known.name) \(reason)",
                        remedy: isNumber
                            ? "set its \"from\" to the day after the last \"to\""
                            : "write \(names.joined(separator: ", ")) as a whole number above 0, in digits only"))
            }
        }
        return found
    }

    // MARK: Alone

    /// Checks that every card has an example that its rules accept, as voters apply them.
    private func examples(of edition: Edition) -> [CatalogueDefect] {
        var checker = Checker(catalogue: Catalogue(editions: [edition]))
        return edition.kinds.flatMap { kind -> [CatalogueDefect] in
            guard !kind.example.isEmpty else {
                return [
                    CatalogueDefect(
                        file: "examples.json", place: "", reason: "\(kind.code) has no example",
                        remedy: "add a valid document of this kind")
                ]
            }
            guard edition.endedKinds[kind.code] == nil else { return [] }
            let bytes = Array(kind.example.utf8)
            let context = Self.context(for: bytes)
            guard case .refused(let problems) = checker.check(bytes, in: context) else { return [] }
            return problems.filter { $0.severity == .error }.map { problem in
                CatalogueDefect(
                    file: "examples.json", place: line(of: "\"form_code\":\"\(kind.code)\"", in: "examples.json"),
                    reason: "the example of \(kind.code) is refused by \(problem.code) at \(problem.path)",
                    remedy: problem.remedy.en)
            }
        }
    }

    /// Returns the context in which the example arrives one day after its own date, at a node that accepts every
    /// region.
    private static func context(for example: [UInt8]) -> CheckContext {
        var day = Day(year: 2026, month: 6, day: 30)
        if let file = example.withUnsafeBufferPointer({ try? SourceFile(name: "example", bytes: $0) }) {
            let text = example.withUnsafeBufferPointer { bytes -> String? in
                file.tape.member("doc_date", of: 0, in: bytes).map { Tape.string(file.tape.nodes[$0], in: bytes) }
            }
            day = text.flatMap { Day(text: $0) } ?? day
        }
        return CheckContext(
            territory: nil, receivedMilliseconds: UInt64(max(0, day.number) + 1) * 86_400_000, rules: .ofVoters)
    }

    private func contents(of edition: Edition) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        if edition.kinds.contains(where: \.dictionary.isEmpty) {
            found.append(
                CatalogueDefect(
                    file: "dictionary.json", place: "", reason: "the file has no words",
                    remedy: "list words that often occur in cards: the compression of every card uses them"))
        }
        var codes: Set<String> = []
        for rule in edition.rules where !codes.insert(rule.code).inserted {
            found.append(
                CatalogueDefect(
                    file: "rules.json", place: line(of: "\"code\":\"\(rule.code)\"", in: "rules.json"),
                    reason: "\(rule.code) occurs twice", remedy: "give each rule its own code"))
        }
        for place in edition.settlements where place.labels.kk.isEmpty && !place.labels.ru.isEmpty {
            found.append(
                CatalogueDefect(
                    file: "settlements.json", place: line(of: "[\(place.id),", in: "settlements.json"),
                    reason: "\(place.labels.ru) has no Kazakh name", remedy: "add the Kazakh name"))
        }
        return found
    }

    /// Finds accounts that take some persons and not others for what they are (Law 510, Art. 13(1)).
    private func traits(in edition: Edition) -> [CatalogueDefect] {
        let traits: Set<FieldRole> = [.sex, .citizenship, .birthCountry]
        var found: [CatalogueDefect] = []
        for type in edition.accountTypes {
            for rule in type.rules {
                let used = rule.condition.fields.compactMap { edition.kind(rule.kind)?.field($0) }
                for field in used where field.role.map({ traits.contains($0) }) ?? false {
                    found.append(
                        CatalogueDefect(
                            file: "account_types.json",
                            place: line(of: "\"code\":\"\(type.code)\"", in: "account_types.json"),
                            reason: "account type \(type.code) depends on \(field.path) of \(rule.kind)",
                            remedy:
                                "leave it out: the law treats everybody alike. If a law limits who hands in the card, "
                                + "write a rule about the card, such as V308"))
                }
            }
        }
        return found
    }

    /// Finds shares whose condition never holds. They would always divide by zero.
    private func shares(of edition: Edition) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        for indicator in edition.forms.flatMap(\.indicators) {
            for source in indicator.sources {
                guard case .share = source.measure, source.condition.constant == false else { continue }
                found.append(
                    CatalogueDefect(
                        file: "forms.json", place: line(of: "\"code\":\"\(indicator.code)\"", in: "forms.json"),
                        reason: "\(indicator.code) is a share of nothing: its condition never holds",
                        remedy: "let `if` select the records that are 100 percent"))
            }
        }
        return found
    }

    // MARK: Beside other editions

    private func line(of edition: Edition) -> EditionSequence {
        EditionSequence(edition: edition, base: base, line: line(of:in:))
    }

    /// Lists changes that a neighbouring edition undoes, or that reach earlier acts. They are no defects.
    package func remarks() -> [String] {
        // An edition that does not load has a defect instead.
        guard let edition = try? source.renewed().source.load() else { return [] }
        return line(of: edition).remarks() + edition.undatedAmendments(since: base.edition(on: edition.from))
    }

    // MARK: Lines

    /// Returns the first line that has this text, as `line 12`; empty if there is none.
    func line(of text: String, in file: String) -> String {
        let bytes = source.files[file] ?? []
        let wanted = Array(text.utf8)
        guard let first = wanted.first, bytes.count >= wanted.count else { return "" }
        var line = 1
        for at in 0...(bytes.count - wanted.count) {
            if bytes[at] == 0x0A { line += 1 }
            if bytes[at] == first, bytes[at..<at + wanted.count].elementsEqual(wanted) { return "line \(line)" }
        }
        return ""
    }
}

extension Condition {
    /// The result of the condition if it is the same for all records; otherwise nil.
    var constant: Bool? {
        switch self {
        case .always: return true
        case .all(let parts):
            let known = parts.map(\.constant)
            if known.contains(false) { return false }
            return known.allSatisfy { $0 == true } ? true : nil
        case .any(let parts):
            let known = parts.map(\.constant)
            if known.contains(true) { return true }
            return known.allSatisfy { $0 == false } ? false : nil
        case .not(let part): return part.constant.map { !$0 }
        case .isOneOf(_, let values): return values.isEmpty ? false : nil
        case .present, .isUnknown, .attribute, .inForce, .compare, .cited: return nil
        }
    }
}
