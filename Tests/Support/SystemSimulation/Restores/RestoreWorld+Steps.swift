import CentreState
import Law
import Node
import NodeBase
import Records
import Roles
import Simulation
import Storage
import Vault

/// Steps of one proceeding at two partners that are cut off from each other.
extension RestoreWorld {
    /// Lets one node extend a request and the other refuse it. All nodes must find both steps, and the centre a fork.
    func decideAtBoth(_ first: TerritoryMachine, _ dice: inout SplitMix) throws {
        try rest()
        guard let second = partner(of: first) else { return }
        let request = """
            "requester":"STATE","name":"akimat","contact":"akimat@kostanay.example","channel":"EDMS",\
            "letter_no":"4-12","indicator":"ET.01.TERR","cut":"articles.code","asked_period":"2026-Q1"
            """
        let opening = try submit("RQ-1", request, after: nil, at: dice.pick(territories))
        let name = opening.sender + "/" + opening.document
        try rest()
        arePartnersCutOff = true
        closePartnerLink(of: first)
        for machine in territories where dice.next(below: 2) == 0 { cutLine(of: machine) }
        let extended = #""outcome":"EXTENDED","why":"many cards""#
        for (machine, decision) in [(first, extended), (second, #""outcome":"REFUSED","reasons":["SR-09"]"#)] {
            _ = try submit("RQ-2", #""request_ref":"\#(name)",\#(decision)"#, after: name, at: machine)
            for _ in 0...dice.next(below: 30) { try passTick() }
        }
        arePartnersCutOff = false
        try rest()
        for machine in territories {
            let process = try machine.running
            let token = process.files.blind.token("RQ-2.request_ref", name)
            let found = Set(try process.parts.index.values(of: [token]).joined()).count
            guard found == 2 else { throw Violation("I13", "\(machine.label) finds \(found) of two steps") }
        }
        let anchor = try centre.store.records.find(opening.record)?.anchor
        let open = try centre.store.proceedings.open(codes: nil, lateOn: nil, after: nil, limit: 100)
        guard let line = open.first(where: { $0.anchor == anchor }), line.isForked, line.state == "EXTENDED" else {
            throw Violation("I13", "the centre shows no fork after the earlier step")
        }
        say("the steps of both nodes form a fork")
    }

    /// - Parameter seen: name of the last step until now; nil for a card that opens the proceeding.
    private func submit(
        _ kind: String, _ fields: String, after seen: String?, at machine: TerritoryMachine
    ) throws -> Draft {
        let (place, day) = (machine.territory, today.text)
        let card = """
            {"doc_id":"card-\(nextNumber())","form_code":"\(kind)","kind":"NEW","branch":"CRIM","unit":"OFFENCE",\
            "sender_subject":"\(place)-PD-01","sender_unit":"1","official":"1","event_date":"\(day)",\
            "doc_date":"\(day)","region":"\(place)","confidentiality":"SERVICE","ground":"1",\
            "case_body":"police",\(fields)}
            """
        let time = moment.wallMilliseconds
        let reading = try machine.running.parts.drafters.using { drafter -> Drafter.Reading in
            let read = Array(card.utf8).withUnsafeBufferPointer {
                drafter.draft($0, kind: nil, receivedMilliseconds: time)
            }
            guard case .partOfProceeding(let step) = read, let seen else { return read }
            return .drafted(drafter.step(step, seen: seen, basis: nil, isInTerm: true))
        }
        guard case .drafted(.draft(let draft, _, _)) = reading else {
            throw Violation("storage", "\(machine.label) makes no draft of a \(kind): \(reading)")
        }
        machine.inbox.append(.submit(Ticket(nextNumber()), [draft]))
        try runTurn(of: machine)
        return draft
    }
}
