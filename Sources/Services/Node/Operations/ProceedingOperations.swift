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
            return .value(try await node.proceedings(filter))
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
