/// Applies the rules to a document whose values have been read.
struct DocumentCheck {
    let act: DocumentKind
    let edition: Edition
    let plan: KindPlan
    let documentDay: Day
    let context: CheckContext

    /// Returns the values with computed ones, and the problems in this order: values that could not be read, missing
    /// fields, rules of the catalogue, rules in code.
    func judge(_ reading: DocumentReader, canonical: [UInt8]) -> (values: Values, problems: [Problem]) {
        var problems = reading.found.map { edition.problem($0, on: documentDay) }
        let stated = computed(datedValues(of: reading, &problems))
        let values = act == .new ? plan.kind.filled(stated, in: edition) : stated
        // Rules see the values that a correction sets, together with its envelope. Values that it does not touch were
        // checked with earlier documents.
        let touched = act == .correction ? Values(values.all + reading.changes.compactMap(\.written)) : values
        let conditions = ConditionContext(edition: edition, received: latest)
        // A value that the program fills in demands no other field of the sender.
        missing(stated, reading, conditions, &problems)
        catalogued(touched, reading, conditions, &problems)
        builtInRules(touched, canonical: canonical, isLegacy: reading.reader.isLegacy, &problems)
        if reading.reader.isLegacy, act == .new { return (values, acceptingGaps(problems, in: values)) }
        // A card that lacks the kind of identity is refused anyway. It also learns what a known person needs.
        for one in plan.persons
        where problems.contains(where: { $0.code == "V009" && $0.path == one.prefix + "identity_kind" }) {
            var needs: [Problem] = []
            person(one, values.adding([FieldValue(field: one.identity, value: .text("EST"))]), &needs)
            problems += needs.filter { need in !problems.contains { $0.path == need.path } }
        }
        return (values, problems)
    }

    /// Applies the rules that are no conditions in the catalogue, to a document or to a corrected record. The centre
    /// derives findings from their errors.
    ///
    /// - Parameter canonical: nil for a record, to which the rules about a single submission do not apply.
    func builtInRules(_ values: Values, canonical: [UInt8]?, isLegacy: Bool, _ problems: inout [Problem]) {
        envelope(values, canonical, &problems)
        for person in plan.persons { self.person(person, values, &problems) }
        for person in plan.persons { unrecognisable(person, values, &problems) }
        unsearchable(values, &problems)
        problems += edition.problems(ofRepeatedPersonsIn: values, of: plan.kind)
        businessNumbers(values, &problems)
        exactTexts(values, &problems)
        texts(values, &problems)
        place(values, &problems)
        unlistedSettlements(values, &problems)
        ranges(values, isLegacy: isLegacy, &problems)
    }

    private var latest: Day { context.latest }

    /// Returns the values with those of computed fields.
    private func computed(_ values: Values) -> Values {
        guard act == .new, !plan.computed.isEmpty else { return values }
        var computed: [FieldValue] = []
        for (number, _, computation) in plan.computed {
            for value in computation.values(from: values, in: edition) {
                computed.append(FieldValue(field: number, value: value))
            }
        }
        return computed.isEmpty ? values : values.adding(computed)
    }

    /// V009: required field empty. Corrections, cancellations and zero reports need only the required fields of the
    /// envelope.
    private func missing(
        _ values: Values, _ reading: DocumentReader, _ conditions: ConditionContext, _ problems: inout [Problem]
    ) {
        let isNew = act == .new
        for position in plan.missing(in: values, conditions, among: { isNew || $0.isOfAct }) {
            let path = plan.kind.fields[position].path
            // A wrong value of the field has already been reported.
            if reading.found.contains(where: { $0.path == path }) { continue }
            problems.append(problem(ofMissing: plan.kind.fields[position], values))
        }
    }

    /// Names the empty fields that the missing value can make required.
    private func problem(ofMissing field: Field, _ values: Values) -> Problem {
        var problem = edition.problem("V009", path: field.path)
        let dependent = plan.conditional.filter { $0.neededField == field.number }.map { plan.kind.fields[$0.position] }
        let rules = plan.kind.rules.filter { $0.neededField == field.number && $0.severity(.ofIntake) == .error }
        let empty = (dependent + rules.compactMap { plan.kind.field(path: $0.path) }).filter { !values.has($0.number) }
        let paths = Set(empty.map(\.path)).subtracting([field.path]).sorted().joined(separator: ", ")
        guard field.role == nil, field.type != .day, field.type != .time, !paths.isEmpty else { return problem }
        problem.remedy = Labels(
            en: "fill it in; depending on the value that you choose, the card may then also need \(paths)",
            kk: "толтырыңыз; таңдалған мәнге қарай мыналар да қажет болуы мүмкін: \(paths)",
            ru: "заполните его; в зависимости от выбранного значения могут понадобиться также \(paths)")
        return problem
    }

    /// Applies the rules that are conditions in the catalogue. A rule about a set is left out if a value in the set was
    /// refused: without this value it would name a wrong cause.
    private func catalogued(
        _ values: Values, _ reading: DocumentReader, _ conditions: ConditionContext, _ problems: inout [Problem]
    ) {
        let rules = act == .new ? plan.kind.rules : plan.envelopeRules
        let broken = edition.problems(by: rules, context.rules, over: values, on: documentDay, conditions)
        problems += broken.filter { problem in !reading.found.contains { $0.path.hasPrefix(problem.path + ".") } }
            .map { namingFittingValue($0, values) }
    }

    /// V218: names the value that a code needs in another field. An attribute of the code has that field's path.
    private func namingFittingValue(_ problem: Problem, _ values: Values) -> Problem {
        guard problem.code == "V218", let field = plan.kind.field(path: problem.path),
            case .code(let list) = field.type, let text = values.text(field.number),
            let code = edition.codeList(list)?.code(text),
            let other = plan.kind.fields.first(where: { !code.attribute($0.path).isEmpty })
        else { return problem }
        let needed = other.path + " " + code.attribute(other.path).joined(separator: ", ")
        let lookup = "; `esep catalogue codes \(list)`"
        var named = problem
        named.remedy = Labels(
            en: "code \(text) needs \(needed): correct one of the two fields" + lookup,
            kk: "\(text) коды үшін \(needed) қажет: екі өрістің бірін түзетіңіз" + lookup,
            ru: "для кода \(text) нужно \(needed): исправьте одно из двух полей" + lookup)
        return named
    }
}

extension FieldChange {
    /// The value that the change writes; nil if it only removes one.
    var written: FieldValue? {
        switch self {
        case .set(let field, let value), .add(let field, let value): FieldValue(field: field, value: value)
        case .clear, .remove: nil
        }
    }
}
