import Accounts
import Contract

/// Decision of an official about two subjects.
package struct PersonDecision: Hashable, Sendable {
    package var first: UInt64
    package var second: UInt64
    /// True if the two subjects are one person.
    package var isOne: Bool

    package init(first: UInt64, second: UInt64, isOne: Bool) {
        self.first = first
        self.second = second
        self.isOne = isOne
    }
}

/// Progress or result of a check of the accounts.
package struct AccountsCheckView: Hashable, Sendable {
    package enum State: String, Hashable, Sendable {
        /// No check since the node started.
        case none
        case running
        case agree
        case differ
        /// Stopped, because the snapshot became too old.
        case cut
        /// Not started, because accounts are being derived again.
        case deriving
        /// Ended by an error of the store. `differences` holds the error.
        case failed
    }

    package var state: State
    /// Number of rows read so far, and of all rows to read.
    package var done: UInt64
    package var total: UInt64
    /// Number of account entries that were derived again and compared.
    package var compared: UInt64
    package var differences: [String]
    package var seconds: UInt64

    package init(
        state: State, done: UInt64 = 0, total: UInt64 = 0, compared: UInt64 = 0, differences: [String] = [],
        seconds: UInt64 = 0
    ) {
        self.state = state
        self.done = done
        self.total = total
        self.compared = compared
        self.differences = differences
        self.seconds = seconds
    }
}

extension AccountsCheckView {
    var answer: AccountsCheckAnswer {
        AccountsCheckAnswer(
            state: state.rawValue, done: done, total: total, compared: compared, differences: differences,
            seconds: seconds)
    }
}

extension SubjectPair {
    init(_ bond: SubjectBonds.Bond) { self.init(String(bond.first.number), String(bond.second.number)) }
}

extension ComparedFacts {
    init(_ facts: PersonComparison) {
        self.init(
            same: facts.same.map(\.rawValue), similar: facts.similar.map(\.rawValue),
            differs: facts.different.map(\.rawValue))
    }
}
