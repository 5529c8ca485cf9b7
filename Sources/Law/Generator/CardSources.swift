/// A day of a life that a field can contain.
enum Moment: String, CaseIterable, Sendable {
    /// Day of the event.
    case occurred
    /// Day of the life's first card.
    case opened
    /// Day of this card.
    case document
    /// Last day on which a fine can be paid voluntarily.
    case voluntaryEnd = "voluntary_end"
    /// Day on which the decision of this card comes into force without an appeal.
    case inForce = "in_force"
}

/// A number that several cards of a life must agree on.
enum LifeCount: String, CaseIterable, Sendable {
    case victims
    case dead
    case injured
    case deadMinors = "dead_minors"
    case injuredMinors = "injured_minors"
}

/// The source of a field's value.
enum CardSource: Sendable {
    case moment(Moment)
    case caseNumber
    /// Number under which the subject of the life was registered.
    case registrationNumber
    /// Number of an earlier case of the run. The field is left out if the life knows none.
    case earlierCase
    /// Number of a paper, unique in the run.
    case paperNumber
    case articles
    /// Part of the article that is being written. The member is left out if the article has no parts.
    case part
    case severity
    case marks
    /// Any code of the field's list.
    case anyCode
    /// A drawn word of this list. A word that is listed twice is drawn twice as often. A code field uses only words of
    /// its code list.
    case oneOf([String])
    /// Like `oneOf`, among the codes whose attribute names an article of the card, or the code in the field that has
    /// the attribute's name. The field is left out if no code fits.
    case fitting(attribute: String, [String])
    case count(LifeCount)
    /// Amount in hundredths of tenge.
    case amount
    /// Fine in hundredths of tenge, within the limits of the life's articles if they have any.
    case fine
    case integer(ClosedRange<Int>)
    case flag(Bool)
    case penalty
    case victimRole
    case injury
    case diedOn
    /// Description of the event, in the field's language. A life has it in all languages or in none.
    case story([String])
    /// Birth date of the person.
    case born
    /// Day on which the person gave up the previous surname.
    case nameChanged
    /// Newest card of the life to which the field can refer.
    case reference
    case region
    case settlement
    case latitude
    case longitude
    case official
    /// Code of a body of the territory.
    case body
    /// Group whose members have their own recipes.
    case group
    /// This number of elements of a set of groups.
    case elements(ClosedRange<Int>)
    /// An element for each suspect.
    case suspects
    case plate
    /// Value that the life gives this card. The field is left out if the life gives none.
    case fixed
    /// A text of this list. Fields in other languages use the text at the same position.
    case told([String])
    /// Number of the life with this ending. It links all cards about one matter.
    case lifeNumber(String)
    /// Day of the newest earlier card of these kinds.
    case dayOf([String])
    /// This number of working days after the newest earlier card of these kinds, or after this card if no kind is
    /// named.
    case workingDays(Int, after: [String] = [])
    /// Year of the card's day, and a given day of the year before.
    case year
    case dayBefore(month: Int, day: Int)
    /// First and last day of the last month or quarter that ended before the card's day.
    case periodStart(months: Int)
    case periodEnd(months: Int)
    /// Sex of the person, for cards that do not know who the person is.
    case sexOfPerson
    /// Age of the person in whole years plus this number, at least 0.
    case ageOfPerson(Int)
    /// Height of the person in centimetres plus this number.
    case heightOfPerson(Int)
    /// A word of this list, always the same for one person.
    case markOfPerson([String])
    /// The first code for a person under this age, the second for all others.
    case urgentUnder(Int, urgent: String, other: String)
    /// Name of another person.
    case relative
    /// Never written.
    case omitted
}
