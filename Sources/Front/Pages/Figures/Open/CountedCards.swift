import Law

/// Records that a figure counts, whatever the form is called. Figures of the same records are equal in each territory
/// and period.
struct CountedCards: Hashable, Sendable {
    private struct Source: Hashable, Sendable {
        /// Source without its conditions, joins and breakdowns.
        var frame: Indicator.Source
        /// Conditions that all must hold.
        var conditions: Set<Condition>
        var joins: Set<Indicator.Join>
    }

    private let sources: [Source]

    /// - Parameters:
    ///   - cut: breakdown of which only one part counts; empty for the whole figure.
    ///   - code: value of the part; empty for records that lack it.
    init(_ indicator: Indicator, cut: String = "", code: String = "") {
        sources = indicator.sources.map { source in
            var frame = source
            frame.condition = .always
            frame.joins = []
            frame.cuts = []
            var conditions = Self.parts(of: source.condition)
            for case .fact(let name, let path) in source.cuts where name == cut {
                conditions.insert(code.isEmpty ? .not(.present(path)) : .isOneOf(path, [.text(code)]))
            }
            return Source(frame: frame, conditions: conditions, joins: Set(source.joins))
        }
    }

    private static func parts(of condition: Condition) -> Set<Condition> {
        switch condition {
        case .always: []
        case .all(let parts): Set(parts.flatMap { Self.parts(of: $0) })
        default: [condition]
        }
    }

    /// Returns true if the figure has all conditions of another one, and more.
    func isPart(of whole: CountedCards) -> Bool {
        self != whole && sources.count == whole.sources.count
            && zip(sources, whole.sources).allSatisfy { own, other in
                own.frame == other.frame && !own.frame.isSubtracted
                    && own.conditions.isSuperset(of: other.conditions) && own.joins.isSuperset(of: other.joins)
            }
    }

    /// Returns true if only the value of one field tells these records from the others of `whole`.
    func isPart(of whole: CountedCards, by field: FieldNumber) -> Bool {
        isPart(of: whole)
            && zip(sources, whole.sources).allSatisfy { own, other in
                own.joins == other.joins
                    && own.conditions.subtracting(other.conditions).flatMap(\.fields).allSatisfy { $0 == field }
            }
    }

    /// Returns true if the records of `whole` with this value count here, too. An empty value stands for records that
    /// lack it. The two figures may differ only by conditions on the field.
    func contains(_ code: String, of field: FieldNumber, in whole: CountedCards, _ context: ConditionContext) -> Bool {
        let values = Values(code.isEmpty ? [] : [FieldValue(field: field, value: .text(code))])
        return zip(sources, whole.sources).allSatisfy { own, other in
            own.conditions.subtracting(other.conditions).allSatisfy { $0.holds(over: values, in: context) }
        }
    }

    /// True if the figure of a quarter is the sum of its months. Numbers at the end of a period do not add up.
    var addsUp: Bool {
        sources.allSatisfy { source in
            let spans = [source.frame.span] + source.joins.map(\.span)
            return spans.contains(where: Self.isWithin) && spans.allSatisfy { $0 == .any || Self.isWithin($0) }
        }
    }

    private static func isWithin(_ span: Indicator.Span) -> Bool {
        switch span {
        case .period, .field: true
        case .any, .before, .through, .fieldBefore: false
        }
    }
}
