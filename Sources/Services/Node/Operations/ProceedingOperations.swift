import Contract
import Law
import NodeBase

/// Operations about proceedings, which every node answers from its own files.
struct ProceedingOperations {
    let node: any LocalAnswers

    func add(to handlers: inout Handlers) {
        handlers[.listProceedings] = { call throws(NodeError) in
            let codes = call.query["proceeding"].flatMap { code in
                code == Proceeding.own ? node.catalogue.proceedings(decidedBy: call.caller.stepRole) : [code]
            }
            let filter = ProceedingFilter(
                codes: codes, isLate: call.query["late"] == "true", after: call.query["after"],
                limit: try call.limit(), language: try call.language(), reach: call.caller.reach)
            var list = try await node.proceedings(filter)
            if call.query["about"] == "true" {
                let numbers = list.proceedings.map { $0.number ?? $0.provisional }
                for (place, about) in try node.clearValues(of: numbers, for: call.caller).enumerated() {
                    list.proceedings[place].about = about
                }
            }
            return .value(list)
        }
        handlers[.openProceeding] = { call throws(NodeError) in
            let language = try call.language()
            let outcome = try await node.openProceeding(call)
            return try call.isOnlyChecked() ? .document(outcome, language) : .counted(outcome, language)
        }
        handlers[.showProceeding] = { call throws(NodeError) in
            .value(
                try await node.proceeding(call.name("number"), language: try call.language(), caller: call.caller))
        }
        handlers[.takeStep] = { call throws(NodeError) in
            let language = try call.language()
            return .counted(try await node.takeStep(call), language)
        }
        handlers[.showLetter] = { call throws(NodeError) in
            .value(try await node.letter(call.name("number"), language: try call.language(), caller: call.caller))
        }
    }
}
