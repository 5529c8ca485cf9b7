/// Reads and checks the members `publishes`, `everybody` and `headings` in the file of a proceeding.
extension ProceedingLoader {
    /// - Parameter steps: steps of the proceeding. Without `if`, the list asks for what the publishing step needs.
    func publication(
        _ cell: Cell, _ opening: PathResolver, _ steps: [Proceeding.Step]
    ) throws(CatalogueDefect) -> Proceeding.Publication {
        let kind = try cell.required("kind")
        let person = try resolver(try kind.text(), kind)
        var states: [String] = []
        for state in try cell.elements("in") { states.append(try state.text()) }
        let (state, reference) = (try cell.text("state"), try opening.field(try cell.required("card")))
        let needed = steps.filter { $0.result == .state(state) }.flatMap(\.needs).compactMap { need -> Condition? in
            if case .card(let condition, let field) = need.test, field == reference { condition } else { nil }
        }
        // An edition of an earlier release that cannot be renewed still has this member. It adds no fact to the list.
        if cell.member("limits") == nil { _ = cell.member("show") }
        return Proceeding.Publication(
            state: state, kind: try kind.text(), reference: reference, account: try cell.text("account"),
            accountStates: states,
            condition: try cell.member("if").map { cell throws(CatalogueDefect) in try person.condition(cell) }
                ?? .all(needed), limits: try cell.member("limits").map(Self.limits))
    }

    private static func limits(_ cell: Cell) throws(CatalogueDefect) -> PublicationLimits {
        func words(_ cell: Cell, _ name: StaticString) throws(CatalogueDefect) -> [String] {
            try cell.elements(name).map { word throws(CatalogueDefect) in try word.text() }
        }
        func years(_ cell: Cell, _ name: StaticString) throws(CatalogueDefect) -> Int {
            let years = try cell.required(name).integer()
            guard (1...130).contains(years) else { throw cell.defect("an age is a number of years from 1 to 130") }
            return Int(years)
        }
        func test(_ cell: Cell) throws(CatalogueDefect) -> PublicationLimits.CodeTest {
            .init(kind: try cell.member("kind")?.text(), path: try cell.text("path"), codes: Set(try words(cell, "in")))
        }
        // The validator refuses a member that no loader reads.
        _ = cell.basis
        let (victim, offender) = (try cell.required("victim"), try cell.required("offender"))
        let (insanity, residence) = (try cell.required("insanity"), try cell.required("residence"))
        return PublicationLimits(
            victim: .init(years: try years(victim, "under"), path: try victim.text("path")),
            offender: .init(years: try years(offender, "least"), path: try offender.text("path")),
            lastAge: try years(cell, "until_age"), inForce: try cell.text("in_force"),
            mark: try test(cell.required("mark")), deaths: try cell.elements("deaths").map(test),
            custody: try cell.elements("custody").map(test),
            deadStates: Set(try words(cell, "dead_states")), insanity: try insanity.text("path"),
            terminatedStates: Set(try words(insanity, "in")), residence: try words(residence, "paths"),
            building: try residence.text("building"), dwellingWords: Set(try words(residence, "never")))
    }

    func openCards(of file: Cell) throws(CatalogueDefect) -> [Proceeding.OpenCard] {
        var cards: [Proceeding.OpenCard] = []
        for cell in try file.elements("everybody") {
            let kind = try cell.required("kind")
            let own = try resolver(try kind.text(), kind)
            var shown: [FieldPath] = []
            for path in try cell.elements("show") { shown.append(try own.path(path)) }
            func field(_ name: StaticString) throws(CatalogueDefect) -> FieldNumber? {
                try cell.member(name).map { cell throws(CatalogueDefect) in try own.field(cell) }
            }
            cards.append(
                Proceeding.OpenCard(
                    kind: try kind.text(), reference: try field("of"), shown: shown, until: try field("until"),
                    confirmed: try field("confirm")))
        }
        return cards
    }

    func headings(of file: Cell) throws(CatalogueDefect) -> [Proceeding.Heading] {
        var headings: [Proceeding.Heading] = []
        for cell in try file.elements("headings") {
            let test: Proceeding.Heading.Test
            if cell.flag("past") {
                test = .past
            } else if let state = cell.member("state") {
                test = .state(try state.text())
            } else {
                let kind = try cell.text("kind")
                let own = try resolver(kind, cell)
                let undoing = try cell.member("unless").map { cell throws(CatalogueDefect) in try own.condition(cell) }
                test = .card(
                    kind, try condition(cell, own), unless: undoing ?? .not(.always),
                    on: try own.field(cell.required("on")))
            }
            headings.append(
                Proceeding.Heading(
                    code: try cell.text("code"), labels: try cell.labels("labels"), isValid: cell.flag("valid"),
                    test: test, isMigrated: cell.member("migrated").map { _ in cell.flag("migrated") }))
        }
        return headings
    }
}

extension ProceedingValidator {
    /// Checks that the account and states of the public list exist, and that the residence is sealed.
    func requirePublication(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        guard let publication = proceeding.publication else { return }
        let cell = try file.required("publishes")
        if proceeding.state(publication.state) == nil { throw cell.defect("there is no state \(publication.state)") }
        guard let type = edition.accountTypes.last(where: { $0.code == publication.account }) else {
            throw cell.defect("there is no register \(publication.account)")
        }
        if let state = publication.accountStates.first(where: { code in !type.states.contains { $0.code == code } }) {
            throw cell.defect("account \(type.code) has no state \(state)")
        }
        let opening = edition.kind(proceeding.opening)
        guard case .reference(let kinds)? = opening?.field(publication.reference)?.type, kinds.first == publication.kind
        else {
            throw cell.defect("`card` must be a field of \(proceeding.opening) with the type ref:\(publication.kind)")
        }
        for path in publication.limits?.residence ?? [] where opening?.field(path: path)?.placement == .clear {
            throw cell.defect("\(proceeding.opening) \(path) must be encrypted, so that a residence can be destroyed")
        }
    }

    /// Checks that everybody can read nothing sealed, and that later cards name the opening card.
    func requireOpenCards(of proceeding: Proceeding, _ file: Cell) throws(CatalogueDefect) {
        for heading in proceeding.headings {
            switch heading.test {
            case .state(let code) where proceeding.state(code) == nil: throw file.defect("there is no state \(code)")
            case .card(let kind, _, _, _) where !proceeding.openCards.contains { $0.kind == kind }:
                throw file.defect("the heading \(heading.code) reads \(kind), which is not in `everybody`")
            default: break
            }
        }
        for card in proceeding.openCards {
            guard let kind = edition.kind(card.kind) else { continue }
            if let field = card.confirmed.flatMap(kind.field), field.type != .bin {
                throw file.defect("everybody could guess \(kind.code) \(field.path): `confirm` takes only a BIN")
            }
            if let sealed = card.shown.lazy.compactMap({ kind.field($0.field) }).first(where: {
                $0.placement != .clear
            }) {
                throw file.defect("everybody would read \(kind.code) \(sealed.path), which is encrypted")
            }
            guard let reference = card.reference else {
                if kind.code == proceeding.opening { continue }
                throw file.defect("\(kind.code) in `everybody` needs `of`: the field that names \(proceeding.opening)")
            }
            guard let field = kind.field(reference), field.isKey,
                field.type == .reference(kinds: [proceeding.opening])
            else { throw file.defect("`of` must be the key field of \(kind.code) that names \(proceeding.opening)") }
        }
    }
}
