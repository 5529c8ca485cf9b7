import Basics

extension Decision.Act {
    /// Order number of the decisions that end setup. No officer can give it.
    package static let endOfSetup = "end of setup"
}

extension Decision.Matter {
    /// The matter of the decision that ends setup. It is an ordinary setting, so a territory that runs an older program
    /// requires officers too.
    package static let endOfSetup = Self.setting(.requiresOfficers, isOn: true)
}

extension Decision {
    /// True if this decision ends the cluster's setup for good.
    package var endsSetup: Bool { act.number == Act.endOfSetup && matter == .endOfSetup }
}
