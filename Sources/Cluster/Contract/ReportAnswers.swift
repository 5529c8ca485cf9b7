/// `GET /v1/reports/{form}?period=…`. Two runs at the same position give the same bytes.
package struct ReportRunAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ReportRun", Self.self)

    package struct Figure: PlainAnswer {
        package var indicator: String
        package var label: String
        package var unit: String
        package var territory: String
        /// Number, or null if the figure cannot be counted, for example because nobody has submitted it.
        @FigureMember package var value: JSONValue
        /// Period of the figure in a report with several periods; otherwise absent.
        @OptionalMember package var period: String?
        /// Bodies whose submitted figures were added up. Absent if the figure was counted from records.
        @OptionalMember package var handedInBy: [String]?
        /// Cards that are missing according to other cards. The value and its parts are then incomplete.
        @OptionalMember package var missingCards: [CardCount] = []
        /// Value without the missing cards, where an output for people leaves `value` empty.
        @OptionalMember package var counted: String? = nil

        package init(
            indicator: String, label: String, unit: String, territory: String, value: JSONValue, period: String? = nil,
            handedInBy: [String]? = nil
        ) {
            self.period = period
            self.handedInBy = handedInBy
            self.indicator = indicator
            self.label = label
            self.unit = unit
            self.territory = territory
            self.value = value
        }
    }

    /// Part of a figure in a breakdown, such as by severity or article. Parts can overlap, because a record can have
    /// several codes.
    package struct Part: PlainAnswer {
        package var indicator: String
        package var label: String
        package var unit: String
        package var territory: String
        /// Name of the breakdown, such as `severity`, and the code of the part with its label.
        package var cut: String
        package var code: String
        package var codeLabel: String
        @FigureMember package var value: JSONValue
        /// Period of the part in a report with several periods; otherwise absent.
        @OptionalMember package var period: String?

        package init(figure: Figure, cut: String, code: String, codeLabel: String) {
            indicator = figure.indicator
            label = figure.label
            unit = figure.unit
            territory = figure.territory
            value = figure.value
            period = figure.period
            self.cut = cut
            self.code = code
            self.codeLabel = codeLabel
        }

        package var figure: Figure {
            Figure(indicator: indicator, label: label, unit: unit, territory: territory, value: value, period: period)
        }
    }

    /// Last entry of a territory that the report takes into account. Its age refers to the report's position, not to
    /// today.
    package struct Frontier: PlainAnswer {
        package var territory: String
        package var frontier: UInt64
        /// Time at which the territory accepted its last entry (ISO 8601); empty without an entry.
        @DefaultedMember package var through: String
        /// Seconds from `through` to the report's `moment`; null without an entry.
        package var ageSeconds: UInt64?

        package init(territory: String, frontier: UInt64, through: String, ageSeconds: UInt64?) {
            self.territory = territory
            self.frontier = frontier
            self.through = through
            self.ageSeconds = ageSeconds
        }
    }

    /// Broken rule for reports. With severity `E`, the figures must not be used. With `W`, they should be checked.
    package struct Check: PlainAnswer {
        package var code: String
        package var severity: String
        package var message: String
        package var indicator: String
        package var territory: String
        package var cut: String
        /// Expected and found figure without the decimal point: 1.50 is 150.
        package var expected: Int64
        package var found: Int64

        package init(
            code: String, severity: String, message: String, indicator: String, territory: String, cut: String,
            expected: Int64, found: Int64
        ) {
            self.code = code
            self.severity = severity
            self.message = message
            self.indicator = indicator
            self.territory = territory
            self.cut = cut
            self.expected = expected
            self.found = found
        }
    }

    /// Filing of the form for this period: the first one or a revision.
    package struct Placing: PlainAnswer {
        /// Figure without a breakdown that a revision changed. A value is null if the figure did not exist.
        package struct Change: PlainAnswer {
            package var indicator: String
            package var territory: String
            @FigureMember package var before: JSONValue
            @FigureMember package var after: JSONValue

            package init(indicator: String, territory: String, before: JSONValue, after: JSONValue) {
                self.indicator = indicator
                self.territory = territory
                self.before = before
                self.after = after
            }
        }

        package var revision: UInt64
        package var act: String
        package var date: String
        package var note: String
        /// Differences from the filing before; absent if there are none.
        @OptionalMember package var changes: [Change]
        /// Position of the log at which the filed figures were counted.
        @OptionalMember package var position: UInt64? = nil

        package init(revision: UInt64, act: String, date: String, note: String, changes: [Change] = []) {
            self.revision = revision
            self.act = act
            self.date = date
            self.note = note
            self.changes = changes
        }
    }

    /// Territory or body whose data of the period are missing, wholly or in part.
    package struct MissingSource: PlainAnswer {
        /// Code of the territory, or of the body as a sender.
        package var code: String
        package var name: String
        /// Territory in whose figures the data are missing; empty if they count only for the whole country.
        package var territory: String

        package init(code: String, name: String, territory: String) {
            self.code = code
            self.name = name
            self.territory = territory
        }

        package var isTerritory: Bool { code == territory }
    }

    /// Missing territory that lacks only some card kinds, because its legacy registers did not have them, or because
    /// other cards show that they are missing.
    package struct MissingKinds: PlainAnswer {
        package var period: String
        package var territory: String
        package var kinds: [String]
        /// Indicators that read these kinds. The others are complete.
        package var indicators: [String]
        /// Those of `kinds` that are missing only according to other cards.
        @OptionalMember package var followUps: [String] = []

        package init(period: String, territory: String, kinds: [String], indicators: [String]) {
            (self.period, self.territory, self.kinds, self.indicators) = (period, territory, kinds, indicators)
        }
    }

    /// Period of a series with the territories whose data are missing in it, wholly or in part.
    package struct MissingPeriod: PlainAnswer {
        package var period: String
        package var territories: [String]

        package init(period: String, territories: [String]) {
            self.period = period
            self.territories = territories
        }
    }

    package var form: String
    package var name: String
    package var period: String
    package var edition: String
    package var position: UInt64
    /// The leader's time at `position` (ISO 8601); empty before the first entry.
    @DefaultedMember package var moment: String
    package var freshness: [Frontier]
    /// Figures for each territory and for the whole country.
    package var figures: [Figure]
    /// Breakdown of the figures, as the form defines it.
    package var parts: [Part]
    package var checks: [Check]
    package var placed: [Placing]
    /// The persons in the figures can be fewer by at most this number, because officials have not decided yet who is
    /// who.
    @OptionalMember package var openQuestions: UInt64?
    /// Territories and bodies whose data are missing. A report with several periods names the territories that are
    /// missing in the last one.
    @OptionalMember package var missing: [MissingSource] = []
    /// Missing territories in the periods before the last one.
    @OptionalMember package var missingEarlier: [MissingPeriod] = []
    /// Periods that were not over at `moment`. Their figures can still grow.
    @OptionalMember package var unfinished: [String] = []
    /// Least number of records that the centre cannot read. The figures can lack them; absent if there are none.
    @OptionalMember package var unreadRecords: UInt64? = nil
    /// True if the centre was recomputing its statistics, so that the figures are incomplete; absent otherwise.
    @OptionalMember package var isDeriving: Bool = false
    /// Territories with refused or lost entries. The figures can lack their cards and corrections.
    @OptionalMember package var refusedTerritories: [String] = []
    /// Offices that are being closed. The figures can lack their last cards.
    @OptionalMember package var closingTerritories: [String] = []
    @OptionalMember package var missingKinds: [MissingKinds] = []
    /// Cards that the figures would count or read, and that are held wholly or in a value that they read.
    @OptionalMember package var heldCards: [CardCount] = []
    /// Name of a `PublishedChange`. Present in public figures whose cards have changed since their publication.
    @OptionalMember package var sincePublication: String? = nil
    /// True if the period was published under other counting rules than the present ones. Public figures are then the
    /// published ones. All others follow the present rules.
    @OptionalMember package var hasNewRules = false
    /// Indicators that the publication of the period lacks. Public figures have them only if the request names one.
    @OptionalMember package var unfiled: [String] = []
    /// True if the report that was due at the end of the period was published by its due day.
    @OptionalMember package var isFiledInTime = false
    /// Official period with the same end, and what the requested period counts. Both are absent for periods that begin
    /// in January, and for a form that is not cumulative.
    @OptionalMember package var officialPeriod: String? = nil
    @OptionalMember package var periodNote: String? = nil
    /// Codes of the form's sections. Each is counted only on request.
    @OptionalMember package var sections: [String] = []
    /// The section that was asked for.
    @OptionalMember package var section: ReportSection? = nil
    /// Difference to today; absent unless the request names a position. All other members describe that position.
    @OptionalMember package var recount: ReportRecount? = nil
    /// Statement of what the figures are. For several periods, it describes the last one, unless any of them
    /// has figures of former rules.
    @OptionalMember package var declaration: ReportDeclaration? = nil

    package init(
        form: String, name: String, period: String, edition: String, position: UInt64, moment: String,
        freshness: [Frontier], figures: [Figure], parts: [Part], checks: [Check], placed: [Placing] = []
    ) {
        self.form = form
        self.name = name
        self.period = period
        self.edition = edition
        self.position = position
        self.moment = moment
        self.freshness = freshness
        self.figures = figures
        self.parts = parts
        self.checks = checks
        self.placed = placed
    }
}

/// Property with the JSON of a figure. A figure with a fraction keeps its digits.
@propertyWrapper package struct FigureMember: MemberWrapper {
    package var wrappedValue: JSONValue

    package init(wrappedValue: JSONValue) { self.wrappedValue = wrappedValue }

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self { Self(wrappedValue: json ?? .null) }
    package var member: JSONValue? { wrappedValue }
    package static var shape: Shape { .figureOrNull }
    package static var blank: Self { Self(wrappedValue: .null) }
}
