package import Law
import Records

/// The account rules of all editions, by card kind.
package struct AccountRules: Sendable {
    private let catalogue: Catalogue
    private let byKind: [Day: [String: [Bound]]]
    private let awaitingByKind: [String: [String]]
    /// The card kinds with account rules. The value is true if a rule reads a sealed value.
    package let kinds: [String: Bool]
    /// The ways in which later cards cause claims of earlier ones, by the kind of the later card, and of a card that it
    /// names in place of the person.
    package let followUps: [String: [AccountRule.FollowUp]]
    /// Those of `followUps` that find the earlier card by a name or a number.
    package let followUpsByName: [String: [AccountRule.FollowUp]]
    /// Earlier cards that the other `followUps` find by a person, by the kind of the later card.
    package let earlierCards: [String: [EarlierCards]]

    /// A class, because every card is compared with all rules of its kind, and copies of a struct with so many
    /// references would be slow.
    private final class Bound: Sendable {
        let type: AccountType
        let rule: AccountRule

        init(type: AccountType, rule: AccountRule) {
            self.type = type
            self.rule = rule
        }

        /// Returns nil if the rule does not apply to these values.
        func claim(
            of record: AccountRecord, about who: AccountClaim.Who, _ values: Values, _ context: ConditionContext
        ) -> AccountClaim? {
            let day = values.day(rule.day) ?? record.legacyDay ?? record.accounted
            guard type.admits(day, accounted: record.accounted), rule.condition.holds(over: values, in: context),
                let key = rule.scope.key(of: record), let state = rule.effect.state.state(of: values),
                !isOfStrangers(key, who)
            else { return nil }
            // A claim whose reference field is empty stays in the list, but never counts. So the events of its scope
            // are derived again, and earlier events disappear.
            let named = rule.named.map { other in
                AccountClaim.NamedCard(
                    name: values.text(other.reference) ?? "", kind: other.kind, condition: other.condition,
                    isOptional: other.isOptional, penalty: other.penalty)
            }
            let execution = rule.penalty?.execution(of: values, in: context)
            return AccountClaim(
                scope: AccountScope(type: type.code, key: key), effect: rule.effect.ofEvent, state: state, who: who,
                day: day, until: execution?.lastDay ?? rule.lastDay(from: day, values, context),
                act: rule.act.flatMap(values.day),
                named: named,
                followUps: rule.followUps.map {
                    AccountClaim.FollowUp($0, of: record.reference, record.values)
                }, execution: rule.followUps.isEmpty ? nil : execution)
        }

        /// True if a card that names nobody has a text without a digit, such as `б/н`, in place of a case number. Many
        /// cases have this text, so the card would end those of strangers.
        private func isOfStrangers(_ key: String, _ who: AccountClaim.Who) -> Bool {
            who == .everyone && key.hasPrefix("#") && !WrittenNumbers.isNumber(key)
        }
    }

    package init(catalogue: Catalogue) {
        self.catalogue = catalogue
        var byKind: [Day: [String: [Bound]]] = [:]
        for edition in catalogue.editions {
            var rules: [String: [Bound]] = [:]
            for type in edition.accountTypes {
                for rule in type.rules { rules[rule.kind, default: []].append(Bound(type: type, rule: rule)) }
            }
            byKind[edition.from] = rules
        }
        self.byKind = byKind
        awaitingByKind = Self.awaiting(catalogue)
        kinds = Self.kinds(catalogue)
        let followUps = Set(catalogue.editions.flatMap(\.accountTypes).flatMap(\.rules).flatMap(\.followUps))
        var followUpsByKind = Dictionary(grouping: followUps, by: \.kind)
        for rule in followUps {
            switch rule.link {
            // The card that a later one names tells whom it is about, and can arrive last.
            case .alike(let alike) where alike.reference != nil:
                followUpsByKind[alike.kind, default: []].append(rule)
            // The card that tells from which number a case moved can arrive last, too.
            case .moved(let moved) where moved.kind != rule.kind:
                followUpsByKind[moved.kind, default: []].append(rule)
            case .alike, .moved, .reference, .common, .person: break
            }
        }
        self.followUps = followUpsByKind
        followUpsByName = followUpsByKind.mapValues { $0.filter { $0.earlier == nil } }
        earlierCards = followUpsByKind.mapValues { EarlierCards.all($0) }
    }

    private static func kinds(_ catalogue: Catalogue) -> [String: Bool] {
        var kinds: [String: Bool] = [:]
        for edition in catalogue.editions {
            for rule in edition.accountTypes.flatMap(\.rules) {
                let kind = edition.kind(rule.kind)
                // A correction of sealed values changes the fields computed from them, so their inputs count, too.
                let isSealed = rule.fields.contains { number in
                    let inputs = kind?.field(number)?.computed?.inputs ?? []
                    return ([number] + inputs).contains { kind?.isSealed($0) ?? true }
                }
                kinds[rule.kind] = kinds[rule.kind] ?? false || isSealed || rule.listOfPersons != nil
            }
        }
        return kinds
    }

    private static func awaiting(_ catalogue: Catalogue) -> [String: [String]] {
        var awaiting: [String: [String]] = [:]
        for edition in catalogue.editions {
            for rule in edition.accountTypes.flatMap(\.rules) {
                for number in rule.namingFields {
                    guard let field = edition.kind(rule.kind)?.field(number), case .reference(let kinds) = field.type
                    else { continue }
                    let domain = rule.kind + "." + field.path
                    for kind in kinds where !awaiting[kind, default: []].contains(domain) {
                        awaiting[kind, default: []].append(domain)
                    }
                }
            }
        }
        return awaiting
    }

    /// Returns the edition whose rules give the claims of a record.
    package func edition(of record: AccountRecord) -> Edition { catalogue.edition(on: record.accounted) }

    /// Returns the account type whose rules apply to entries of this day.
    package func type(_ code: String, on day: Day) -> AccountType? {
        let edition = catalogue.edition(on: day)
        return edition.accountType(code, on: day) ?? edition.accountTypes.first { $0.code == code }
    }

    /// Returns the reference fields by which rules of other kinds read records of this kind, as domains of search terms
    /// (`AD-2.decision_ref`). When such a record arrives or changes, the claims of those cards are evaluated again.
    package func awaiting(kind: String) -> [String] {
        awaitingByKind[kind] ?? []
    }

    /// Returns the scopes of all claims that a record could make under the rules of any edition. After a change of
    /// rules, earlier events are found there.
    package func scopes(of record: AccountRecord) -> Set<AccountScope> {
        let records = record.inEachCase(catalogue.edition(on: record.accounted).kind(record.kind))
        var scopes: Set<AccountScope> = []
        for one in byKind.values.lazy.flatMap({ $0[record.kind] ?? [] }) {
            for key in records.compactMap({ one.rule.scope.key(of: $0) }) {
                scopes.insert(AccountScope(type: one.type.code, key: key))
            }
        }
        return scopes
    }

    /// Returns the claims of a record, in the order of the catalogue's types and rules.
    ///
    /// A rule makes a claim if its condition holds over the merged record and its account type admits the day of
    /// effect. If that day is missing or unknown, the day on which reports count the record is used.
    package func claims(of record: AccountRecord) -> [AccountClaim] {
        let edition = catalogue.edition(on: record.accounted)
        guard let bound = byKind[edition.from]?[record.kind] else { return [] }
        let context = ConditionContext(edition: edition, received: record.accounted)
        var claims: [AccountClaim] = []
        let kind = edition.kind(record.kind)
        let records = Self.withSearchGround(record, kind, bound).inEachCase(kind)
        for one in bound {
            for record in records {
                // Most rules do not apply. Only a rule about a list of persons reads other values for each of them.
                if one.rule.listOfPersons == nil, !one.rule.condition.holds(over: record.values, in: context) {
                    continue
                }
                for who in one.rule.subject.concerned(by: record, kind: kind) {
                    let values = one.rule.values(of: record, about: who, kind: kind)
                    if let claim = one.claim(of: record, about: who, values, context) { claims.append(claim) }
                }
            }
        }
        return claims
    }

    /// Returns an old wanted notice without a ground as if it had one, because the person must still be found. The
    /// ground only selects the register: the last one for an enforcement, otherwise the first one.
    private static func withSearchGround(_ record: AccountRecord, _ kind: CardKind?, _ rules: [Bound]) -> AccountRecord
    {
        guard record.legacyDay != nil else { return record }
        let searches = rules.filter { $0.rule.effect == .open(.constant("WANTED")) }
        let isEnforcement = kind?.field(path: "enforcement_no").map { !record.values[$0.number].isEmpty } ?? false
        guard case .isOneOf(let path, let grounds)? = (isEnforcement ? searches.last : searches.first)?.rule.condition,
            record.values[path.field].isEmpty, let ground = grounds.first
        else { return record }
        var record = record
        record.values = record.values.adding([FieldValue(field: path.field, value: ground)])
        return record
    }

    /// Returns the claims of a record. An entry that an earlier version of the record opened, and the present one does
    /// not, is cancelled: it was given out under a number, so it does not disappear.
    ///
    /// - Parameters:
    ///   - former: earlier versions of the record, oldest first.
    ///   - opened: the result of `openingClaims` for each of them.
    package func claims(of record: AccountRecord, former: [ReplacedVersion], opened: [[AccountClaim]]) -> [AccountClaim]
    {
        var claims = claims(of: record)
        guard let last = former.last else { return claims }
        for place in claims.indices where claims[place].effect == .open { claims[place].opened = last.until }
        for (version, opening) in zip(former, opened).reversed() {
            var withdrawn: [AccountClaim] = []
            for var claim in opening {
                let later = claims.indices.filter {
                    claims[$0].effect == .open && claims[$0].scope.type == claim.scope.type
                }
                let ofSame = later.filter { claims[$0].who.isSamePlace(as: claim.who) }
                // An entry that rests on another card now counts only if that card allows it.
                let lasting = ofSame.filter {
                    claims[$0].named?.name == claim.named?.name && claims[$0].followUps == claim.followUps
                }
                for place in lasting { claims[place].opened = version.from }
                guard lasting.isEmpty else { continue }
                (claim.opened, claim.withdrawn) = (version.from, version.until)
                if let first = later.first {
                    // Numbers are counted in each scope.
                    (claim.scope, claim.isOfOthers) = (claims[first].scope, ofSame.isEmpty)
                }
                withdrawn.append(claim)
            }
            claims.insert(contentsOf: withdrawn, at: 0)
        }
        return claims
    }

    /// Returns the claims by which an earlier version opened entries. The record's own values and slots are not read.
    package func openingClaims(of record: AccountRecord, in version: Values) -> [AccountClaim] {
        var earlier = record
        (earlier.values, earlier.slots) = (version, slots(of: record))
        return claims(of: earlier).filter { $0.effect == .open }
    }

    /// Returns all slots whose persons the rules read. The present version can lack a person whom a former one named.
    private func slots(of record: AccountRecord) -> [UInt16] {
        let rules = byKind[catalogue.edition(on: record.accounted).from]?[record.kind] ?? []
        let slots = rules.compactMap { one -> UInt16? in
            if case .party(let slot) = one.rule.subject { slot } else { nil }
        }
        return Set(slots).sorted()
    }
}

extension AccountClaim.Who {
    /// True if both are about one slot of a card, or about the parties of one other card.
    fileprivate func isSamePlace(as other: AccountClaim.Who) -> Bool {
        switch (self, other) {
        case (.slot(let own), .slot(let theirs)): own == theirs
        case (.partiesOf(let own), .partiesOf(let theirs)): own == theirs
        default: true
        }
    }
}

extension AccountRecord {
    /// Returns the record once for each case that it concerns. A court can merge the sentences of several cases.
    fileprivate func inEachCase(_ kind: CardKind?) -> [AccountRecord] {
        guard let list = kind?.field(role: .mergedCases), let own = kind?.field(role: .caseNumber) else {
            return [self]
        }
        return [self]
            + values[list.number].compactMap { element in
                guard case .group(let members) = element.value, case .text(let number)? = members.first?.value else {
                    return nil
                }
                var other = self
                other.values = values.replacing(
                    by: [FieldValue(field: own.number, value: .text(WrittenNumbers.compared(number)))])
                return other
            }
    }
}

extension AccountRule {
    /// The list of persons that the rule concerns one by one; nil for other rules.
    fileprivate var listOfPersons: FieldNumber? {
        if case .eachOf(let field) = subject { field } else { nil }
    }

    /// Returns the values that hold for one person. In a list of persons, what the card states about the person itself
    /// replaces the card's own value.
    fileprivate func values(of record: AccountRecord, about who: AccountClaim.Who, kind: CardKind?) -> Values {
        guard case .slot(let slot) = who, let list = listOfPersons, let field = kind?.field(list),
            case .eachPerson(let first) = field.placement, slot >= first
        else { return record.values }
        let persons = record.values[list]
        let place = persons.startIndex + Int(slot - first)
        guard persons.indices.contains(place), case .group(let members) = persons[place].value else {
            return record.values
        }
        let own = kind?.statements(about: field) ?? []
        return record.values.replacing(
            by: members.compactMap { member in
                own.first { $0.member == member.field }.map { FieldValue(field: $0.field, value: member.value) }
            })
    }

    /// The reference fields to cards from which the rule reads persons or values.
    fileprivate var namingFields: [FieldNumber] {
        var fields: [FieldNumber] = []
        if case .partiesOf(let field) = subject { fields.append(field) }
        if let named { fields.append(named.reference) }
        return fields
    }

    /// Returns the last day of the entry; nil if the rule sets no term, or if the term begins after a sentence without
    /// an end. If the card lacks the length of the sentence, the term counts from the day of the event.
    fileprivate func lastDay(from day: Day, _ values: Values, _ context: ConditionContext) -> Day? {
        let last = until.flatMap(values.day) ?? months.map { day.adding(months: $0) }
        guard let last, let served, served.condition.holds(over: values, in: context) else { return last }
        if served.endless.holds(over: values, in: context) { return nil }
        func days(_ path: String) -> Int? {
            context.edition.kind(kind)?.field(path: path).flatMap { values.integer($0.number) }.map { Int($0) }
        }
        let (whole, own) = (values.integer(served.months), days(served.days))
        guard whole != nil || own != nil else { return last }
        let end = day.adding(months: Int(whole ?? 0)).adding(
            days: (own ?? 0) - (served.custody.flatMap(days) ?? 0))
        return Day.end(ofTermFrom: day, to: last, movedTo: max(day, end))
    }
}

extension Edition {
    /// Returns the fields of a card in which the end of a term stands, with the last day that the accounts give it. The
    /// card counts the term of a ban from the court act, also if the person goes to prison first. Nil means a term that
    /// has no last day yet.
    package func lastDays(of kind: String, _ values: Values, received: Day) -> [FieldNumber: Day?] {
        let context = ConditionContext(edition: self, received: received)
        var days: [FieldNumber: Day?] = [:]
        for rule in accountTypes.flatMap(\.rules) where rule.kind == kind && rule.served != nil {
            guard case .open = rule.effect, let until = rule.until, let first = values.day(rule.day),
                rule.condition.holds(over: values, in: context)
            else { continue }
            days.updateValue(rule.lastDay(from: first, values, context), forKey: until)
        }
        return days
    }
}

extension AccountRule.Effect {
    fileprivate var ofEvent: AccountEvent.Effect {
        switch self {
        case .open: .open
        case .change: .change
        case .end: .end
        case .resume: .resume
        case .terminate: .terminate
        case .exclude: .exclude
        case .annul: .annul
        case .leave: .leave
        case .release: .release
        case .imprison: .imprison
        case .term: .term
        case .probation: .probation
        case .amend: .amend
        case .reschedule: .reschedule
        case .strike: .strike
        }
    }
}

extension AccountRule.StateSource {
    fileprivate func state(of values: Values) -> String? {
        switch self {
        case .constant(let state): state
        case .field(let field): values.text(field)
        }
    }
}

extension AccountRule.Scope {
    /// Returns the key of the scope; nil if its field is empty, because then the record concerns no entry.
    fileprivate func key(of record: AccountRecord) -> String? {
        switch self {
        case .record: "=" + record.reference
        case .reference(let field): record.values.text(field).map { "=" + $0 }
        case .key(let field): record.values.text(field).map { "#" + $0 }
        case .formerKey(let field, let present):
            record.values.text(field).flatMap { $0 == record.values.text(present) ? nil : "#" + $0 }
        }
    }
}

extension AccountRule.Subject {
    fileprivate func concerned(by record: AccountRecord, kind: CardKind?) -> [AccountClaim.Who] {
        switch self {
        case .none: return [.nobody]
        case .everyoneInScope: return [.everyone]
        case .party(let slot): return record.slots.contains(slot) ? [.slot(slot)] : []
        case .partiesOf(let field): return record.values.text(field).map { [.partiesOf($0)] } ?? []
        case .eachOf(let field):
            guard case .eachPerson(let first)? = kind?.field(field)?.placement else { return [.everyone] }
            let named = record.slots.filter { $0 >= first }
            return named.isEmpty ? [.everyone] : named.map { .slot($0) }
        }
    }
}
