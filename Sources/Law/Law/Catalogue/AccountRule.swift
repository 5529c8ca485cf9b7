/// The effect of records of one card kind on the entries of an account. The rule applies if its condition holds over
/// the merged record.
package struct AccountRule: Hashable, Sendable {
    package enum Effect: Hashable, Sendable {
        /// Opens an entry. If the entry exists, the effect is that of `change`.
        case open(StateSource)
        case change(StateSource)
        case end(StateSource)
        /// Undoes an end. The entry returns to the state before that end, or to this state if there was none.
        case resume(StateSource)
        /// Ends an entry even if `end` would not: the entry of a convicted person.
        case terminate(StateSource)
        /// Ends the entry for good, because a court act is about another offence than the account.
        case exclude(StateSource)
        /// Returns a convicted person to an earlier state, because a court set the sentence aside. In any other state
        /// it has no effect.
        case annul(StateSource)
        /// Ends an entry, because the matter goes on elsewhere. A later card that names the person here opens it again.
        case leave(StateSource)
        /// Shows what happened to the sentence of a convicted person, who is not in prison any more. In any other state
        /// it has no effect. The term of a ban begins, if the ban waited for that.
        case release(StateSource)
        /// Returns a convicted person to prison, and to the state that the court gave. The term of a ban pauses.
        case imprison(StateSource)
        /// States the term of a ban that begins with the release, in place of the one that the planned release gives.
        case term(StateSource)
        /// States the last day of a ban if the person must serve the sentence in prison after all.
        case probation(StateSource)
        /// Adds a change of the sentence to the entry of a convicted person. The state stays.
        case amend(StateSource)
        /// States the new last day of a sentence, or that it has none yet. A ban that waits for the release follows it.
        case reschedule(StateSource)
        /// Has the effect of `leave`, but never ends a conviction.
        case strike(StateSource)

        package var state: StateSource {
            switch self {
            case .open(let state), .change(let state), .end(let state), .resume(let state), .terminate(let state),
                .exclude(let state), .annul(let state), .leave(let state), .release(let state), .imprison(let state),
                .term(let state), .probation(let state), .amend(let state), .reschedule(let state), .strike(let state):
                state
            }
        }
    }

    /// A condition on the card that a reference field names.
    package struct Named: Hashable, Sendable {
        package var reference: FieldNumber
        /// The card kind whose fields the condition reads. A card of another kind satisfies it.
        package var kind: String
        package var condition: Condition
        /// True if the rule also applies while the centre does not have the named card.
        package var isOptional: Bool
        /// The terms that give the last day, if the named card imposes a penalty and the rule reports its execution.
        package var penalty: PenaltyTerms?

        package init(reference: FieldNumber, kind: String, condition: Condition, isOptional: Bool) {
            self.reference = reference
            self.kind = kind
            self.condition = condition
            self.isOptional = isOptional
        }
    }

    /// A later card that must cause the effect. If there are several, the first one counts. The effect has its day.
    package struct FollowUp: Hashable, Sendable {
        package enum Link: Hashable, Sendable {
            /// The later card names this one in the field with this path.
            case reference(FieldNumber, path: String)
            /// Both cards name the same record.
            case common(Common)
            /// The later card is the next one of the same kind about the person in this slot, in the order of the days
            /// in this field. If that card names this one, it causes nothing here, because other rules apply to it.
            case person(slot: UInt16, order: FieldNumber)
            /// The later card is about the same person, and about the same matter by its content.
            case alike(Alike)
            /// The other card is about the same person, and has a number that the case had before it moved. It can be
            /// the earlier one.
            case moved(Moved)
        }

        /// Fields of this card and of a later one.
        package struct Pair: Hashable, Sendable {
            package var own: FieldNumber
            package var later: FieldNumber
        }

        package struct Alike: Hashable, Sendable {
            package var slot: UInt16
            /// Kind of this card.
            package var kind: String
            /// Fields that must both have a value, and the same one.
            package var equal: [Pair]
            /// Fields that must both have a value, and different ones.
            package var different: [Pair]
            /// Day fields. The later card must have a later day.
            package var order: Pair
            /// Field in which the later card names another card of this kind about the person, if it describes nobody
            /// itself. So the end of one search for a missing person also ends a second one.
            package var reference: Reference?
        }

        package struct Moved: Hashable, Sendable {
            package var slot: UInt16
            /// Kind of this card. Its cards state the present and the former number of a case.
            package var kind: String
            package var present: FieldNumber
            package var former: FieldNumber
            /// Field of the other card with the number of the case.
            package var other: FieldNumber
        }

        package struct Reference: Hashable, Sendable {
            package var field: FieldNumber
            package var path: String
        }

        /// Amounts that cards about one thing add up to. Only the card with which all is paid causes the effect.
        package struct Cover: Hashable, Sendable {
            package var amount: FieldNumber
            package var currency: FieldNumber
            /// Cards with a payment. All other cards that `condition` selects state what is owed.
            package var paying: Condition
        }

        package struct Common: Hashable, Sendable {
            /// Field of the later card that names the record, and its path.
            package var field: FieldNumber
            package var path: String
            /// Field of this card that names the record, and the domain of its search terms.
            package var own: FieldNumber
            package var domain: String
            /// Day field of both cards, which are of one kind. The later card must have a later day.
            package var order: FieldNumber?
        }

        package var kind: String
        package var link: Link
        package var condition: Condition
        /// Condition on the card that the link and `condition` have selected. If it does not hold, no other card counts
        /// in its place.
        package var last: Condition
        package var cover: Cover?
        package var day: FieldNumber

        package init(kind: String, link: Link, condition: Condition, last: Condition = .always, day: FieldNumber) {
            self.kind = kind
            self.link = link
            self.condition = condition
            self.last = last
            self.day = day
        }
    }

    /// A sentence that the person serves first if the condition holds. The term of the entry begins at its end.
    package struct Served: Hashable, Sendable {
        package var condition: Condition
        /// A sentence without an end.
        package var endless: Condition
        /// The length of the sentence in months.
        package var months: FieldNumber
        /// The path of the field with its length in days, which only later editions have.
        package var days: String
        /// The path of the field with the days in custody before the verdict that count as served.
        package var custody: String?

        package init(
            condition: Condition, endless: Condition, months: FieldNumber, days: String, custody: String? = nil
        ) {
            self.condition = condition
            self.endless = endless
            self.months = months
            self.days = days
            self.custody = custody
        }
    }

    package enum StateSource: Hashable, Sendable {
        case constant(String)
        /// The state is the code in this field of the record.
        case field(FieldNumber)
    }

    /// The group of entries that the record concerns. An entry is identified by account type, scope value and subject.
    package enum Scope: Hashable, Sendable {
        /// Only the entry that this record opened.
        case record
        /// Entries with the same value of this field, such as a case number, whichever card kind it came from.
        case key(FieldNumber)
        /// Entries with a former value of a key, such as the number that a case had before it was moved. None if the
        /// field of the present value has the same one.
        case formerKey(FieldNumber, present: FieldNumber)
        /// The entry of the record that this reference field names.
        case reference(FieldNumber)
    }

    /// The persons or entities that the record concerns.
    package enum Subject: Hashable, Sendable {
        /// The person or entity in the block of this slot.
        case party(slot: UInt16)
        /// Each element of this set, which is a person. If the set is empty, everyone in the scope.
        case eachOf(FieldNumber)
        /// No person: the record is about an event or a thing.
        case none
        /// The subjects of all entries in the scope.
        case everyoneInScope
        /// The subjects of the record that this reference field names.
        case partiesOf(reference: FieldNumber)
    }

    package var kind: String
    package var effect: Effect
    package var condition: Condition
    package var scope: Scope
    package var subject: Subject
    /// The field with the day on which the effect begins.
    package var day: FieldNumber
    /// The field with the day after which the entry ends by itself (type 8: the end of the term).
    package var until: FieldNumber?
    /// A term of retention in months. The entry ends by itself after the last day of the term, which begins on the day
    /// of effect.
    package var months: Int?
    /// The field with the day of a court act. The newest act of a case decides, whatever the earlier state.
    package var act: FieldNumber?
    /// Condition on another card that must hold as well.
    package var named: Named?
    /// Later cards that cause the effect together, each on the day of the one before or later. Empty if this card alone
    /// causes it. The effect has the day of the last one.
    package var followUps: [FollowUp] = []
    /// The sentence before the term.
    package var served: Served?
    /// The terms that give the last day, if the entry is an administrative penalty.
    package var penalty: PenaltyTerms?

    package init(
        kind: String, effect: Effect, condition: Condition, scope: Scope, subject: Subject, day: FieldNumber,
        until: FieldNumber? = nil, months: Int? = nil, act: FieldNumber? = nil, named: Named? = nil
    ) {
        self.kind = kind
        self.effect = effect
        self.condition = condition
        self.scope = scope
        self.subject = subject
        self.day = day
        self.until = until
        self.months = months
        self.act = act
        self.named = named
    }
}

extension AccountRule {
    /// The fields whose values decide the effect of the rule. The fields of persons are not included.
    package var fields: [FieldNumber] {
        var fields = condition.fields + [day]
        if let served { fields += served.condition.fields + served.endless.fields }
        for followUp in followUps {
            if let cover = followUp.cover { fields += [cover.amount, cover.currency] }
            switch followUp.link {
            case .person(_, let order): fields.append(order)
            case .common(let common): fields += [common.own] + (common.order.map { [$0] } ?? [])
            case .alike(let alike): fields += (alike.equal + alike.different + [alike.order]).map(\.own)
            case .moved(let moved): fields += [moved.present, moved.former]
            case .reference: break
            }
        }
        for field in [until, act, named?.reference, served?.months] { if let field { fields.append(field) } }
        if case .field(let field) = effect.state { fields.append(field) }
        switch scope {
        case .record: break
        case .key(let field), .reference(let field): fields.append(field)
        case .formerKey(let field, let present): fields += [field, present]
        }
        if case .partiesOf(let field) = subject { fields.append(field) }
        return fields
    }
}
