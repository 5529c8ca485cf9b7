/// Gaps are the missing values of a card from an earlier register. The paper cannot be amended, so they only warn.
extension Edition {
    static let gapCode = "D020"
    package static let registerGapCode = "D021"
    package static let legacyReferenceCode = "D022"
    static let formerPlaceCode = "D023"

    /// False for an edition without the rule about gaps. It checks old cards like new ones.
    package var acceptsLegacyCards: Bool { ruleTable.position(of: Self.gapCode) != nil }

    /// Returns the paths of the missing values on which an entry in a national register can depend.
    ///
    /// - Parameter isMeant: selects the register rules to consider.
    package func registerGaps(
        in values: Values, kind: CardKind, received: Day,
        where isMeant: (AccountType, AccountRule) -> Bool = { _, _ in true }
    ) -> [String] {
        guard acceptsLegacyCards else { return [] }
        let demanded = problems(ofMerged: values, kind: kind, received: received).filter { $0.severity == .error }
            .compactMap { kind.field(path: $0.path)?.number }.filter { !values.has($0) }
        let context = ConditionContext(edition: self, received: received)
        var gaps: Set<FieldNumber> = []
        for type in accountTypes {
            for place in type.rules.indices where type.rules[place].kind == kind.code {
                let rule = type.rules[place]
                var missing = Set(demanded)
                // A new verdict gets its day of entry into force later. An old one would wait for ever.
                if case .open = rule.effect, case .party = rule.subject, !values.has(rule.day),
                    kind.field(rule.day)?.computed == nil, !opensProceeding(kind.code)
                {
                    missing.insert(rule.day)
                }
                func lacking(_ fields: [FieldNumber]) -> Set<FieldNumber> {
                    missing.intersection(fields.flatMap(kind.sources))
                }
                guard !missing.isEmpty, rule.followUps.isEmpty, isMeant(type, rule),
                    rule.condition.canHold({ !lacking($0.fields).isEmpty || $0.holds(over: values, in: context) })
                else { continue }
                gaps.formUnion(lacking(rule.fields))
            }
        }
        return gaps.sorted().compactMap { kind.field($0)?.path }
    }
}

extension CardKind {
    /// Returns a field, and the fields from which it is computed or filled.
    fileprivate func sources(of number: FieldNumber) -> [FieldNumber] {
        guard let field = field(number) else { return [] }
        return [number] + (field.computed?.inputs ?? []) + (field.filling.map { [$0.field] } ?? [])
    }
}

extension Condition {
    fileprivate func canHold(_ isPossible: (Condition) -> Bool) -> Bool {
        switch self {
        case .all(let parts): parts.allSatisfy { $0.canHold(isPossible) }
        case .any(let parts): parts.contains { $0.canHold(isPossible) }
        default: isPossible(self)
        }
    }

    /// True if the condition holds only while a value is missing.
    fileprivate var needsAbsence: Bool {
        !canHold { if case .not(.present) = $0 { false } else { true } }
    }
}

extension DocumentCheck {
    /// Rules about missing values that have no condition of that form.
    private static let demands: Set = ["V009", "V018", "V104", "V105", "V108", "V111", "V113", "D004"]
    private static let essentialRoles: [FieldRole?] = [.documentID, .sender, .documentDay, .region, .certificate]

    /// Replaces the errors about missing values by one warning for each field.
    func acceptingGaps(_ problems: [Problem], in values: Values) -> [Problem] {
        var paths = edition.registerGaps(in: values, kind: plan.kind, received: context.latest)
        var result = paths.map { edition.problem(Edition.registerGapCode, path: $0) }
        for problem in problems {
            if problem.severity != .error || !isGap(problem, values) || !kindAllows(gap: problem) {
                result.append(problem)
            } else if !paths.contains(problem.path) {
                paths.append(problem.path)
                result.append(edition.problem(Edition.gapCode, path: problem.path))
            }
        }
        return result
    }

    /// Cards that grant rights or state figures may lack only the official. A missing limit would widen a right.
    private func kindAllows(gap: Problem) -> Bool {
        let (code, field) = (plan.kind.code, plan.kind.field(path: gap.path))
        if field?.role == .official { return true }
        if plan.kind.isOwed || edition.isStep(code) { return false }
        guard let proceeding = edition.proceeding(openedBy: code) else { return true }
        // Without the values that select its first state, the card would open no proceeding.
        return proceeding.acceptsGaps
            && !proceeding.steps.contains { $0.kind == code && $0.condition.fields.contains { $0 == field?.number } }
    }

    private func isGap(_ problem: Problem, _ values: Values) -> Bool {
        let field = plan.kind.field(path: problem.path)
        if Self.essentialRoles.contains(field?.role) { return false }
        let isOfParty =
            field?.role == .bin || field?.role == .entityName
            || plan.persons.contains { !$0.prefix.isEmpty && (problem.path + ".").hasPrefix($0.prefix) }
        if isOfParty, !plan.kind.parties(in: values).contains(where: { !$0.searchTerms.isEmpty }) { return false }
        if Self.demands.contains(problem.code) { return true }
        // A value outside its limits is absent, too, and has the code of its rule.
        if let field, plan.kind.limitRules[field.number] == problem.code { return false }
        let rules = plan.kind.rules.filter { $0.code == problem.code && $0.path == problem.path }
        return !rules.isEmpty
            && (field.map { !values.has($0.number) } == true || rules.allSatisfy(\.condition.needsAbsence))
    }
}
