import Generator
import Law
import Node
import NodeBase
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard

/// Clerks who register cards about persons. The node's own intake checks and seals the cards.
extension RestoreWorld {
    /// Submits a card of the program's own kinds, and one of each kind that an edition has added and none has ended. A
    /// later edition must not have dropped such a kind. Only a lost edition can, until operators follow the warning.
    func register(at territory: TerritoryMachine, _ dice: inout SplitMix) throws {
        let parts = try territory.running.parts
        let begun = parts.law.catalogue.editions.filter { $0.from <= today }
        let added = Set(begun.flatMap(EditionDraft.addedKinds)).filter { kind in
            !begun.contains { $0.hasEnded(kind, on: today) }
        }
        var person = persons.draw(&dice)
        for kind in [dice.pick([EditionDraft.model, PersonsFound.search])] + added.sorted() {
            let line = Array(card(kind, about: person, in: territory.territory).utf8)
            let reading = line.withUnsafeBufferPointer { line in
                parts.drafters.using { $0.draft(line, kind: nil, receivedMilliseconds: moment.wallMilliseconds) }
            }
            if case .drafted(.refused(let problems)) = reading {
                if parts.law.catalogue.edition(on: today).kind(kind) == nil,
                    hadEditionGap || !parts.law.current.lost.isEmpty
                {
                    say("\(territory.label) refuses a \(kind), because the editions are not united yet")
                    continue
                }
                let reasons = problems.map { "\($0.code) at \($0.path)" }.joined(separator: ", ")
                throw Violation("editions", "\(territory.label) refuses a \(kind) on \(today.text): \(reasons)")
            }
            guard case .drafted(.draft(let draft, _, _)) = reading else {
                throw Violation("storage", "\(territory.label) makes no draft of a \(kind): \(reading)")
            }
            say("\(territory.label) gets a \(kind) of \(draft.edition.text) about person \(person.number)")
            let ticket = Ticket(nextNumber())
            persons.submits(draft, about: person, at: territory.territory, ticket)
            territory.inbox.append(.submit(ticket, [draft]))
            if dice.next(below: 2) == 0 { person = persons.draw(&dice) }
        }
        try runTurn(of: territory)
    }

    private func card(_ kind: String, about person: Person, in territory: String) -> String {
        let (number, day) = (nextNumber(), today.text)
        let fields =
            kind == PersonsFound.search
            ? """
            "branch":"CRIM","case_no":"\(263_900_031_000_000 + number)","wanted_ground":"INQ","initiator":"police",\
            "started":"\(day)","measure":"DETAIN","scope":"NATION"
            """
            : """
            "branch":"ADM","body":"akimat","post":"head of department","order_no":"\(number)","order_date":"\(day)",\
            "article_text":"50","penalty":"SEVERE"
            """
        return """
            {"doc_id":"card-\(number)","form_code":"\(kind)","kind":"NEW","unit":"PERSON",\
            "sender_subject":"\(territory)-PD-01","sender_unit":"1","official":"1","event_date":"\(day)",\
            "doc_date":"\(day)","region":"\(territory)","confidentiality":"SERVICE","ground":"1",\(fields),\
            "person":{"iin":"\(person.iin)","surname":"\(person.surname)","name":"\(person.name)",\
            "patronymic":"\(person.patronymic)","birth_date":"\(person.born.text)","identity_kind":"EST",\
            "sex":"\(person.isWoman ? "F" : "M")","citizenship":"KZ",\
            "birth_place":{"country":"KZ","text":"Қостанай қаласы"}}}
            """
    }
}
