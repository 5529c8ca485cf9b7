package import Law

extension Setting {
    /// Returns a sentence for each setting that still allows what it could refuse.
    ///
    /// These sentences are no warnings: a cluster in setup needs the lenient values, and afterwards two operators have
    /// chosen them.
    package static func lenient(isInSetup: Bool, isOn: (Setting) -> Bool) -> [String] {
        // After setup, the cards of unregistered senders are held.
        allCases.filter { isInSetup || $0 != .takesUnregisteredSenders }.compactMap { setting in
            guard let (strict, effect, option) = setting.leniency else { return nil }
            return isOn(setting) == strict ? nil : "\(effect). To end this: `esep cluster config \(option)`."
        }
    }

    private var leniency: (strict: Bool, effect: String, option: String)? {
        switch self {
        case .takesUnregisteredSenders:
            (false, "Documents of unregistered senders are accepted", "--unregistered-senders refuse")
        case .answersLooksWithoutBasis:
            (false, "Personal data can be read without a basis", "--looks-without-basis refuse")
        case .requiresLoadApproval:
            (true, "One supervisor alone can open and close a legacy register", "--load-approval required")
        // Rule V214 holds what follows from an ambiguous article.
        case .requiresArticlePrefix: nil
        case .requiresOfficers:
            (
                true, "Officers are optional, so the system account of a node needs no sign-in",
                "--officers required"
            )
        }
    }
}
