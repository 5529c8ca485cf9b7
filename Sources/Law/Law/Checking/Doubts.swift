extension Edition {
    /// Returns the doubtful values of a stored record: damage that intake refuses today (D006), and the warnings with
    /// which its cards were accepted. A late card is no doubtful value.
    ///
    /// - Parameter accounted: the day on which the centre applied the record.
    package func doubts(about values: Values, kind: CardKind, accounted: Day) -> [Problem] {
        guard let position = kindTable.position(of: kind.code) else { return [] }
        let plan = plans[position]
        let noon = UInt64(max(0, Int64(accounted.number) * 86_400_000 + 43_200_000))
        let document = DocumentCheck(
            act: .new, edition: self, plan: plan, documentDay: values.day(plan.envelope.documentDay) ?? accounted,
            context: CheckContext(territory: nil, receivedMilliseconds: noon))
        var found: [Problem] = []
        document.damages(values, &found)
        for person in plan.persons {
            document.person(person, values, &found)
            document.unrecognisable(person, values, &found)
        }
        document.unsearchable(values, &found)
        found += problems(ofRepeatedPersonsIn: values, of: kind)
        document.exactTexts(values, &found)
        document.place(values, &found)
        document.unlistedSettlements(values, &found)
        let conditions = ConditionContext(edition: self, received: accounted)
        found += problems(by: plan.doubtRules, .ofIntake, over: values, on: document.documentDay, conditions)
        var doubts: [Problem] = []
        for one in found where one.severity == .warning || one.code == Self.damageCode {
            if !doubts.contains(where: { $0.code == one.code && $0.path == one.path }) { doubts.append(one) }
        }
        return doubts
    }

    /// The codes that doubts can have, damage first.
    package var doubtCodes: [String] {
        // A rule of severity `error` can be a warning in some cases.
        let bound = plans.flatMap(\.doubtRules).map(\.code)
        let others = rules.filter { $0.scope == .document && $0.severity == .warning || $0.code == "V106" }.map(\.code)
        return [Self.damageCode] + Set(bound + others).sorted()
    }

    package static let damageCode = "D006"
    package static let lateCode = "V006"
}

extension BoundRule {
    /// True for rules whose warnings are doubts. Warnings about the envelope are not.
    var isOfDoubt: Bool { severity(.ofIntake) == .warning && !isOfEnvelope }
}

extension DocumentCheck {
    /// Finds D006 in the texts of a stored card.
    fileprivate func damages(_ values: Values, _ problems: inout [Problem]) {
        for (field, path, manner) in plan.writtenTexts
        where field.contains(in: values, where: { isDamaged($0, manner) }) {
            problems.append(edition.problem(Edition.damageCode, path: path))
        }
    }

    private func isDamaged(_ value: Value, _ manner: Damage.Manner) -> Bool {
        guard case .text(var text) = value else { return false }
        return text.withUTF8 { Damage.found(in: $0, TextSigns(of: $0), manner) != nil }
    }
}
