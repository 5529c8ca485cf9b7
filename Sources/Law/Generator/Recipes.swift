/// The rule for filling one field: the source of the value, and the number of cards in a thousand that have the field.
struct FieldRecipe: Sendable {
    let source: CardSource
    let chance: Int
    /// Condition for the field: an earlier field of the card must hold one of these codes.
    let condition: Condition?
    /// Source of the field in cards that do not meet the condition; at most one.
    let otherwise: [FieldRecipe]

    struct Condition: Sendable {
        let path: String
        let codes: [String]
    }
}

/// The rules for filling fields that the catalogue cannot give, such as which day of a life belongs in which field.
///
/// A field without a recipe and without a known role is left out. If the catalogue requires it, its type determines the
/// value.
struct Recipes: Sendable {
    /// The recipe of a card kind: the part of the sender's code between territory and number, the number of such bodies
    /// in a territory, and the fields by path.
    struct Kind: Sendable {
        let body: String
        let bodies: Int
        let fields: [String: FieldRecipe]
    }

    /// The code lists and codes from which lives draw.
    struct Stock: Sendable {
        /// Penalties of administrative cases, in order. `chance` counts cases in a thousand of those that the earlier
        /// penalties have left. The first penalty has an amount and a term.
        let penalties: [(code: String, chance: Int)]
        /// Code lists of the victims' roles and injuries, and the injuries that mean death.
        let victimRoles: String
        let injuries: String
        let dead: [String]
        /// Group of the articles on road traffic, and groups that do not follow from an article alone.
        let roadGroup: String
        let unmarkedGroups: [String]
        /// Kind of the card for an offence of the real year, and the code list of the year's articles.
        let yearKind: String
        let yearList: String
        /// Weights of the articles of other lists, by list and code.
        let weights: [String: [String: Int]]
        /// Weights of an article's parts, by severity.
        let severityWeights: [String: Int]
        /// Number of lives in a thousand whose cards are written on the last day, if the run asks for that.
        let onTime: Int
        /// Mark for an offence by a person under age.
        let minor: String
        /// Code list with the index of each year, the unit in which fines are counted.
        let index: String

        var fine: String { penalties[0].code }
    }

    let stock: Stock
    /// Envelope fields of every kind that have no role.
    let envelope: [String: FieldRecipe]
    /// Fields of every person, by path within the person's group.
    let person: [String: FieldRecipe]
    /// Members of the elements of sets, by path within the element.
    let members: [String: FieldRecipe]
    private let kinds: [String: Kind]

    init(
        stock: Stock, envelope: [String: FieldRecipe], person: [String: FieldRecipe], members: [String: FieldRecipe],
        kinds: [String: Kind]
    ) {
        self.stock = stock
        self.envelope = envelope
        self.person = person
        self.members = members
        self.kinds = kinds
    }

    func kind(_ code: String) -> Kind {
        kinds[code] ?? Kind(body: "BODY", bodies: 3, fields: [:])
    }

    func hasKind(_ code: String) -> Bool { kinds[code] != nil }
}
