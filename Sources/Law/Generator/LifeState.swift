import Law

/// The data that all cards of one life share.
struct LifeState {
    struct Victim {
        let person: Int
        let role: String
        let injury: String
        let isDead: Bool
        let isMinor: Bool
    }

    /// A planned card to which later cards can refer.
    struct Reference {
        let kind: String
        let name: String
        /// Number and day of the card.
        let number: Int
        let day: Day
    }

    /// Number of the life in its run, counted from 1.
    let number: Int
    let caseNumber: String
    let occurred: Day
    let opened: Day
    let voluntaryEnd: Day
    let suspects: [Int]
    let victims: [Victim]
    /// True if the first suspect was under age at the time of the event.
    let isMinor: Bool
    /// Number of victims of the offence.
    let victimsCount: Int
    /// True if an organisation is responsible instead of a person.
    let isEntity: Bool
    /// Position of the place in the territory's list of settlements.
    let settlement: Int
    /// Amount in tenge.
    let amount: Int
    /// The articles, by code list.
    var articles: [(list: String, charges: [Charge])] = []
    var references: [Reference] = []
    /// Number that selects the description of the event; nil if the cards have none.
    let story: Int?
    let penalty: String
    /// Number of a case that this one can join, or be split from.
    var earlierCase: String?

    /// Lets later cards of the life refer to a card.
    mutating func remember(_ card: PlannedCard, of kind: String) {
        references.append(
            Reference(kind: kind, name: card.sender + "/" + card.document, number: card.number, day: card.day))
    }

    func count(_ count: LifeCount) -> Int {
        switch count {
        case .victims: victimsCount
        case .dead: victims.count { $0.isDead }
        case .injured: victims.count { !$0.isDead }
        case .deadMinors: victims.count { $0.isDead && $0.isMinor }
        case .injuredMinors: victims.count { !$0.isDead && $0.isMinor }
        }
    }

    func articles(of list: String) -> [Charge] {
        articles.first { $0.list == list }?.charges ?? []
    }

    /// Returns the newest card of one of these kinds before the card `number`, or nil if the life has none.
    func reference(to kinds: [String], before number: Int) -> Reference? {
        references.last { $0.number < number && kinds.contains($0.kind) }
    }
}

/// A planned card that is not yet written.
struct PlannedCard {
    let shape: Int
    let number: Int
    /// Day of the event or decision that the card reports.
    let day: Day
    /// Day of the document.
    let written: Day
    let sender: String
    var document: String
    /// Person that the card describes.
    let person: Int
    let victim: LifeState.Victim?
    var fixed: [String: String]
}
