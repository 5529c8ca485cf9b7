/// Answer to a change that may be in effect already, because an interrupted command is repeated.
package protocol RepeatableAnswer: ContractValue {
    /// True if the request has changed nothing for this reason. The answer then shows the present state.
    var isRepeat: Bool { get set }
}

extension RepeatableAnswer {
    /// Message for the operator who gets an answer with `isRepeat`.
    package static var repeatNotice: String { "This is in effect already. Nothing was changed." }
}
