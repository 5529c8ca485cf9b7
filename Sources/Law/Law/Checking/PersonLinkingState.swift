import Alphabets

extension DocumentCheck {
    /// Applies the rules about persons to a person of the card, or to every element of a set of persons.
    func person(_ plan: PersonPlan, _ values: Values, _ problems: inout [Problem]) {
        let event = values.day(self.plan.envelope.eventDay) ?? documentDay
        guard plan.set != 0 else { return person(plan, values, event: event, isOneOfSet: false, &problems) }
        for element in values[plan.set] {
            guard case .group(let members) = element.value else { continue }
            let own = Values(members.map { FieldValue(field: $0.field, value: $0.value) })
            person(plan, own, event: event, isOneOfSet: true, &problems)
        }
    }

    private func person(
        _ plan: PersonPlan, _ values: Values, event: Day, isOneOfSet: Bool, _ problems: inout [Problem]
    ) {
        // Some cards describe a person or an entity. If no field of the person is filled, there is no person to check.
        let isPresent = plan.all.contains { values.has($0) }
        guard isPresent else { return }
        if act == .new, !isOnlyNamed(plan, values) { completeness(plan, values, isOneOfSet: isOneOfSet, &problems) }
        birth(plan, values, event: event, &problems)
        for number in [plan.surname, plan.name, plan.patronymic] where number != 0 {
            guard let text = values.text(number), Self.isImplausible(name: text) else { continue }
            note(
                "V107", plan, number == plan.surname ? "surname" : number == plan.name ? "name" : "patronymic",
                &problems)
        }
        previousNames(plan, values, &problems)
    }

    private func note(_ code: String, _ plan: PersonPlan, _ name: String, _ problems: inout [Problem]) {
        problems.append(edition.problem(code, path: plan.prefix + name))
    }

    /// True if the card names a person and need not say how the identity is known. Such official cards have no place
    /// for an IIN or a citizenship either. An end card only repeats the person of its record, so any part will do.
    private func isOnlyNamed(_ person: PersonPlan, _ values: Values) -> Bool {
        let requirement = plan.kind.field(person.identity)?.requirement
        if plan.kind.onlyMentions, requirement == .optional { return true }
        guard values.has(person.surname), !values.has(person.identity), case .requiredWhen(let condition) = requirement
        else { return false }
        return !condition.holds(over: values, in: ConditionContext(edition: edition, received: documentDay))
    }

    /// V104: no IIN and no reason code (foreigner, unidentified, not issued, unknown).
    /// V105: surname and name both empty while identity kind = established.
    /// V113: sex, citizenship, birth place empty without 'unknown' code.
    private func completeness(_ plan: PersonPlan, _ values: Values, isOneOfSet: Bool, _ problems: inout [Problem]) {
        // A refused value has already been reported and is not missing.
        func isReported(_ name: String) -> Bool {
            problems.contains { $0.path == plan.prefix + name && ValueProblem.refusals.contains($0.code) }
        }
        func lacks(_ number: FieldNumber, _ name: String) -> Bool {
            number != 0 && !values.has(number) && !isReported(name)
                && self.plan.kind.field(number)?.isAbsentFromForm != true
        }
        if lacks(plan.iin, "iin"), plan.reason != 0, !values.has(plan.reason) {
            note("V104", plan, "iin", &problems)
        }
        if values.text(plan.identity) == "EST", values.text(plan.surname) == nil, values.text(plan.name) == nil,
            !isReported("surname"), !isReported("name")
        {
            note("V105", plan, "surname", &problems)
        }
        if isOneOfSet { return }
        if lacks(plan.sex, "sex") { note("V113", plan, "sex", &problems) }
        if lacks(plan.citizenship, "citizenship") { note("V113", plan, "citizenship", &problems) }
        if lacks(plan.birthCountry, "birth_place.country"), plan.birthText != 0, !values.has(plan.birthText) {
            note("V113", plan, "birth_place.country", &problems)
        }
    }

    /// V114: a person of a list has neither an IIN nor a birth date. The centre recognises nobody by the name alone, so
    /// a decision about this person changes no account entry. An edition can lack this rule.
    func unrecognisable(_ list: PersonPlan, _ values: Values, _ problems: inout [Problem]) {
        guard list.set != 0, list.birthDay != 0, edition.ruleTable.position(of: "V114") != nil else { return }
        for case .group(let members) in values[list.set].lazy.map(\.value) {
            let own = Values(members.map { FieldValue(field: $0.field, value: $0.value) })
            if own.text(list.iin) == nil, own.day(list.birthDay) == nil { note("V114", list, "birth_date", &problems) }
        }
    }

    /// V115: the person of a search has no IIN, no document, and no name in Cyrillic or Latin letters. An officer
    /// cannot type a question that finds the notice. An edition can lack this rule.
    func unsearchable(_ values: Values, _ problems: inout [Problem]) {
        guard act == .new, let position = edition.ruleTable.position(of: "V115"),
            edition.rules[position].kinds.contains(plan.kind.code), let person = plan.persons.first,
            let party = plan.kind.parties(in: values).first(where: { !$0.isEntity }), party.ownNumber == nil,
            party.papers.isEmpty
        else { return }
        let names = party.allNames + (party.documentName.map { [$0] } ?? [])
        let isSpelled = names.flatMap { [$0.surname, $0.name, $0.patronymic] }.flatMap(Names.words).contains { word in
            word.unicodeScalars.count { Self.isLatin($0) || Self.isCyrillic($0) } > 1
        }
        if !isSpelled { note("V115", person, "surname", &problems) }
    }

    private static func isLatin(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x41...0x5A, 0x61...0x7A, 0xC0...0x24F, 0x1E00...0x1EFF: true
        default: false
        }
    }

    private static func isCyrillic(_ scalar: Unicode.Scalar) -> Bool { (0x400...0x52F).contains(scalar.value) }

    private func birth(_ plan: PersonPlan, _ values: Values, event: Day, _ problems: inout [Problem]) {
        problems += edition.problems(
            ofBirth: values.day(plan.birthDay), iin: values.text(plan.iin),
            sex: plan.sex == 0 ? nil : values.text(plan.sex), on: event, prefix: plan.prefix)
    }

    /// V107: name has digits, mixed Latin and Cyrillic letters, or one letter only.
    fileprivate static func isImplausible(name: String) -> Bool {
        var letters = 0
        var latin = false
        var cyrillic = false
        for scalar in name.unicodeScalars {
            if (0x30...0x39).contains(scalar.value) { return true }
            if isLatin(scalar) {
                (latin, letters) = (true, letters + 1)
            } else if isCyrillic(scalar) {
                (cyrillic, letters) = (true, letters + 1)
            } else if Letters.isLetter(scalar) {
                letters += Letters.isSyllable(scalar) ? 2 : 1
            }
        }
        return letters < 2 || (latin && cyrillic)
    }

    /// V108: previous name without date or document of change and without code 'unknown'.
    private func previousNames(_ plan: PersonPlan, _ values: Values, _ problems: inout [Problem]) {
        for value in values[plan.previousNames] {
            guard case .group(let members) = value.value else { continue }
            if !members.contains(where: { plan.proofsOfChange.contains($0.field) }) {
                note("V108", plan, "previous_names", &problems)
            }
        }
    }
}

extension Edition {
    /// Applies the rules about a person on a card to a person in a request.
    ///
    /// - Parameter names: names by the paths of their fields.
    package func problems(ofPerson names: [String: String], birth: Day, iin: String, on today: Day) -> [Problem] {
        problems(ofBirth: birth, iin: iin, sex: nil, on: today, prefix: "")
            + names.filter { DocumentCheck.isImplausible(name: $0.value) }.keys.sorted().map {
                problem("V107", path: $0)
            }
    }

    /// V103: IIN digits disagree with birth date or sex (legal since 2013).
    /// V106: birth date in the future, or age above 120 on the event date (W above 100).
    fileprivate func problems(ofBirth day: Day?, iin: String?, sex: String?, on event: Day, prefix: String) -> [Problem]
    {
        var problems: [Problem] = []
        if let iin {
            let isOtherDay = day.map { !Identification.agrees(iin, withBirthDay: $0) } ?? false
            let isOtherSex = sex.map { $0 != "U" && (Identification.sex(of: iin).map { $0 != sex } ?? false) } ?? false
            if isOtherDay || isOtherSex { problems.append(problem("V103", path: prefix + "iin")) }
        }
        guard let day else { return problems }
        if day > event || day.wholeYears(to: event) > 120 {
            problems.append(problem("V106", path: prefix + "birth_date"))
        } else if day.wholeYears(to: event) > 100 {
            problems.append(problem("V106", path: prefix + "birth_date", severity: .warning))
        }
        return problems
    }
}
