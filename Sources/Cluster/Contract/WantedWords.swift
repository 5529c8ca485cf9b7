package import Law

/// Words of the first line of an answer about a person, for commands, pages, letters and `/v1`.
package struct WantedWords: Sendable {
    /// Headline, such as "WANTED: DETAIN", and the facts behind it in the order of their urgency.
    package struct Line: Hashable, Sendable {
        package var head: String
        package var parts: [String]

        package var text: String { ([head] + parts).joined(separator: " · ") }
    }

    private let catalogue: Catalogue
    private let language: Language
    private let today: Day

    package init(_ catalogue: Catalogue, _ language: Language, on today: Day) {
        self.today = today
        self.catalogue = catalogue
        self.language = language
    }

    /// Returns the first line: the most urgent search, the number of further ones, and what the answer can lack.
    package func line(_ answer: WantedAnswer) -> Line {
        var line: Line
        if let first = answer.searches.first {
            line = self.line(first)
            line.head = mark(answer) ?? line.head
        } else {
            let head =
                answer.state == .perhaps ? Self.perhapsWanted : answer.state == .unknown ? Self.unknown : Self.none
            line = Line(head: head[language], parts: [])
        }
        var counts: [String] = []
        if !answer.conflicts.isEmpty { counts.append(answer.conflicts.text(catalogue, on: today, in: language)) }
        if answer.searches.count > 1 { counts.append(fill(Self.further, String(answer.searches.count - 1))) }
        if answer.leftOut > 0 { counts.append(fill(Self.leftOut, String(answer.leftOut))) }
        line.parts += counts + answer.gaps.map { Self.words(for: $0)[language] }
        if answer.needsName { line.parts.append(Self.addName[language]) }
        if let gap = GapWords.refusedLogs(of: answer.refusedTerritories) { line.parts.append(gap[language]) }
        if let gap = GapWords.closingOffices(answer.closingTerritories) { line.parts.append(gap[language]) }
        if !answer.openLoads.isEmpty { line.parts.append(fill(Self.loading, answer.openLoads.abridged)) }
        if answer.searches.isEmpty, answer.wantedNamesakes > 0 {
            line.parts.append(fill(Self.namesakes, String(answer.wantedNamesakes)))
        }
        if answer.searches.isEmpty, answer.silentTerritories > 0 {
            line.parts.append(fill(Self.silent, String(answer.silentTerritories)))
        }
        return line
    }

    /// Returns the answer with its first line as `text`.
    ///
    /// - Parameter withSearches: true to add the line of each search, too.
    package func phrased(_ answer: WantedAnswer, withSearches: Bool = false) -> WantedAnswer {
        var phrased = answer
        phrased.text = line(answer).text
        for place in answer.searches.indices where withSearches {
            phrased.searches[place].text = line(answer.searches[place]).text
        }
        return phrased
    }

    /// Returns the line of one open search.
    package func line(_ found: WantedAnswer.Search) -> Line {
        let (entry, search) = (found.entry, found.entry.search)
        let person = search.flatMap(person)
        let tie = entry.tie.map { Self.tie($0, in: language) }
        let correction = found.isByRemovedValue ? Self.byRemovedValue : found.isByFormerValue ? Self.byFormerValue : nil
        let doubts = [correction?[language]] + doubts(about: entry)
        let measure = search.map(measure)
        let matter = [
            search.map { fill(Self.since, day($0.since)) }, search.flatMap(reason),
            search.flatMap(escape),
            search.flatMap(restraint).map { "\(Self.restraint[language].lowercased()): \($0)" },
            search?.searchCaseNumber.map { "\(Self.searchCase[language].lowercased()) \($0)" },
            search?.initiator.map { fill(Self.call, [$0, search?.phone].compactMap(\.self).joined(separator: ", ")) },
            entry.number,
        ]
        let disputed = search.flatMap(dispute)
        let parts: [String?] =
            switch found.state {
            case .perhaps: [person, tie, disputed] + doubts + [measure] + matter
            case .askFirst: doubts + [disputed, measure] + matter + [person, tie]
            default: doubts + [disputed] + matter + [person, tie]
            }
        return Line(head: head(found), parts: parts.compactMap(\.self))
    }

    /// Returns the headline of an answer, which warns of arms in any of its searches; nil without an open search.
    package func mark(_ answer: WantedAnswer) -> String? {
        guard let first = answer.searches.first else { return nil }
        guard !first.isArmed, let armed = answer.searches.first(where: \.isArmed) else { return head(first) }
        let warning = armed.state == .perhaps ? Self.armedMatch : Self.armedByNotice
        return "\(verdict(first)) · \(fill(warning, armed.entry.number))"
    }

    /// Returns the warning for a text that names an armed person's search further down.
    package func warning(ofArmsIn number: String) -> String { fill(Self.armedByNotice, number) }

    private func head(_ found: WantedAnswer.Search) -> String {
        guard found.isArmed else { return verdict(found) }
        return "\(verdict(found)) · \((found.state == .perhaps ? Self.armedIfSame : Self.armed)[language])"
    }

    private func verdict(_ found: WantedAnswer.Search) -> String {
        let search = found.entry.search
        let isMissing = search?.isMissing == true
        if found.state == .perhaps { return (isMissing ? Self.perhapsMissing : Self.perhapsWanted)[language] }
        let word = (!isMissing ? Self.wanted : search?.isMinor == true ? Self.missingChild : Self.missing)[language]
        if found.state == .askFirst { return word + Self.askFirst[language] }
        return search.map { "\(word): \(measure($0).uppercased())" } ?? word
    }

    /// Returns the remarks on an account entry with fact and day. A code without a ground gets its general text.
    ///
    /// - Parameter isForOutsider: true to name only the fields of held values, because a rule's message can tell them.
    package func remarks(_ codes: [String], _ grounds: [RemarkAnswer], isForOutsider: Bool = false) -> [String] {
        // A rule can hold several cards.
        var seen: Set<String> = []
        return codes.filter { seen.insert($0).inserted }.flatMap { code -> [String] in
            if code == ConflictMark.code {
                return [grounds.flatMap(\.conflicts).text(catalogue, on: today, in: language)]
            }
            let edition = catalogue.find(on: today) { $0.rule(code) == nil ? nil : $0 }
            let own = grounds.filter { $0.code == code }
            return (own.isEmpty ? [RemarkAnswer(code: code)] : own).map { remark in
                guard isForOutsider, let hold = remark.hold, hold.holds == HoldKind.value.rawValue else {
                    return remark.text(by: edition, in: language)
                }
                return hold.label(by: edition, in: language)
            }
        }
    }

    /// Returns the facts of a search that its entry's substance lacks, each with its name.
    package func facts(of search: SearchAnswer) -> [(name: String, text: String)] {
        let absent = search.disputedBy.isEmpty ? Self.notStated[language] : nil
        let facts: [(Labels, String?)] = [
            (Self.danger, search.isArmed ? Self.armed[language] : nil),
            (Self.birth, search.birth.map(day) ?? absent), (Self.iin, search.iin ?? absent),
            (Self.caseNumber, search.caseNumber), (Self.offence, offences(search)),
            (Self.restraint, restraint(search)), (Self.searchCase, search.searchCaseNumber),
        ]
        return facts.compactMap { name, text in text.map { (name[language], $0) } }
    }

    /// Returns by which facts cards belong to a person, such as "the card has no IIN and no identity document; the
    /// same: surname, first name, birth date".
    package static func tie(_ tie: CardTie, in language: Language) -> String {
        var facts = tie.facts
        var first: Labels?
        if !tie.byOtherCards, tie.isByNumberOrPaper {
            first = facts.same.contains("number") ? statesNumber : statesPaper
            facts.same = []
        } else if !tie.statesNumber {
            first = tie.statesPaper ? lacksNumber : lacksBoth
        }
        let compared = FactWords.comparison(facts, in: language)
        let source = tie.byOtherCards ? byOtherCards : byQuestion
        let rest = compared.isEmpty ? nil : facts.same.isEmpty ? compared : "\(source[language]) \(compared)"
        return [first?[language], rest].compactMap(\.self).joined(separator: "; ")
    }

    /// Returns with whose other cards the centre has joined the cards of an entry.
    package static func tied(to person: String, in language: Language) -> String {
        "\(otherCards[language]): \(person)"
    }

    /// Returns `subject` of an account entry with a number that only other cards of the person state.
    package static func subject(_ line: String, numberOfOtherCards number: String) -> String {
        "\(line) (\(ofOtherCards.en): \(number))"
    }

    /// Returns `subject` of an account entry in the reader's language.
    package static func subject(of entry: AccountAnswer, in language: Language) -> String {
        entry.subject.replacing("(\(ofOtherCards.en): ", with: "(\(ofOtherCards[language]): ")
    }

    // MARK: Parts

    /// A missing person has done nothing, so the card has no measure.
    private func measure(_ search: SearchAnswer) -> String {
        if search.isMissing { return Self.report[language] }
        return search.measure.map { name(of: $0, in: "wanted_measure") } ?? Self.noMeasure[language]
    }

    private func restraint(_ search: SearchAnswer) -> String? {
        let measure = search.restraint.map { name(of: $0, in: "measure_of_restraint") }
        let parts = [measure, search.restraintCourt, search.restraintDate.map(day)].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    private func escape(_ search: SearchAnswer) -> String? {
        search.hasEscaped ? Self.escaped[language] + (search.escapedOn.map { " \(day($0))" } ?? "") : nil
    }

    private func reason(_ search: SearchAnswer) -> String? {
        offences(search) ?? search.ground.map { name(of: $0, in: search.isMissing ? "missing_kind" : "wanted_ground") }
    }

    private func offences(_ search: SearchAnswer) -> String? {
        let names = search.articles.map { "\(name(of: $0, in: "article")) (\($0))" }
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }

    private func person(_ search: SearchAnswer) -> String? {
        let parts = [search.name, search.birth.map { fill(Self.born, day($0)) }].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    private func dispute(_ search: SearchAnswer) -> String? {
        let acts = Set(search.disputedBy.map { "\($0.act) (\(day($0.date)))" }).sorted()
        return acts.isEmpty ? nil : fill(Self.disputed, acts.joined(separator: ", "))
    }

    private func doubts(about entry: SubjectAnswer.Account) -> [String?] {
        let conflict = entry.search?.isConflict == true ? [Self.conflict[language]] : []
        let all: [String] = remarks(entry.remarks, entry.grounds) + conflict
        return all
    }

    private func name(of code: String, in list: String) -> String {
        catalogue.find(on: today) { $0.codeList(list)?.code(code)?.labels }?[language] ?? code
    }

    private func day(_ text: String) -> String { text.split(separator: "-").reversed().joined(separator: ".") }

    /// Replaces the one `{1}`. It works on bytes, because `replacing` is slow, and each wanted check fills several.
    private func fill(_ labels: Labels, _ text: String) -> String {
        let template = labels[language]
        guard let start = template.utf8.firstIndex(of: UInt8(ascii: "{")) else { return template }
        return String(template[..<start]) + text + template[template.utf8.index(start, offsetBy: 3)...]
    }
}

// MARK: Texts

extension WantedWords {
    /// Advice to a role that may not decide whether two persons are one.
    package static let supervisorDecides = Labels(
        en: "Compare the papers. A supervisor at the centre decides whether this is one person.",
        kk: "Құжаттарды салыстырыңыз. Бір адам екенін орталықтың бақылаушысы шешеді.",
        ru: "Сверьте документы. Одно ли это лицо, решает контролёр центра.")

    private static let wanted = Labels(en: "WANTED", kk: "ІЗДЕУДЕ", ru: "В РОЗЫСКЕ")
    private static let missing = Labels(en: "MISSING PERSON", kk: "ЖОҒАЛҒАН АДАМ", ru: "ПРОПАВШИЙ ЧЕЛОВЕК")
    private static let missingChild = Labels(en: "MISSING CHILD", kk: "ЖОҒАЛҒАН БАЛА", ru: "ПРОПАВШИЙ РЕБЁНОК")
    private static let askFirst = Labels(
        en: ", BUT ASK FIRST", kk: ", БІРАҚ АЛДЫМЕН НАҚТЫЛАҢЫЗ", ru: ", НО СНАЧАЛА УТОЧНИТЕ")
    private static let perhapsWanted = Labels(
        en: "PERHAPS WANTED", kk: "ІЗДЕУДЕ БОЛУЫ МҮМКІН", ru: "ВОЗМОЖНО, В РОЗЫСКЕ")
    private static let perhapsMissing = Labels(
        en: "PERHAPS A MISSING PERSON", kk: "ЖОҒАЛҒАН АДАМ БОЛУЫ МҮМКІН", ru: "ВОЗМОЖНО, ПРОПАВШИЙ ЧЕЛОВЕК")
    private static let unknown = Labels(
        en: "NOT KNOWN WHETHER WANTED", kk: "ІЗДЕУДЕ ЕКЕНІ БЕЛГІСІЗ", ru: "НЕИЗВЕСТНО, В РОЗЫСКЕ ЛИ")
    private static let none = Labels(en: "Not wanted", kk: "Іздеуде жоқ", ru: "В розыске не значится")

    package static let armed = Labels(en: "ARMED", kk: "ҚАРУЛАНҒАН", ru: "ВООРУЖЁН")
    private static let armedIfSame = Labels(
        en: "ARMED, if this is the same person", kk: "ҚАРУЛАНҒАН, егер бұл сол адам болса",
        ru: "ВООРУЖЁН, если это то же лицо")
    private static let armedByNotice = Labels(
        en: "ARMED, by notice {1}", kk: "ҚАРУЛАНҒАН, {1} іздеуі бойынша", ru: "ВООРУЖЁН, по розыску {1}")
    private static let armedMatch = Labels(
        en: "ARMED, if the possible match {1} is the same person",
        kk: "ҚАРУЛАНҒАН, егер {1} ықтимал сәйкестігі сол адам болса",
        ru: "ВООРУЖЁН, если возможное совпадение {1} — то же лицо")
    private static let danger = Labels(en: "Danger", kk: "Қауіп", ru: "Опасность")
    private static let escaped = Labels(en: "escaped", kk: "қашқан", ru: "совершил побег")
    private static let restraint = Labels(en: "Restraint", kk: "Бұлтартпау шарасы", ru: "Мера пресечения")
    private static let searchCase = Labels(en: "Search case", kk: "Іздестіру ісі", ru: "Розыскное дело")

    private static let report = Labels(
        en: "report the whereabouts", kk: "қайда екенін хабарлаңыз", ru: "сообщите о местонахождении")
    private static let noMeasure = Labels(
        en: "ask for the measure", kk: "шараны нақтылаңыз", ru: "уточните меру")
    private static let since = Labels(en: "since {1}", kk: "{1} бастап", ru: "с {1}")
    private static let born = Labels(en: "born {1}", kk: "{1} туған", ru: "род. {1}")
    private static let call = Labels(en: "call: {1}", kk: "хабарласыңыз: {1}", ru: "связаться: {1}")
    private static let disputed = Labels(
        en: "the data are disputed and blocked by act {1}", kk: "деректер даулы, № {1} актімен бұғатталған",
        ru: "данные оспариваются и заблокированы актом № {1}")
    private static let conflict = Labels(
        en: "another card contradicts this search", kk: "басқа карточка бұл іздеуге қайшы келеді",
        ru: "другая карточка противоречит этому розыску")
    private static let byRemovedValue = Labels(
        en: "a correction has removed these details from the notice",
        kk: "түзету бұл деректерді іздеу карточкасынан алып тастады",
        ru: "исправление удалило эти сведения из розыскной карточки")
    private static let byFormerValue = Labels(
        en: "these details match only the values before a correction",
        kk: "бұл деректер тек түзетуге дейінгі мәндерге сәйкес келеді",
        ru: "эти сведения совпадают только со значениями до исправления")
    private static let addName = Labels(
        en: "the IIN alone cannot be compared with notices that have no IIN; add the name and check again",
        kk: "ЖСН-ді ЖСН-і жоқ іздеу карточкаларымен салыстыру мүмкін емес; аты-жөнін қосып, қайта тексеріңіз",
        ru: "один ИИН нельзя сравнить с розыскными карточками без ИИН; добавьте ФИО и повторите проверку")
    private static let further = Labels(
        en: "further open searches below: {1}", kk: "төменде тағы іздеулер бар: {1}", ru: "ещё розысков ниже: {1}")
    private static let leftOut = Labels(
        en: "wanted persons who fit and are not shown: {1}; add the birth date or the IIN",
        kk: "сәйкес келетін, бірақ көрсетілмеген іздеудегі адамдар: {1}; туған күнін немесе ЖСН қосыңыз",
        ru: "подходят, но не показаны разыскиваемые: {1}; добавьте дату рождения или ИИН")
    private static let namesakes = Labels(
        en: "wanted persons below who do not fit the question: {1}",
        kk: "төмендегі, сұрауға сәйкес келмейтін іздеудегі адамдар: {1}",
        ru: "разыскиваемые ниже, не подходящие под запрос: {1}")
    private static let loading = Labels(
        en: "INCOMPLETE, legacy registers are still being loaded: {1}",
        kk: "ТОЛЫҚ ЕМЕС, бұрынғы тізілімдер әлі жүктелуде: {1}", ru: "НЕПОЛНО, прежние реестры ещё загружаются: {1}")
    private static let silent = Labels(
        en: "territories not heard from in the last hour: {1}", kk: "соңғы сағатта байланысқа шықпаған аумақтар: {1}",
        ru: "территорий без связи за последний час: {1}")

    private static let statesNumber = Labels(
        en: "the card states this IIN", kk: "карточкада осы ЖСН көрсетілген", ru: "в карточке указан этот ИИН")
    private static let statesPaper = Labels(
        en: "the card states this identity document", kk: "карточкада осы құжат көрсетілген",
        ru: "в карточке указан этот документ")
    private static let lacksNumber = Labels(
        en: "the card has no IIN", kk: "карточкада ЖСН жоқ", ru: "в карточке нет ИИН")
    private static let lacksBoth = Labels(
        en: "the card has no IIN and no identity document", kk: "карточкада ЖСН де, жеке басының құжаты да жоқ",
        ru: "в карточке нет ни ИИН, ни документа")
    private static let byQuestion = Labels(en: "in card and question", kk: "сұраумен", ru: "с запросом")
    private static let byOtherCards = Labels(
        en: "in this and the person's other cards", kk: "адамның басқа карточкаларымен",
        ru: "с другими карточками лица")

    private static let ofOtherCards = Labels(en: "other cards", kk: "басқа карточкаларда", ru: "в других карточках")
    private static let otherCards = Labels(
        en: "The person's other cards state", kk: "Адамның басқа карточкаларында", ru: "В других карточках лица")

    private static let birth = Labels(
        en: "Birth date on the card", kk: "Карточкадағы туған күні", ru: "Дата рождения в карточке")
    private static let iin = Labels(en: "IIN on the card", kk: "Карточкадағы ЖСН", ru: "ИИН в карточке")
    private static let caseNumber = Labels(en: "Case", kk: "Іс", ru: "Дело")
    private static let offence = Labels(en: "Offence", kk: "Құқық бұзушылық", ru: "Правонарушение")
    private static let notStated = Labels(en: "not stated", kk: "көрсетілмеген", ru: "нет")

    private static func words(for gap: WantedAnswer.Gap) -> Labels {
        switch gap {
        case .unreadable:
            Labels(
                en: "incomplete: the centre cannot read the personal data of some records; tell its operator",
                kk: "жауап толық емес: орталық кейбір жазбалардың дербес деректерін оқи алмайды; операторға хабарлаңыз",
                ru: "ответ неполный: центр не может прочитать персональные данные части записей; сообщите оператору")
        case .deriving:
            Labels(
                en: "incomplete: the centre is recomputing the registers; try again later",
                kk: "жауап толық емес: орталық есепке алуды қайта құрып жатыр; кейінірек қайта сұраңыз",
                ru: "ответ неполный: центр заново формирует учёты; повторите запрос позже")
        case .notCompared:
            Labels(
                en: "incomplete: too many persons fit to compare all of them; add more facts",
                kk: "жауап толық емес: сәйкес адамдар тым көп, бәрі салыстырылмады; дерек қосыңыз",
                ru: "ответ неполный: подходящих лиц слишком много, сравнены не все; добавьте данные")
        case .cut:
            Labels(
                en: "more persons fit than are shown; add the birth date or the IIN",
                kk: "сәйкес адамдар көрсетілгеннен көп; туған күнін немесе ЖСН қосыңыз",
                ru: "подходящих лиц больше, чем показано; добавьте дату рождения или ИИН")
        case .otherPerson:
            Labels(
                en: "this person has no open wanted notice, but another match has; compare the identity documents",
                kk: "бұл адам іздеуде жоқ, бірақ сұрауға сәйкес басқа адам іздеуде; құжаттарды салыстырыңыз",
                ru: "это лицо не в розыске, но в розыске другое, подходящее под запрос; сверьте документы")
        }
    }
}
