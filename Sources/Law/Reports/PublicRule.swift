package import Law

/// Rule for figures that leave the body: on the public site, in letters and in collections.
///
/// Counts of events are exact. Counts of persons, and counts by a person's traits, are rounded, each from its own true
/// value. No count is hidden. The rule looks at one figure at a time, so a figure is the same wherever it appears.
///
/// Every sum and mean is rounded, too. A suppressed one is a difference of published ones in many ways: by territory,
/// part, period or revision. Each such difference is then uncertain by at least the largest step among its terms.
package enum PublicRule: Hashable, Sendable {
    /// A count or share of offences, cases or other events.
    case exact
    /// A count of persons, or a count by a person's trait.
    case rounded
    /// A share of such counts. It is computed from the rounded counts, because 3.70 % can only be 1 of 27, 2 of 54 and
    /// so on.
    case shareOfPersons
    /// A sum of money. For few cases it would be the value of one of them.
    case sum
    /// A mean in hundredths. Multiplied by the exact number of its cases, it gives a sum.
    case mean

    /// Rounded counts are multiples of this number.
    package static let step: Int64 = 5
    package static let leastPersonsOfShare: Int64 = 25
    package static let leastCasesOfSum: Int64 = 5

    private static let personUnit = "PERSON"

    /// Finds the rule for the whole figures of an indicator.
    package init(_ head: IndicatorHead, of form: Form, in edition: Edition) {
        let sources = form.indicators.first { $0.code == head.code }?.sources ?? []
        let hasTrait = sources.contains { Self.readsTrait($0, in: edition) }
        if head.nature == .share {
            // A share has no unit of its own. The form tells which cards it counts as persons.
            let ofPersons = (edition.form(form.key) ?? form).indicators.filter { $0.unit == Self.personUnit }
            let kinds = Set(ofPersons.compactMap { $0.sources.first?.kind })
            self = hasTrait || sources.contains { $0.kind.map(kinds.contains) ?? false } ? .shareOfPersons : .exact
        } else if head.scale > 0 {
            self = head.nature == .mean ? .mean : .sum
        } else {
            let countsSubjects = sources.contains { source in
                if case .distinctSubjects = source.measure { true } else { source.persons != nil }
            }
            self = head.unit == Self.personUnit || countsSubjects || hasTrait ? .rounded : .exact
        }
    }

    /// Returns the rule for the parts of a figure in a breakdown.
    package func ofParts(by cut: IndicatorHead.Cut, of head: IndicatorHead) -> PublicRule {
        guard self == .exact, cut.isTrait else { return self }
        return head.nature == .share ? .shareOfPersons : .rounded
    }

    /// Returns the value for the public, without its decimal point; nil if it stays empty.
    ///
    /// - Parameter cases: number of persons or cases behind a share or a sum; nil if it is not known.
    package func value(_ unscaled: Int64?, cases: Int64? = nil) -> Int64? {
        guard let unscaled else { return nil }
        switch self {
        case .exact: return unscaled
        case .rounded: return Self.round(unscaled)
        case .sum, .mean:
            guard let cases, cases >= Self.leastCasesOfSum else { return nil }
            return Self.round(unscaled, to: step(of: unscaled, cases: cases))
        case .shareOfPersons:
            guard let cases, cases >= Self.leastPersonsOfShare else { return nil }
            let part = (unscaled * cases + 5_000) / 10_000
            return Share.hundredthsOfPercent(Self.round(part), of: Self.round(cases))
        }
    }

    /// True for a figure that needs `leastCasesOfSum` cases.
    package var isAmount: Bool { self == .sum || self == .mean }

    /// Returns the step of a sum or a mean: two significant digits, and no fraction of a mean's unit. A sum keeps as
    /// many digits as the number of its cases has, so its step exceeds a twentieth of the average case.
    private func step(of unscaled: Int64, cases: Int64) -> Int64 {
        let kept = self == .mean ? 2 : max(2, String(cases).count)
        let dropped = max(0, String(unscaled.magnitude).count - kept)
        return max(self == .mean ? 100 : Self.step, (0..<dropped).reduce(Int64(1)) { power, _ in power * 10 })
    }

    private static func round(_ value: Int64, to step: Int64 = PublicRule.step) -> Int64 {
        let steps = (value.magnitude + step.magnitude / 2) / step.magnitude
        return value.signum() * Int64(clamping: steps * step.magnitude)
    }

    // MARK: Traits

    private static func readsTrait(_ source: Indicator.Source, in edition: Edition) -> Bool {
        var (conditions, joins) = ([source.condition], source.joins)
        if case .sum(let path) = source.measure { conditions.append(.present(path)) }
        if case .share(let condition, let join) = source.measure {
            conditions.append(condition)
            if let join { joins.append(join) }
        }
        return readsTrait(.all(conditions), of: source.kind.flatMap { edition.kind($0) }, in: edition)
            || joins.contains { readsTrait($0, in: edition) }
    }

    private static func readsTrait(_ join: Indicator.Join, in edition: Edition) -> Bool {
        readsTrait(join.condition, of: edition.kind(join.kind), in: edition)
            || (join.joins + join.alternatives).contains { readsTrait($0, in: edition) }
    }

    private static func readsTrait(_ condition: Condition, of kind: CardKind?, in edition: Edition) -> Bool {
        switch condition {
        case .all(let parts), .any(let parts): return parts.contains { readsTrait($0, of: kind, in: edition) }
        case .not(let part): return readsTrait(part, of: kind, in: edition)
        case .isOneOf(let path, let values):
            let codes = kind?.field(path.field).map(edition.traitCodes) ?? []
            if codes.contains(where: { values.contains(.text($0)) }) { return true }
        default: break
        }
        return condition.fields.compactMap { kind?.field($0) }.contains { edition.trait(of: $0) == .personal }
    }
}

extension PublicRule {
    /// The rule for readers.
    package static let words = Labels(
        en: """
            Counts of offences, cases and other events are exact. Counts of persons, and counts by a person's traits, \
            are rounded to multiples of 5, so 0 means 0, 1 or 2, and parts can differ from their total. Shares of \
            fewer than 25 persons, and sums and means of fewer than 5 cases, stay empty. Other sums and means \
            are rounded to two significant digits, or more for a sum of 100 cases or more.
            """,
        kk: """
            Құқық бұзушылықтар, істер және басқа оқиғалар саны дәл берілген. Адамдар саны және адамның белгілері \
            бойынша сандар 5-ке еселі санға дейін дөңгелектенген, сондықтан 0 дегеніміз 0, 1 не 2, ал бөліктердің \
            қосындысы жиыннан өзгеше болуы мүмкін. 25-тен аз адамның үлесі, 5-тен аз істің сомасы мен орташа мәні \
            көрсетілмейді. Басқа сомалар мен орташа мәндер екі мәнді цифрға дейін дөңгелектенген; 100 және одан көп \
            істің сомасында цифр көбірек.
            """,
        ru: """
            Число правонарушений, дел и других событий указано точно. Число лиц и числа по признакам лица округлены \
            до кратных 5, поэтому 0 означает 0, 1 или 2, а сумма частей может отличаться от итога. Доли менее чем от \
            25 лиц, суммы и средние менее чем по 5 делам не указываются. Остальные суммы и средние округлены до двух \
            значащих цифр; в сумме по 100 и более делам цифр больше.
            """)
}
