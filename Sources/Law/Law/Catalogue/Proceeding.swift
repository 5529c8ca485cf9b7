/// A kind of proceeding: a card opens the matter, and later cards decide on it step by step.
///
/// Only files of the catalogue describe proceedings. No code names a proceeding, a state or a step.
package struct Proceeding: Hashable, Sendable {
    package struct State: Hashable, Sendable {
        package var code: String
        package var labels: Labels
        /// True if no further step is needed. A later step can still follow.
        package var isClosed: Bool
        /// States after which this one can come.
        package var follows: [String]
    }

    /// Rule for one kind of step.
    package struct Step: Hashable, Sendable {
        package enum Result: Hashable, Sendable {
            case state(String)
            /// A code field of the card holds the state.
            case field(FieldNumber)
        }

        /// Node at which the step can be taken.
        package enum Place: String, Hashable, Sendable, CaseIterable {
            case any
            /// A territory that holds the opening card. The centre holds all.
            case holder
            case centre
        }

        package var kind: String
        /// Field in which the card names the opening card; nil for the opening itself.
        package var reference: FieldNumber?
        package var condition: Condition
        package var result: Result
        /// Last day for the next step.
        package var until: Operand?
        /// Working days before the last day from which the desk reminds.
        package var reminder: Int
        /// Roles of officers who may take the step, and `sender` for agencies.
        package var roles: [String]
        package var place: Place
        /// True if a second officer of the role must agree.
        package var needsSecondOfficer: Bool
        /// True if the step is possible only until the last day of the state before.
        package var mustBeInTerm: Bool
        /// True if `until` counts from the deadline before the step, instead of from the day of the step.
        package var extendsDeadline = false
        package var answer: Answer?
        /// Paths of fields that the opening card has, too. If a new step has a value there, it must be the same one.
        package var same: [String]
        /// Only the centre judges them, because other records decide: before it takes the step, and before it releases
        /// an answer to a person's question.
        package var needs: [Need]
    }

    /// Fact without which a step is refused.
    package struct Need: Hashable, Sendable {
        package enum Test: Hashable, Sendable {
            /// Condition over the opening card, or over the card that this field of it names.
            case card(Condition, namedBy: FieldNumber?)
            /// The centre has found no breach of this rule by the opening card.
            case rule(String)
            /// Officers have decided on no card of this kind that has the sender's code at `path`, or one of these
            /// cards fulfils the condition. A card that fulfils `unless` ends those on which they had decided before.
            case registered(Condition, unless: Condition, kind: String, path: String)
            case act(Act)
        }

        /// Fact that no condition over one card can express.
        package enum Act: String, Hashable, Sendable, CaseIterable {
            /// The special account of `publishes` has an entry in which the person may be published.
            case listed
            /// The data that `publishes` would show are neither blocked nor destroyed.
            case open
            /// An answer sheet was made for the person since the claim.
            case shown
            /// A card about the person was corrected since the claim.
            case corrected
            /// Data of the person are blocked.
            case blocked
            /// The data that an earlier step has stated as blocked are destroyed.
            case destroyed
            /// The storage terms for the opening card have ended. Without a term, it is kept.
            case expired

            /// True if the person opened the proceeding with a claim.
            package var isOfClaim: Bool { [.shown, .corrected, .blocked, .destroyed].contains(self) }
        }

        package var test: Test
        /// Field of the step with the day on which a condition over a card must hold; nil for today.
        package var on: FieldNumber?
        /// Reason for the refusal, with names of fields in braces.
        package var text: Labels
    }

    /// Content that leaves the body of legal statistics through the release gate after a step.
    package struct Answer: Hashable, Sendable {
        package enum Content: String, Hashable, Sendable, CaseIterable {
            /// Figures of the indicator that the opening card names.
            case figures
            /// Accounts of the person whom the opening card names.
            case person
        }

        package var content: Content
        package var condition: Condition
    }

    /// Reason for a refusal, with the test that suggests it.
    package struct Ground: Hashable, Sendable {
        package enum Test: Hashable, Sendable {
            case condition(Condition)
            /// The opening card breaks this rule.
            case rule(String)
            /// The figures that the opening card asks for are published, and this condition holds.
            case published(Condition)
        }

        package var code: String
        package var list: String
        package var test: Test
    }

    /// Place where the figures of filed forms are published.
    package struct Site: Hashable, Sendable {
        /// Field of a step that names the place. Without a value it gets the address.
        package var field: String
        /// Text with `{form}` and `{period}`.
        package var address: String
    }

    package struct Letter: Hashable, Sendable {
        package var kind: String
        package var condition: Condition
        /// Text with names of fields in braces.
        package var text: Labels
    }

    /// Rule for the public list of persons. The opening card names the card that describes the person.
    package struct Publication: Hashable, Sendable {
        /// State in which the person is published.
        package var state: String
        /// Kind of the court act that describes the person.
        package var kind: String
        /// Field of the opening card that names the card of the person.
        package var reference: FieldNumber
        /// Special account that must hold an entry about the person because of that card.
        package var account: String
        /// States of the account entry in which a convicted person may be published.
        package var accountStates: [String]
        /// Condition over the card of the person.
        package var condition: Condition
        /// Nil in an edition of an earlier release. Read them by `Catalogue.publicationLimits`.
        package var limits: PublicationLimits?
    }

    /// Card with fields that are public under the number of the proceeding.
    package struct OpenCard: Hashable, Sendable {
        package var kind: String
        /// Field in which the card names the opening card; nil for the opening card itself.
        package var reference: FieldNumber?
        /// Clear fields that everybody may read.
        package var shown: [FieldPath]
        /// Field with the last day for which the card makes the matter valid.
        package var until: FieldNumber?
        /// Field with a BIN that is never shown, but compared with one that the asker states.
        package var confirmed: FieldNumber?
    }

    /// Officials who regularly get a list of the opening cards, so that each body can check its own.
    package struct Overseers: Hashable, Sendable {
        /// Kind of the card that names the official, and its key field with the code of the sender.
        package var kind: String
        package var path: String
        /// Addressee, with names of fields of this card in braces.
        package var addressee: Labels
    }

    package var code: String
    package var labels: Labels
    /// Articles of the law behind the proceeding.
    package var law: String
    package var opening: String
    package var states: [State]
    package var steps: [Step]
    package var grounds: [Ground]
    package var letters: [Letter]
    /// Addressee of the letters, with names of fields in braces. Nil if an officer writes it by hand.
    package var addressee: Labels?
    /// True if the letters leave through the outbox of the centre. Otherwise officers hand them over.
    package var usesOutbox: Bool
    /// Nil if the proceeding publishes nobody.
    package var publication: Publication?
    /// Empty if only officers may read about the proceeding.
    package var openCards: [OpenCard]
    /// Answers to the question how the matter stands. The first one that holds counts.
    package var headings: [Heading]
    /// True if the opening card is a claim or a consent of a person about their own data. A block of these data leaves
    /// the card readable: officers must decide on a claim and answer the person, and a consent is evidence.
    package var isAboutOwnData: Bool
    /// True if the opening card grants no right, so that a legacy register may leave its values out.
    package var acceptsGaps = false
    /// Nil if the proceeding gives no figures.
    package var site: Site?
    /// Field of the opening card with the code of the sender whose program fetches the letters. Nil if none can.
    package var box: String?
    /// Nil if nobody gets lists of the opening cards.
    package var overseers: Overseers?
    /// States that no correction undoes, because a permission would return, or a paper file would be lost from sight.
    package var neverReopened: [String] = []
    /// Nil if the latest day on any card is the last day of the matter.
    package var validity: ValidityRule?

    package func state(_ code: String) -> State? { states.first { $0.code == code } }

    /// Path of the last day on which an opening card is valid.
    package static let lastDay = "valid_to"

    /// Codes of the states that last: no step is needed, but a later one can still end them.
    package var lastingStates: [String] {
        states.filter { state in state.isClosed && states.contains { $0.follows.contains(state.code) } }.map(\.code)
    }

    /// Card kinds of the steps after the opening.
    package var stepKinds: [String] {
        steps.filter { $0.reference != nil }.map(\.kind).reduce(into: []) { kinds, kind in
            if !kinds.contains(kind) { kinds.append(kind) }
        }
    }

    /// Returns the fields of the opening card that name other cards on which a step rests. Only needs read such cards.
    package func namingFields(for step: Step, in edition: Edition) -> [Field] {
        guard !step.needs.isEmpty, edition.kind(step.kind)?.field(role: .stepBasis) != nil else { return [] }
        return edition.kind(opening)?.fields.filter { field in
            if case .reference = field.type { field.isKey && !field.isSet } else { false }
        } ?? []
    }

    /// Name of the role of an agency that submits cards itself.
    package static let sender = "sender"
    /// Stands for the codes of all proceedings in which the role of the caller decides.
    package static let own = "own"
}

extension Catalogue {
    /// Returns the codes of the proceedings in which a role takes steps after the opening. Nil if there are none.
    ///
    /// - Parameter role: nil for a system account.
    package func proceedings(decidedBy role: String?) -> [String]? {
        guard let role else { return nil }
        let own = editions.flatMap(\.proceedings).filter { proceeding in
            proceeding.steps.contains { $0.reference != nil && $0.roles.contains(role) }
        }
        return own.isEmpty ? nil : Set(own.map(\.code)).sorted()
    }
}

extension Edition {
    package func proceeding(openedBy kind: String) -> Proceeding? {
        proceedingsByOpening[kind].map { proceedings[$0] }
    }

    /// Returns the proceeding to which a step of this card kind belongs.
    package func proceeding(withStep kind: String) -> Proceeding? {
        proceedingsByStep[kind].map { proceedings[$0] }
    }

    /// True if a card of this kind opens a proceeding. Returning the proceeding would copy it.
    package func opensProceeding(_ kind: String) -> Bool { proceedingsByOpening[kind] != nil }

    /// True if a card of this kind is a step of a proceeding.
    package func isStep(_ kind: String) -> Bool { proceedingsByStep[kind] != nil }

    /// Kinds of cards that only officers register: claims, requests, and steps on them. Figures about senders leave
    /// them out.
    package var kindsOfOfficers: Set<String> {
        let steps = Dictionary(grouping: proceedings.flatMap(\.steps), by: \.kind)
        return Set(steps.keys).filter { kind in
            steps[kind]?.contains { $0.roles.contains(Proceeding.sender) } == false
        }
    }
}
