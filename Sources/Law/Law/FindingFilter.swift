/// Selects findings for a list.
package struct FindingFilter: Hashable, Sendable {
    package var territory: String?
    /// The sender of the card.
    package var body: String?
    package var code: String?
    package var kind: String?
    package var isOpen: Bool
    /// True for findings that compare cards: missing cards, and differing counts or sums.
    package var isReconciliation: Bool
    package var limit: Int

    /// True if the list leaves out findings that need no work (`Rule.isNote`). Who asks for the rule gets them.
    package var leavesOutNotes: Bool { isOpen && code == nil }

    package init(
        territory: String? = nil, body: String? = nil, code: String? = nil, kind: String? = nil, isOpen: Bool = false,
        isReconciliation: Bool = false, limit: Int = 100
    ) {
        self.territory = territory
        self.body = body
        self.code = code
        self.kind = kind
        self.isOpen = isOpen
        self.isReconciliation = isReconciliation
        self.limit = limit
    }
}
