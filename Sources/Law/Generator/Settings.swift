package import Law

/// The settings of a run. Equal settings and an equal catalogue give equal bytes.
package struct GeneratorSettings: Hashable, Sendable {
    /// Kind of all cards; nil for linked cards of all kinds.
    package var kind: String?
    /// Region of the catalogue, such as `KZ-75`.
    package var territory: String
    /// Number of lines, as far as `size` uses it.
    package var count: Int
    package var size = Size.count
    package var seed: UInt64
    /// First and last possible day of a document.
    package var from: Day
    package var to: Day
    /// Share of lines with a planned fault, 0…1.
    package var faults: Double
    /// True if the first body of each kind signs its documents. Its lines name the signer. The caller has the keys and
    /// signs.
    package var signs: Bool
    /// Number of rare lives among a thousand. The value 1000 makes every life, rare or common, equally frequent.
    package var rareLives: Int
    /// Circle of the people who occur often, `0 ..< People.circles`. Runs for a large store take one circle each, so
    /// that nobody has hundreds of cases.
    package var circle: Int
    /// True if most cards are written on the last day, whenever their events happened. A node that receives the run
    /// on that day finds them within their terms. False if each card has the day of its event or decision.
    package var isWrittenOnLastDay = false
    /// True if the first body of each kind, such as the first court, sends all cards of such bodies.
    package var usesFirstBodiesOnly = false
    /// True if a run of all kinds adds decisions to open cases, so that it removes as many offences as a real year.
    package var hasHistories = false

    /// The rule for the number of lines.
    package enum Size: Hashable, Sendable {
        /// `count` lines.
        case count
        /// The territory's part of `count` lines for the whole country, by its offences in a real year.
        case shareOfCountry
        /// A card for each offence of the territory in a real year, or for this percentage of each article, rounded
        /// up. Excluded articles and the codes beside the total occur, too. A run of all kinds adds the registrations
        /// that the year does not count, and the decisions in all cases.
        case realYear(percent: Int)
    }

    package init(
        kind: String? = nil, territory: String, count: Int, seed: UInt64, from: Day, to: Day, faults: Double = 0,
        signs: Bool = false, rareLives: Int = 50, circle: Int = 0
    ) {
        self.kind = kind
        self.territory = territory
        self.count = count
        self.seed = seed
        self.from = from
        self.to = to
        self.faults = faults
        self.signs = signs
        self.rareLives = rareLives
        self.circle = circle
    }
}

/// Reason why nothing can be generated.
package enum GeneratorRefusal: Error, Hashable, Sendable, CustomStringConvertible {
    case unknownTerritory(String)
    case unknownKind(String)
    case unknownForm(String)
    /// No working day lies between the first and the last day.
    case noWorkingDay(from: Day, to: Day)
    /// Cards of this kind follow other cards, and the days are too few for that.
    case tooFewDays(kind: String, from: Day, to: Day)
    case faultShare(Double)
    case negativeCount(Int)
    /// The real year has no figures of this territory.
    case notInRealYear(String)
    case yearPercent(Int)
    /// The real year has runs of this kind and of all kinds, and another kind was requested.
    case kindOfRealYear(String)
    /// The catalogue lacks this number of the real year's articles.
    case articlesOfRealYear(Int)
    /// The generator's story files cannot be read.
    case stories(CatalogueDefect)

    package var description: String {
        switch self {
        case .unknownTerritory(let code): "the catalogue has no region \(code) with settlements"
        case .unknownKind(let code): "the catalogue has no card kind \(code)"
        case .unknownForm(let key): "the edition of the run's last day has no form \(key)"
        case .noWorkingDay(let from, let to): "there is no working day from \(from.text) to \(to.text)"
        case .tooFewDays(let kind, let from, let to):
            "a card \(kind) follows earlier cards, so it needs a longer period than \(from.text) to \(to.text)"
        case .faultShare(let share): "the share of faults must be from 0 to 1, not \(share)"
        case .negativeCount(let count): "the number of documents must not be negative: \(count)"
        case .notInRealYear(let code): "the real year has no offences of \(code)"
        case .yearPercent(let percent): "the part of the real year must be from 1 to 100 percent, not \(percent)"
        case .kindOfRealYear(let kind): "the real year needs the kind all or \(kind)"
        case .articlesOfRealYear(let count): "the catalogue lacks \(count) articles of the real year"
        case .stories(let defect): defect.sentence
        }
    }
}

/// A written line.
package struct GeneratedLine: Hashable, Sendable {
    package var kind: String
    /// Fault of the line; nil for a valid document.
    package var fault: Fault?
    /// Sender that must sign the line; nil if the sender does not sign or the line is no valid JSON.
    package var signer: String?
}

/// A planned fault of a document, with the rule that must refuse it.
package enum Fault: Hashable, Sendable {
    case unknownForm
    case datesReversed
    case unknownRegion
    case unknownField
    case missingRequired
    case unknownCode
    case shortNumber
    case wrongCheckDigit
    case duplicateKey
    /// The line is no JSON.
    case text(TextFault)
    /// A valid document of a sender that signs has a wrong signature.
    case signature(SignatureFault)
    /// A card breaks one rule of its kind.
    case rule(RuleFault)

    /// Returns the faults that any card can have, then those that break one rule with one kind of card.
    package static func all(_ stories: Stories) -> [Fault] {
        [
            .unknownForm, .datesReversed, .unknownRegion, .unknownField, .missingRequired, .unknownCode, .shortNumber,
            .wrongCheckDigit, .duplicateKey,
        ] + TextFault.allCases.map { .text($0) } + SignatureFault.allCases.map { .signature($0) }
            + stories.faults.map { .rule($0) }
    }

    /// True if the fault writes a day relative to the day of the document.
    var movesDays: Bool {
        guard case .rule(let broken) = self else { return self == .datesReversed }
        return broken.changes.contains { if case .day = $0.value { true } else { false } }
    }

    /// Code of the rule that refuses such a line. A rule of the scope `store` refuses it only at a node that has the
    /// earlier document. A rule of the scope `nation` lets the line in and reports the fault at the centre.
    package var expectedCode: String {
        switch self {
        case .unknownForm: "V001"
        case .datesReversed: "V005"
        case .unknownRegion: "V007"
        case .unknownField: "V008"
        case .missingRequired: "V009"
        case .unknownCode: "V010"
        case .shortNumber: "V101"
        case .wrongCheckDigit: "V102"
        case .duplicateKey: "J013"
        case .text(let text): text.rawValue
        case .signature(let signature): signature.code
        case .rule(let broken): broken.code
        }
    }
}
