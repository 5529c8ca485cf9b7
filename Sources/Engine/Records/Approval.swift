package import Basics

/// A request that needs two-person approval. It is not executed until a second officer of the same role approves it.
package struct Approval: Hashable, Sendable {
    package enum State: Hashable, Sendable {
        case waiting
        /// The second officer agreed, and the node of that officer began to carry out the request.
        case given(by: String)
        case withdrawn(by: String)
    }

    /// The number that officers use, from 1 on.
    package var number: UInt32
    /// The `operationId` of the request.
    package var operation: String
    /// The role that both officers need.
    package var role: String
    /// The officer who asked, as the audit log names officers.
    package var officer: String
    /// Id of the request's body, which only the keyrings of the centre hold.
    package var request: [UInt8]
    /// The last day on which a second officer can agree.
    package var until: Day
    package var state = State.waiting

    package init(number: UInt32, operation: String, role: String, officer: String, request: [UInt8], until: Day) {
        self.number = number
        self.operation = operation
        self.role = role
        self.officer = officer
        self.request = request
        self.until = until
    }
}

/// A step of an approval, taken by the officer in `Decision.act`.
package enum ApprovalStep: Hashable, Sendable {
    case asked(Approval)
    case given(number: UInt32)
    case withdrawn(number: UInt32)
}

/// The requests that need a second officer, built by applying all decisions in order.
package struct ApprovalRegister: Hashable, Sendable {
    /// The approvals by number.
    package private(set) var approvals = ShardedDictionary<UInt32, Approval>()
    private var last: UInt32 = 0
    private var undecidedNumbers: Set<UInt32> = []

    package init() {}

    /// The approvals in ascending order of numbers.
    package var list: [Approval] { approvals.values.sorted { $0.number < $1.number } }

    /// The requests that were neither approved nor withdrawn, in ascending order of numbers. Some can have expired.
    package var undecided: [Approval] { undecidedNumbers.sorted().compactMap { approvals[$0] } }

    /// The number of the next request.
    package var next: UInt32 { last + 1 }

    /// True if the step does not fit the present state: a taken number, or a request that is no longer waiting.
    package func isOutdated(_ step: ApprovalStep) -> Bool {
        switch step {
        case .asked(let approval): approval.number != next
        case .given(let number), .withdrawn(let number): approvals[number]?.state != .waiting
        }
    }

    package mutating func apply(_ decision: Decision) {
        guard case .approval(let step) = decision.matter else { return }
        switch step {
        case .asked(let approval):
            approvals[approval.number] = approval
            last = max(last, approval.number)
            undecidedNumbers.insert(approval.number)
        case .given(let number):
            approvals[number]?.state = .given(by: decision.act.officer)
            undecidedNumbers.remove(number)
        case .withdrawn(let number):
            approvals[number]?.state = .withdrawn(by: decision.act.officer)
            undecidedNumbers.remove(number)
        }
    }
}
