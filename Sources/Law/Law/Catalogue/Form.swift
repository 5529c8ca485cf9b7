/// A report form and the rules that count its indicators from facts.
package struct Form: Hashable, Sendable {
    /// Codes of four indicators that must balance: start of the period + taken = ended + end of the period.
    package struct Balance: Hashable, Sendable {
        package var start: String
        package var taken: String
        package var ended: String
        package var end: String

        package init(start: String, taken: String, ended: String, end: String) {
            self.start = start
            self.taken = taken
            self.ended = ended
            self.end = end
        }
    }

    package enum Periodicity: String, Hashable, Sendable, CaseIterable {
        case monthly
        case quarterly
    }

    /// The schedule that the present one replaced. A shorter term must not make earlier periods late.
    package struct FormerSchedule: Hashable, Sendable {
        /// The schedule governs the periods that had begun by this day.
        package var lastDay: Day
        package var periodicity: Periodicity
        package var dueDay: Int
    }

    /// Rows and columns of the form on paper.
    package struct Layout: Hashable, Sendable {
        package enum Row: Hashable, Sendable {
            /// The code of an indicator.
            case indicator(String)
            case heading(Labels)
        }

        /// Columns for the parts of one breakdown, beside the column of the whole figure.
        package struct Columns: Hashable, Sendable {
            /// The name of the breakdown, such as `severity`.
            package var cut: String
            package var codes: [String]
        }

        package var rows: [Row] = []
        package var columns: [Columns] = []
        /// The act that approved the layout; nil as long as there is none.
        package var act: Labels?
    }

    /// The identifier (`1-P-INSP`). `code` is not unique, because two forms of the schedule share a code.
    package var key: String
    package var code: String
    /// The code in the order, in Cyrillic letters (`1-П`); nil if it has no letters. It is empty if the order gives
    /// the form no number: `code` then serves only programs.
    package var orderCode: String?
    package var labels: Labels
    package var periodicity: Periodicity
    /// The day of the month after the period by which the report must be filed. Nil if the form is not in the official
    /// schedule.
    package var dueDay: Int?
    /// True if a due day that is a day off moves to the next working day.
    package var rollOver: Bool
    /// True if the official periods begin in January.
    package var isCumulative = false
    package var formerSchedule: FormerSchedule?
    /// The version of the counting rules, from 1. A filing stores it.
    package var method: Int64 = 1
    package var group: String
    package var accountTypes: [String]
    /// The figures of the form; empty if the form cannot be counted yet.
    package var indicators: [Indicator]
    /// Sets of figures that must balance (rule V902).
    package var balances: [Balance]
    package var layout = Layout()
    /// Large tables that are counted only on request.
    package var sections: [FormSection] = []
    /// The sections that are official tables; nil if the form has only Esep's own indicators.
    package var official: Official?
    /// Cards whose absence makes figures of this form incomplete.
    package var followUps: [ExpectedCards] = []
    /// The law that keeps the figures from the public; nil if everybody may have them.
    var restrictingLaw: String?
    /// The reason why the form has no indicators.
    package var lacks: Labels?
    /// The defect of a join that could not be read. A form with a defect is not counted. See `FormLoader`.
    package var defect: CatalogueDefect?
    /// The defect of the sections, follow-ups, code or layout. The form is counted all the same.
    package var paperDefect: CatalogueDefect?

    package init(
        key: String, code: String, labels: Labels, periodicity: Periodicity, dueDay: Int?, rollOver: Bool,
        group: String, accountTypes: [String], indicators: [Indicator], balances: [Balance] = [], lacks: Labels?
    ) {
        self.key = key
        self.code = code
        self.labels = labels
        self.periodicity = periodicity
        self.dueDay = dueDay
        self.rollOver = rollOver
        self.group = group
        self.accountTypes = accountTypes
        self.indicators = indicators
        self.balances = balances
        self.lacks = lacks
    }

    /// Returns the code for people. In Latin letters, two forms share the code `1-P`.
    package func code(in language: Language) -> String {
        language == .en && orderCode != "" ? code : orderCode ?? code
    }
}

/// A figure of a form.
package struct Indicator: Hashable, Sendable {
    /// Units of quotients. They are not in the code list `unit`.
    package static let derivedUnits = ["PERCENT", "DAYS"]

    /// A set of records to count. Conditions and measures use only fact fields of their kind.
    package struct Source: Hashable, Sendable {
        /// A card kind; nil counts the records of every kind that senders hand in (`Edition.kindsOfOfficers`).
        package var kind: String?
        package var condition: Condition
        package var measure: Measure
        /// The days for which records count.
        package var span: Span
        /// Conditions on other records. A record counts only if every join holds.
        package var joins: [Join]
        package var cuts: [Cut]
        /// True if the source's figure is subtracted from the figures of the other sources instead of added.
        package var isSubtracted: Bool
        /// The field with the body that counted, if the records are ready-made figures.
        package var handedInBy: FieldPath?
        /// The persons to count in place of the records, if the records describe nobody themselves.
        package var persons: NamedPersons?
        /// The derived field with the office for which an offence counts; nil for the territory of the card.
        package var territory: FieldPath?

        package init(
            kind: String?, condition: Condition, measure: Measure, span: Span, joins: [Join], cuts: [Cut],
            isSubtracted: Bool = false
        ) {
            self.kind = kind
            self.condition = condition
            self.measure = measure
            self.span = span
            self.joins = joins
            self.cuts = cuts
            self.isSubtracted = isSubtracted
        }
    }

    /// The persons in a slot of the cards that a field names. The end of a search names the card of the search.
    package struct NamedPersons: Hashable, Sendable {
        package var reference: FieldPath
        package var slot: UInt16
    }

    package enum Measure: Hashable, Sendable {
        case count
        case sum(FieldPath)
        /// The arithmetic mean of a whole number, in hundredths. Records without the number do not count.
        case mean(FieldPath)
        /// The number of distinct subjects in this slot of the records.
        case distinctSubjects(slot: UInt16)
        /// The number of distinct values of a fact, such as cases by their number.
        case distinctValues(FieldPath)
        /// The share of the source's records for which the condition and the join, if there is one, hold; in hundredths
        /// of a percent.
        case share(of: Condition, join: Join?)
        /// The share of the source's records that were received within their term (rule V006), in hundredths of a
        /// percent.
        case shareInTerm
        /// The share of owed cards for which a document or a zero report arrived, in hundredths of a percent. A card is
        /// owed by one sender for one month (rule V015).
        case shareHandedIn
    }

    /// The days that count, relative to the period.
    package enum Span: Hashable, Sendable {
        /// Any accounting day.
        case any
        /// The accounting day lies in the period.
        case period
        /// The accounting day lies before the period.
        case before
        /// The accounting day lies in the period or before it.
        case through
        /// A day field lies in the period.
        case field(FieldNumber)
        /// A day field lies before the period.
        case fieldBefore(FieldNumber)
    }

    /// A condition on other records: such a record must exist, or must not exist, beside the counted record.
    package struct Join: Hashable, Sendable {
        package enum Key: Hashable, Sendable {
            /// A field of the counted record equals a field of the other record.
            case fields(own: FieldNumber, other: FieldNumber)
            /// A reference field of the other record names the counted record.
            case reference(other: FieldNumber)
            /// A reference field of the counted record names the other record.
            case named(own: FieldNumber)
            /// The party in a slot of the counted record is the same subject as the party in a slot of the other
            /// record.
            case subject(own: UInt16, other: UInt16)
        }

        /// A day field of each record. The other record's day must be later.
        package struct Later: Hashable, Sendable {
            package var own: FieldNumber
            package var other: FieldNumber
            /// True if `other` is a field of the record that the first of `joins` finds beside the other record.
            package var isBeside: Bool
            /// Days added to the own day before the comparison.
            package var shift: Int64 = 0

            package init(own: FieldNumber, other: FieldNumber, isBeside: Bool = false) {
                self.own = own
                self.other = other
                self.isBeside = isBeside
            }
        }

        package var kind: String
        package var condition: Condition
        package var key: Key
        /// A second key that must match as well.
        package var also: Key?
        /// Two days to compare, if the other record must be later than the counted record.
        package var later: Later?
        /// The days for which the other record matches, by its accounting day or one of its day fields.
        package var span: Span
        /// True if the other record must exist; false if it must not exist.
        package var exists: Bool
        /// The term for the other record, in working days. A record counts in the period in which its term ends. Before
        /// that day it does not lack the other record.
        package var afterWorkingDays: Int
        /// Conditions on further records, beside the other record.
        package var joins: [Join]
        /// Other conditions on the counted record. It is enough if one of them holds.
        package var alternatives: [Join]

        package init(
            kind: String, condition: Condition, key: Key, also: Key? = nil, later: Later? = nil, span: Span = .any,
            exists: Bool, afterWorkingDays: Int = 0, joins: [Join] = [], alternatives: [Join] = []
        ) {
            self.kind = kind
            self.condition = condition
            self.key = key
            self.also = also
            self.later = later
            self.span = span
            self.exists = exists
            self.afterWorkingDays = afterWorkingDays
            self.joins = joins
            self.alternatives = alternatives
        }
    }

    /// A breakdown of the figures.
    package enum Cut: Hashable, Sendable {
        /// By the territory that registered the record, or by `Source.territory`. Every figure has this breakdown.
        case territory
        /// By the sender of the document that opened the record.
        case sender
        /// By card kind.
        case kind
        case fact(name: String, path: FieldPath)

        package var name: String {
            switch self {
            case .territory: "territory"
            case .sender: "sender"
            case .kind: "form_code"
            case .fact(let name, _): name
            }
        }
    }

    package var code: String
    package var labels: Labels
    /// A code of the list `unit`, or `PERCENT`, `DAYS`.
    package var unit: String
    /// Figures of several sources are added.
    package var sources: [Source]

    package init(code: String, labels: Labels, unit: String, sources: [Source]) {
        self.code = code
        self.labels = labels
        self.unit = unit
        self.sources = sources
    }
}
