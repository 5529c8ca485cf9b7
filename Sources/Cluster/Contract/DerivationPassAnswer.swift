/// Progress of one pass in which the centre derives its registers again, after an upgrade or an edition.
package struct DerivationPassAnswer: PlainAnswer {
    package enum Pass: String, CaseIterable, MemberValue {
        /// The registers of wanted and missing persons. Until its end, no check says "Not wanted".
        case search
        /// The other registers, and the statistics. Until its end, the centre issues no certificate.
        case other
    }

    package var pass: Pass
    package var percent: UInt64
    /// Estimate from the pace so far; nil until the pass has derived some cards.
    package var remainingSeconds: UInt64?

    package init(pass: Pass, percent: UInt64, remainingSeconds: UInt64?) {
        self.pass = pass
        self.percent = percent
        self.remainingSeconds = remainingSeconds
    }
}
