import Law

/// The facts of an offence from one accounting day on. Texts are numbers of `OffenceWords`.
struct OffenceStatus {
    var from = Int32.min
    /// Last day of the term of the investigation.
    var termEnd = Int32.min
    var office: UInt16
    var firstOffice: UInt16
    var decision: UInt16 = 0
    var code: UInt16 = 0
    var procedure: UInt16 = 0
    var acquittal: UInt16 = 0
    var state = OffenceRules.State.open
    var removal: OffenceRules.Removal?
    /// Raw value of the state that the decisions give; 0 if that state is no outcome.
    var outcome: UInt8 = 0
    /// Bit set of each `outcome` that the offence had on a 31 December before `from`.
    var earlierOutcomes: UInt8 = 0
    var point: UInt8 = 0
    var suspectUnknown: UInt8 = 0
    var isTermStated = false
    /// Progress of the search for the office that received the case. It then replaces `firstOffice`.
    private var receipt = Receipt.notSent

    private enum Receipt { case notSent, sent, received }

    init(registeredIn office: UInt16) { (self.office, firstOffice) = (office, office) }

    var isOpen: Bool { if case .open = state { true } else { false } }

    @inline(__always) mutating func apply(_ card: CaseCard) {
        if card.step != .courtReturn {
            office = card.office
            // The receiving body can be in the prosecutor's own territory.
            if receipt == .sent, office != firstOffice || card.step == .acceptance {
                (firstOffice, receipt) = (office, .received)
            }
        }
        if card.procedure != 0 { procedure = card.procedure }
        termEnd = max(termEnd, card.termEnd)
        isTermStated = isTermStated || card.isExtension
        switch card.step {
        case .none: break
        case .court: set(.court, by: card)
        case .termination: set(.terminated, by: card)
        case .removal:
            set(.removed, by: card)
            removal = .termination
        case .interruption:
            set(.interrupted, by: card)
            point = card.point
        case .resumption, .join, .courtReturn: set(.open, by: card)
        case .duplicate:
            set(.removed, by: card)
            (removal, outcome) = (.duplicate, 0)
        case .abroad: set(.abroad, by: card)
        case .acceptance: if case .abroad = state { set(.open, by: card) }
        case .transfer:
            if case .abroad = state { set(.open, by: card) }
            if isOpen { (decision, code) = (card.decision, card.code) }
        }
        if receipt == .notSent, card.step == .transfer || card.step == .abroad { receipt = .sent }
    }

    @inline(__always) private mutating func set(_ new: OffenceRules.State, by card: CaseCard) {
        (state, removal, point) = (new, nil, 0)
        (decision, code, suspectUnknown) = (card.decision, card.code, card.suspectUnknown)
        outcome = isOpen ? 0 : new.rawValue
    }

    /// Removes the offence for a reason outside its decisions. Only after an acquittal do they still give an outcome.
    mutating func remove(_ reason: OffenceRules.Removal) {
        if case .acquittal = reason {
            // The point stays, because it divides the outcome.
            removal = removal ?? reason
        } else {
            (removal, outcome, point) = (reason, 0, 0)
        }
        state = .removed
    }

    /// Returns the number of a fact's value. The outcome and the term also depend on the period.
    @inline(__always) func number(of fact: OffenceFact) -> UInt16 {
        switch fact {
        case .state: UInt16(state.rawValue)
        case .removal: UInt16(removal?.rawValue ?? 0)
        case .outcome: UInt16(outcome)
        case .office: office
        case .firstOffice: firstOffice
        case .lastDecision: decision
        case .lastCode: code
        case .point: UInt16(point)
        case .procedure: procedure
        case .suspectUnknown: UInt16(suspectUnknown)
        case .termStated: isTermStated || procedure != 0 ? 2 : 1
        case .acquittal: acquittal
        case .term, .article: 0
        }
    }
}
