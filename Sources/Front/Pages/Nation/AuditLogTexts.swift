import Contract
import Law

/// Translates the sentences that the web UI and nodes store as basis or purpose in the audit log.
///
/// The web UI stores a purpose in the language of the officer who read the data. A node writes English.
enum AuditLogTexts {
    /// Returns a basis or purpose in the language of the page. A text that an officer typed stays as it is.
    static func text(_ text: String, of action: String, _ words: AuditedReadWords) -> String {
        let visit = words.visit
        // Only the digest of an answer sheet is stored. It proves a printed sheet, and says nothing to a reader.
        if let digest = text.firstRange(of: " [sha256:") {
            return Self.text(String(text[..<digest.lowerBound]), of: action, words)
        }
        if let fixed = purposes.first(where: { labels in Language.allCases.contains { labels[$0] == text } }) {
            return visit(fixed)
        }
        for language in Language.allCases {
            if let number = values(in: text, of: request[language]) { return filled(visit(request), with: number) }
        }
        for sentence in sentences where action.hasPrefix(sentence.action) {
            guard let values = values(in: text, of: sentence.text.en) else { continue }
            // A sentence can contain another one.
            let shown = values.map { words.day(words.territory(Self.text($0, of: action, words))) }
            return filled(visit(sentence.text), with: shown)
        }
        return text
    }

    /// Purposes of pages that need no typed one, and those that forms suggest.
    private static let purposes =
        [
            none, hidden, session, RecordPage.purpose, RecordPaperPage.purpose, DiscrepancyPage.purpose,
            DiscrepancyList.title,
            CorrectRecord.title, CancelRecord.title, CancelRecord.restoringTitle, JoinRecords.title, CardDraft.nextCard,
            OpeningCard.purpose,
            PersonalWords.check, notices, delivered, permitted, expired,
        ] + AuditedReadForm.purposes

    private static let none = Labels(en: "none given", kk: "көрсетілмеген", ru: "не указано")
    private static let hidden = Labels(en: JournalAnswer.hidden, kk: "(жасырылған)", ru: "(скрыто)")
    /// Place of a wrong password that was given for a new one.
    private static let session = Labels(en: "a session", kk: "ашық сеанс", ru: "открытый сеанс")

    /// Basis of a second officer who looks at the data that a request is about.
    private static let request = Labels(
        en: ApprovalsPage.name.en + ", № " + gap, kk: ApprovalsPage.name.kk + ", № " + gap,
        ru: ApprovalsPage.name.ru + ", № " + gap)

    // Purposes that pages and commands write in English
    private static let notices = Labels(en: OutboxRequest.notices, kk: "хабарламалар", ru: "уведомления")
    private static let delivered = Labels(en: OutboxRequest.delivered, kk: "табыс етілді", ru: "вручено")
    private static let permitted = Labels(
        en: OutboxRequest.permitted, kk: "жариялауға рұқсат берілді", ru: "разглашение разрешено")
    private static let expired = Labels(
        en: "destroy expired data", kk: "сақтау мерзімі өткен деректерді жою",
        ru: "уничтожение данных с истёкшим сроком хранения")

    // MARK: Sentences with values

    private static let gap = "{}"

    /// Returns the values at the gaps of a sentence; nil for another sentence.
    static func values(in text: String, of sentence: String) -> [String]? {
        let parts = sentence.split(separator: gap, omittingEmptySubsequences: false)
        guard let first = parts.first, let last = parts.last, parts.count > 1, text.hasPrefix(first) else { return nil }
        var values: [String] = []
        var rest = text.dropFirst(first.count)
        for part in parts.dropFirst().dropLast() {
            guard let range = rest.firstRange(of: part) else { return nil }
            values.append(String(rest[..<range.lowerBound]))
            rest = rest[range.upperBound...]
        }
        guard rest.hasSuffix(last) else { return nil }
        values.append(String(rest.dropLast(last.count)))
        return values.contains("") ? nil : values
    }

    private static func filled(_ sentence: String, with values: [String]) -> String {
        let parts = sentence.split(separator: gap, omittingEmptySubsequences: false).map(String.init)
        return zip(parts, values + [""]).reduce("") { $0 + $1.0 + $1.1 }
    }

    /// Sentences of nodes by the beginning of their action. The first that fits is taken.
    private static let sentences: [(action: String, text: Labels)] = [
        ("", Labels(en: "act {} of {}", kk: "№ {} акт, {}", ru: "акт № {} от {}")),
        (
            "officer.refused",
            Labels(en: "{}; {} others before it", kk: "{}; бұған дейін тағы {}", ru: "{}; до этого ещё {}")
        ),
        (
            "officer.refused",
            Labels(
                en: "wrong login, password or code, from {}", kk: "логин, құпиясөз не код қате, мекенжайы {}",
                ru: "неверный логин, пароль или код, адрес {}")
        ),
        (
            "officer.refused",
            Labels(
                en: "too many wrong one-time codes with the right password, from {}",
                kk: "дұрыс құпиясөзбен қате бір реттік код тым көп енгізілді, мекенжайы {}",
                ru: "слишком много неверных одноразовых кодов с верным паролем, адрес {}")
        ),
        (
            "officer.refused",
            Labels(
                en: "the centre does not accept this sign-in, from {}",
                kk: "орталық бұл кіруді қабылдамады, мекенжайы {}",
                ru: "центр не принял этот вход, адрес {}")
        ),
        (
            "officer.refused",
            Labels(
                en: "named by a node of {}, which is not the officer's territory",
                kk: "{} торабы атады, бұл қызметкердің аумағы емес",
                ru: "назван узлом территории {}, к которой сотрудник не относится")
        ),
        (
            "officer.refused",
            Labels(
                en: "named by a node for the sender {}, without a token of it",
                kk: "торап {} жіберушісінің атынан атады, бірақ оның токені жоқ",
                ru: "назван узлом для отправителя {}, но без его токена")
        ),
        ("officer.signed-in", Labels(en: "from {} at {}", kk: "мекенжайы {}, {}", ru: "адрес {}, {}")),
        ("officer.signed-in", Labels(en: "from {}", kk: "мекенжайы {}", ru: "адрес {}")),
        ("officer.", Labels(en: "{}, act {} of {}", kk: "{}, акт {}, күні {}", ru: "{}, акт {} от {}")),
        ("node.seated", Labels(en: "{} at {}", kk: "{}, {}", ru: "{}, {}")),
        (
            "node.reseated",
            Labels(
                en: "{} at {}, in place of author {}", kk: "{}, {}, {}-автордың орнына", ru: "{}, {}, вместо автора {}")
        ),
        ("member.certified", Labels(en: "{} by the key {}", kk: "{}, кілті {}", ru: "{}, ключ {}")),
        (
            "member.",
            Labels(en: "{}, number {}, at {}", kk: "{}, нөмірі {}, мекенжайы {}", ru: "{}, номер {}, адрес {}")
        ),
        ("head.", Labels(en: "{} entries", kk: "жазбалар саны: {}", ru: "записей: {}")),
        ("record.", Labels(en: "a record to {}, act {}", kk: "жазба: {}, № {} акт", ru: "запись: {}, акт № {}")),
        ("territory.", Labels(en: "{}, act {}", kk: "{}, № {} акт", ru: "{}, акт № {}")),
        ("territory.", Labels(en: "{} to {}", kk: "{} → {}", ru: "{} → {}")),
        ("level.", Labels(en: "level {}, by {}", kk: "{}-деңгей, нұсқасы {}", ru: "уровень {}, версия {}")),
        (
            "bundle.",
            Labels(
                en: "epoch {}, open from {}", kk: "{}-кілт, {}-кілттен бастап ашылады",
                ru: "ключ {}, открываются с ключа {}")
        ),
        ("bundle.", Labels(en: "after entry {}", kk: "{}-жазбадан кейін", ru: "после записи {}")),
        (
            "bundle.",
            Labels(en: "receipt up to entry {}", kk: "{}-жазбаға дейінгі түбіртек", ru: "квитанция до записи {}")
        ),
    ]
}
