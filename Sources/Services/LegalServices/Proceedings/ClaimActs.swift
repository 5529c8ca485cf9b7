import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Acts of the centre about the person of a claim. A step can only state one that was carried out, so its letter is
/// true.
struct ClaimActs {
    let queries: RecordQueries
    let claim: FoundProceeding

    private var store: CentreStore { queries.store }

    /// Act as a step states it. The fields of the step's card have these paths.
    struct Stated: Hashable {
        static let paths = (number: "act_no", matter: "matter")

        /// Number of the decision or correction.
        var number: String?
        /// Matter of personal data.
        var matter: Int64?

        init(number: String? = nil, matter: Int64? = nil) {
            (self.number, self.matter) = (number, matter)
        }

        init(_ values: Values, of kind: CardKind) {
            number = kind.field(path: Self.paths.number).flatMap { values.text($0.number) }
            matter = kind.field(path: Self.paths.matter).flatMap { values.integer($0.number) }
        }

        /// Returns true if the step can mean this matter.
        func fits(_ found: PersonalRegister.Matter) -> Bool {
            let isNumber = number.map { $0 == found.begun.number || $0 == found.act.number } ?? true
            return isNumber && matter.map { $0 == Int64(found.number) } ?? true
        }
    }

    /// Returns the latest act that the step can mean, with its numbers; nil if there is none.
    func find(_ act: Proceeding.Need.Act, _ stated: Stated) throws(NodeError) -> Stated? {
        switch act {
        case .open, .listed, .expired: return nil
        case .shown: return try hasSheet() ? stated : nil
        case .corrected: return try correction(stated.number).map { Stated(number: $0) }
        case .blocked:
            let person = try person()?.members ?? []
            let blocks = try NodeError.translating { () throws(StorageError) in
                try store.personalData.blocks(of: person)
            }
            if let block = blocks.last(where: stated.fits) { return Self.stated(block) }
            return try blockOfCancelledCard(stated).map(Self.stated)
        case .destroyed: return destruction(stated).map(Self.stated)
        }
    }

    /// Returns what an officer does before a step can state the act; nil if the act is not of a claim.
    static func remedy(for act: Proceeding.Need.Act) -> Labels? {
        switch act {
        case .open, .listed, .expired: nil
        case .shown:
            Labels(
                en: "write the sheet on the page «Answer sheet» first, then take this step",
                kk: "алдымен «Адамға анықтама» бетінде анықтама жасаңыз, содан кейін осы қадамды жасаңыз",
                ru: "сначала составьте справку на странице «Справка лицу», затем сделайте этот шаг")
        case .corrected:
            Labels(
                en: "have the person's card corrected first, then give the number of that correction or none",
                kk: "алдымен адамның карточкасын түзеттіріңіз, содан кейін түзетудің нөмірін жазыңыз не бос қалдырыңыз",
                ru: "сначала нужно исправить карточку лица, затем укажите номер исправления или оставьте поле пустым")
        case .blocked:
            Labels(
                en: "block the data on the page «Data restrictions» first, then give that act's number or none",
                kk: "алдымен «Бұғаттау және жою» бетінде деректерді бұғаттаңыз, содан кейін сол актінің нөмірін "
                    + "жазыңыз не бос қалдырыңыз",
                ru: "сначала заблокируйте данные на странице «Блокирование и уничтожение», затем укажите номер "
                    + "этого акта или оставьте поле пустым")
        case .destroyed:
            Labels(
                en: "destroy the data on the page «Data restrictions» first, then give that act's number or none",
                kk: "алдымен «Бұғаттау және жою» бетінде деректерді жойыңыз, содан кейін сол актінің нөмірін "
                    + "жазыңыз не бос қалдырыңыз",
                ru: "сначала уничтожьте данные на странице «Блокирование и уничтожение», затем укажите номер "
                    + "этого акта или оставьте поле пустым")
        }
    }

    private static func stated(_ matter: PersonalRegister.Matter) -> Stated {
        Stated(number: matter.act.number, matter: Int64(matter.number))
    }

    /// Returns the request with the numbers of the act that the officer left out.
    func completed(_ request: StepRequest) throws(NodeError) -> StepRequest {
        guard claim.state.proceeding.isAboutOwnData, case .object(var fields) = request.fields else { return request }
        let next = claim.state.nextSteps(in: claim.edition).first { next in
            let path = next.field.flatMap { claim.edition.kind(next.step.kind)?.field($0)?.path }
            return path.map { request.fields[$0] == .string(next.state.code) } ?? false
        }
        var given = Stated()
        if case .string(let number)? = request.fields[Stated.paths.number] { given.number = number }
        if case .integer(let matter)? = request.fields[Stated.paths.matter] { given.matter = matter }
        for need in next?.step.needs ?? [] {
            guard case .act(let act) = need.test, let found = try find(act, given) else { continue }
            if let number = found.number, given.number == nil {
                fields.append(.init(Stated.paths.number, .string(number)))
            }
            if let matter = found.matter, given.matter == nil {
                fields.append(.init(Stated.paths.matter, .integer(matter)))
            }
        }
        var request = request
        request.fields = .object(fields)
        return request
    }

    // MARK: The person

    private var since: UInt64 { claim.state.opening.accepted.firstMillisecond }

    /// Returns the person of the claim, also while the data are blocked. No answer shows the identities.
    private func person() throws(NodeError) -> StoredSubject? {
        try NodeError.translating { () throws(StorageError) in
            let subjects = try store.records.subjects(of: claim.opening.documents[0].at.packed)
            guard let subject = subjects.first else { return nil }
            return try store.subjects.subject(subject, showsBlocked: true)
        }
    }

    /// Returns true if an answer sheet was made for the person since the claim.
    private func hasSheet() throws(NodeError) -> Bool {
        guard let person = try person() else { return false }
        return try NodeError.translating { () throws(StorageError) in
            try !store.journal.rows(
                action: AccessEntry.disclosure, subjects: person.members, in: .init(from: since), limit: 1
            ) { AccessNote.text(AccessNote.terms, in: $0.opened).hasPrefix(Disclosure.terms) }.isEmpty
        }
    }

    /// Returns the latest block of a cancelled card that describes the claimant. Officers cancel an unlawful card
    /// before they block it. A cancelled card joins no claim, so the claim's person does not lead to this block.
    private func blockOfCancelledCard(_ stated: Stated) throws(NodeError) -> PersonalRegister.Matter? {
        let claimed = claim.opening.unrestricted
        guard let claimant = claimed.kind.parties(in: claimed.values).first else { return nil }
        let blocks = queries.law.current.personal.blocked.filter { stated.fits($0) }
        for block in blocks.reversed() {
            for line in try NodeError.translated(store.personalData.lines(of: block.parts)) {
                guard let stored = try NodeError.translated(store.records.record(at: line.anchor)),
                    let card = queries.read(stored)?.unrestricted, card.merged.isCancelled
                else { continue }
                let hidden = card.kind.parties(in: card.values).filter { line.parts.map(\.slot).contains($0.slot) }
                if hidden.contains(where: { Self.isSame(claimant, $0) }) { return block }
            }
        }
        return nil
    }

    /// Returns the destroyed matter that goes on from the block of an earlier step. The person has no number any more
    /// that leads to it, so the two are compared by their data.
    private func destruction(_ stated: Stated) -> PersonalRegister.Matter? {
        let step = claim.record(of: claim.state.last)
        let before = Stated(step.values, of: step.kind)
        guard before != Stated() else { return nil }
        let matters = queries.law.current.personal.list
        let blocked = Set(matters.filter(before.fits).flatMap(\.parts).filter { $0.slot > 0 })
        return matters.last { matter in
            matter.state == .destroyed && stated.fits(matter) && !blocked.isDisjoint(with: matter.parts)
        }
    }

    // MARK: Corrections

    /// Returns the number of a correction since the claim that has changed what a card says about the person.
    ///
    /// - Parameter number: number that the step states; nil for the latest correction of the person's cards.
    private func correction(_ number: String?) throws(NodeError) -> String? {
        let person = try person()
        let (at, records) = try NodeError.translating { () throws(StorageError) -> (LogAddress?, [StoredRecord]) in
            let records = store.records
            if let number { return (try records.address(of: number), [try records.find(number)].compactMap(\.self)) }
            var own: [StoredRecord] = []
            for line in person?.records ?? [] {
                if let record = try records.record(at: line.anchor) { own.append(record) }
            }
            return (nil, own)
        }
        let claimed = claim.opening.unrestricted
        let known: [PartyIdentity] = claimed.kind.parties(in: claimed.values).prefix(1) + (person?.identities ?? [])
        var latest: (stamp: Stamp, number: String)?
        for record in records.compactMap(queries.read) where !isClaim(record) {
            let said = record.unrestricted.versions.map { Self.values(in: $0, about: known) }
            for (place, document) in record.documents.enumerated() where document.entry.act == .correct {
                guard place > 0, said[place] != said[place - 1] else { continue }
                guard document.stamp.milliseconds >= since, number == nil || document.at == at else { continue }
                if latest.map({ $0.stamp < document.stamp }) ?? true {
                    latest = (document.stamp, number ?? record.provisional(of: document))
                }
            }
        }
        return latest?.number
    }

    private func isClaim(_ record: ReadRecord) -> Bool {
        record.edition.proceeding(openedBy: record.kind.code)?.isAboutOwnData ?? false
    }

    /// Returns the values of a card by field, without those that describe only others. Returns nil if the card does not
    /// describe the person.
    private static func values(in card: ReadRecord, about person: [PartyIdentity]) -> [[Value]]? {
        let (kind, values) = (card.kind, card.values)
        let parties = kind.parties(in: values)
        let own = parties.filter { party in person.contains { isSame(party, $0) } }
        guard !own.isEmpty else { return nil }
        let others = Set(parties.map(\.slot)).subtracting(own.map(\.slot))
        // Reports count some values of a person, such as sex. They lie in clear, under the same first name.
        let blocks = Set(
            kind.fields.filter { field in
                if case .person(let slot) = field.placement { others.contains(slot) } else { false }
            }.compactMap { OwnRecord.block(of: $0) })
        return kind.fields.filter { !$0.isOfAct && $0.computed == nil }.map { field -> [Value] in
            let found = values[field.number].map(\.value)
            switch field.placement {
            case .text: return found
            case .clear: return OwnRecord.block(of: field).map(blocks.contains) == true ? [] : found
            case .person(let slot): return others.contains(slot) ? [] : found
            case .eachPerson(let first):
                return found.enumerated().filter { !others.contains(UInt16(clamping: Int(first) + $0.offset)) }
                    .map(\.element)
            }
        }
    }

    private static func isSame(_ one: PartyIdentity, _ other: PartyIdentity) -> Bool {
        if let own = one.ownNumber, let number = other.ownNumber { return own == number }
        guard let own = one.name, let name = other.name, one.birthDay == other.birthDay else { return false }
        return own.isEqual(to: name)
    }
}

extension FoundProceeding {
    /// Returns true if a step of this claim states the matter.
    func states(_ matter: PersonalRegister.Matter) -> Bool {
        state.steps.contains { card in
            let step = record(of: card)
            let stated = ClaimActs.Stated(step.values, of: step.kind)
            return stated != ClaimActs.Stated() && stated.fits(matter)
        }
    }
}
