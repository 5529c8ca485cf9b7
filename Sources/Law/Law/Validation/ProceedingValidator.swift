/// Validates the files that define proceedings, beyond checking their references.
struct ProceedingValidator {
    let edition: Edition
    /// Roots of the files, in the order of `edition.proceedings`.
    let files: [Cell]

    /// - Throws: the first defect.
    func require() throws(CatalogueDefect) {
        var opened: Set<String> = []
        var steps: Set<String> = []
        for (proceeding, file) in zip(edition.proceedings, files) {
            guard opened.insert(proceeding.opening).inserted else {
                throw try file.required("opens").defect("\(proceeding.opening) opens another proceeding already")
            }
            for kind in proceeding.stepKinds where !steps.insert(kind).inserted {
                throw file.defect("\(kind) is a step of another proceeding")
            }
            // Fields find a list by its name, so one of two would have no effect.
            for list in try ProceedingLoader.codeLists(of: file)
            where edition.codeLists.contains(where: { $0.name == list.name && $0.codes != list.codes }) {
                throw file.defect("there is another code list \(list.name); give this one a name of its own")
            }
            try requireStates(of: proceeding, file)
            try requireSteps(of: proceeding, file)
            try requireShownValues(of: proceeding, file)
            try requireLetters(of: proceeding, file)
            try requirePublication(of: proceeding, file)
            let cards = proceeding.stepKinds.compactMap { edition.kind($0) }
            if let site = proceeding.site, !cards.contains(where: { $0.field(path: site.field) != nil }) {
                throw try file.required("site").unresolved("no step has a field \(site.field)")
            }
            try requireOpenCards(of: proceeding, file)
            try requireOverseers(of: proceeding, file)
            if let path = proceeding.box, edition.kind(proceeding.opening)?.field(path: path)?.placement != .clear {
                throw try file.required("box").defect("an encrypted field cannot name who gets the letters")
            }
            for ground in proceeding.grounds + (proceeding.validity?.grounds ?? []) {
                guard edition.codeList(ground.list)?.code(ground.code) != nil else {
                    throw file.defect("the list \(ground.list) has no code \(ground.code)")
                }
                if case .rule(let code) = ground.test, edition.rule(code) == nil {
                    throw file.defect("the ground \(ground.code) names the rule \(code), which does not exist")
                }
            }
        }
    }

    private func requireStates(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        for state in proceeding.states {
            if let other = state.follows.first(where: { proceeding.state($0) == nil }) {
                throw file.defect("the state \(state.code) follows \(other), which does not exist")
            }
        }
    }

    private func requireSteps(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        guard proceeding.steps.contains(where: { $0.kind == proceeding.opening && $0.reference == nil }) else {
            throw file.defect("no step says in which state \(proceeding.opening) opens the proceeding")
        }
        for step in proceeding.steps {
            guard let kind = edition.kind(step.kind) else { continue }
            if let reference = step.reference {
                try require(reference, of: kind, names: proceeding.opening, file)
            } else if step.kind != proceeding.opening {
                throw file.defect("the step \(step.kind) needs `of`: the field that names \(proceeding.opening)")
            }
            switch step.result {
            case .state(let code):
                if proceeding.state(code) == nil { throw file.defect("there is no state \(code)") }
            case .field(let field):
                let codes = kind.field(field)?.codeList.flatMap(edition.codeList)?.codes ?? []
                if let other = codes.first(where: { proceeding.state($0.code) == nil }) {
                    throw file.defect("\(step.kind) can lead to \(other.code), which is no state")
                }
            }
            if let role = step.roles.first(where: { !Self.roles.contains($0) }) {
                throw file.defect("there is no role \(role); known are \(Self.roles.sorted().joined(separator: ", "))")
            }
            if step.needsSecondOfficer, step.place != .centre {
                throw file.defect("the step \(step.kind) needs a second officer, so it must be `at` the centre")
            }
            // A node without keys, and every node after the destruction of personal data, must find the same state.
            var read = step.condition.fields + (step.until?.fields ?? [])
            if case .field(let field) = step.result { read.append(field) }
            if let sealed = read.lazy.compactMap(kind.field).first(where: { $0.placement != .clear }) {
                throw file.defect("a step may not depend on \(step.kind) \(sealed.path), because it is encrypted")
            }
            let kinds = [kind, edition.kind(proceeding.opening)]
            if let path = step.same.first(where: { path in
                kinds.contains { $0?.field(path: path)?.placement != .clear }
            }) {
                throw file.defect("`same` cannot compare \(path), because it is encrypted")
            }
            for need in step.needs { try require(need, of: step, in: proceeding, file) }
        }
    }

    /// Checks that the centre can judge a need, also after the destruction of personal data.
    private func require(
        _ need: Proceeding.Need, of step: Proceeding.Step, in proceeding: Proceeding, _ file: Cell
    ) throws(CatalogueDefect) {
        // Every holder has the opening card. The centre judges the needs of an opening when it releases the answer.
        let isOfOpening = if case .card(_, nil) = need.test { step.place == .holder } else { false }
        guard step.reference == nil ? step.answer?.content == .person : step.place == .centre || isOfOpening else {
            throw file.defect(
                "the step \(step.kind) has `needs`, so it must be `at` the centre, or open it with an answer")
        }
        if case .rule(let code) = need.test, edition.rule(code) == nil {
            throw file.defect("a need names the rule \(code), which does not exist")
        }
        if case .act(let act) = need.test, act != .expired,
            act.isOfClaim ? !proceeding.isAboutOwnData : proceeding.publication == nil || proceeding.isAboutOwnData
        {
            throw file.defect("\(step.kind) needs the act \(act.rawValue), which this proceeding cannot have")
        }
        guard let (condition, card) = try judged(by: need.test, in: proceeding, file) else { return }
        if let sealed = condition.fields.lazy.compactMap(card.field).first(where: { $0.placement != .clear }) {
            throw file.defect("a step may not need \(card.code) \(sealed.path), because it is encrypted")
        }
        for name in Language.allCases.flatMap({ LetterText.names(in: need.text[$0]) })
        where card.field(path: name) == nil {
            throw file.defect("a need names {\(name)}, which is no field of \(card.code)")
        }
    }

    /// Returns the condition of a need, and the kind of the card that must fulfil it; nil if the need has none.
    private func judged(
        by test: Proceeding.Need.Test, in proceeding: Proceeding, _ file: Cell
    ) throws(CatalogueDefect) -> (Condition, CardKind)? {
        switch test {
        case .rule, .act: return nil
        case .registered(let condition, let ending, let code, let path):
            guard let kind = edition.kind(code), kind.field(path: path)?.isKey == true else {
                throw file.defect("`by` of a need must be a key field of \(code)")
            }
            return (Condition.any([condition, ending]), kind)
        case .card(let condition, let field):
            guard let opening = edition.kind(proceeding.opening) else { return nil }
            guard let field else { return (condition, opening) }
            guard case .reference(let kinds)? = opening.field(field)?.type,
                // A proposal to publish can also name a card of a case that never came to court.
                kinds.count == 1 || field == proceeding.publication?.reference,
                let named = kinds.first.flatMap({ edition.kind($0) })
            else { throw file.defect("`ref` of a need must be a field of \(opening.code) that names one kind of card") }
            return (condition, named)
        }
    }

    private func require(
        _ reference: FieldNumber, of kind: CardKind, names opening: String, _ file: Cell
    ) throws(CatalogueDefect) {
        guard let field = kind.field(reference), case .reference(let kinds) = field.type, kinds == [opening],
            field.isKey, field.isFact, field.requirement == .required
        else {
            throw file.defect(
                "the field of \(kind.code) that names \(opening) must be ref:\(opening), required, key and fact")
        }
        guard kind.field(role: .seenStep) != nil, kind.field(role: .inTerm) != nil else {
            throw file.defect("envelope.json lacks `steps`, the fields that every step has")
        }
    }

    /// Checks the fields of the opening card that show a value of the last step.
    private func requireShownValues(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        guard let opening = edition.kind(proceeding.opening) else { return }
        let steps = proceeding.stepKinds.compactMap { edition.kind($0) }
        for field in opening.stepFields {
            guard case .step(let path)? = field.computed else { continue }
            let sources = steps.compactMap { $0.field(path: path) }
            if sources.isEmpty { throw file.defect("\(opening.code) \(field.path) shows \(path), which no step has") }
            if sources.contains(where: { $0.type != field.type || $0.isSet != field.isSet }) {
                throw file.defect("\(opening.code) \(field.path) and \(path) of the step have different types")
            }
            // A fact would keep a sealed value in clear. Search terms are made before the steps are known.
            if field.isKey || sources.contains(where: { $0.placement != .clear }) {
                throw file.defect("\(opening.code) \(field.path) must be no key, and \(path) of the step not encrypted")
            }
        }
    }

    private func requireLetters(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        guard let opening = edition.kind(proceeding.opening) else { return }
        for letter in proceeding.letters {
            guard let kind = edition.kind(letter.kind) else { continue }
            for language in Language.allCases {
                for name in LetterText.names(in: letter.text[language] + (proceeding.addressee?[language] ?? ""))
                where !LetterText.has(name, kind: kind, opening: opening) {
                    throw file.defect("a letter names {\(name)}, which is no field")
                }
            }
        }
    }

    private func requireOverseers(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        guard let overseers = proceeding.overseers, let kind = edition.kind(overseers.kind) else { return }
        guard kind.field(path: overseers.path)?.isKey == true else {
            throw file.defect("`by` of `weekly_to` must be a key field of \(kind.code)")
        }
        for name in Language.allCases.flatMap({ LetterText.names(in: overseers.addressee[$0]) })
        where kind.field(path: name) == nil {
            throw file.defect("`weekly_to` names {\(name)}, which is no field of \(kind.code)")
        }
    }

    /// Roles that a step can name. They are the roles of officers, and agencies.
    package static let roles: Set<String> = [
        Proceeding.sender, "registrar", "supervisor", "analyst", "requester", "dpo", "auditor", "operator",
    ]
}
