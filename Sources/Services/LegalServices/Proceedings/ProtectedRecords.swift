import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Records that no ordinary amendment may change. The acts of a matter write their own corrections (`RewrittenParts`).
extension ReadRecord {
    /// Refusal of any amendment while a person or the text of the record is blocked (Law 94-V, Art. 1(3)).
    var problemOfBlock: Problem? { blockOfValues.map(Problem.blocked) }

    /// Refusal of an officer's correction of a card that its sender has signed; nil for other records. A wrong search
    /// must end while its sender is out of reach, so two officers can cancel the card (`HeldCancellation`).
    var problemOfUnsignedCorrection: Problem? { isSigned ? .signed : nil }

    /// True if a node has verified the sender's signature on the card that opened the record.
    var isSigned: Bool { unrestricted.documents.contains { $0.entry.act.opens && $0.isSigned } }
}

extension ReadDocument {
    var isSigned: Bool { opened.contains(where: \.isSigned) }
}

extension ProceedingStore {
    /// Returns the fields by which checks find an opening card, if its last step is never reopened. With another value,
    /// or without the card, a suspended user would pass the check again.
    func fixedKeys(of record: ReadRecord) throws(NodeError) -> [Field] {
        guard record.edition.opensProceeding(record.kind.code), let state = try proceeding(openedBy: record)?.state,
            !state.steps.isEmpty, state.proceeding.neverReopened.contains(state.state.code)
        else { return [] }
        return record.kind.fields.filter { field in
            if case .reference = field.type { return false }
            return field.isKey && !record.kind.writtenNumbers.contains(field.number)
        }
    }

    /// Returns the fields in which an opening card shows the values of its last step, and not its own.
    func decidedFields(of record: ReadRecord) throws(NodeError) -> [Field] {
        guard let step = try lastStep(of: record) else { return [] }
        let given = Set(record.kind.values(from: step.computedValues, of: step.kind).map(\.field))
        return record.kind.stepFields.filter { given.contains($0.number) }
    }
}

extension CheckedDocument {
    /// Returns a warning for each of these fields that the correction states.
    func warnings(changing decided: [Field]) -> [Problem] {
        decided.filter { field in changes.contains { $0.field == field.number } }.map(Problem.decided)
    }

    /// Returns the refusal of an amendment that takes the value of one of these fields away.
    func problem(changing keys: [Field]) -> Problem? {
        keys.first { key in act == .cancellation || changes.contains { $0.field == key.number } }.map(Problem.fixed)
    }
}

extension Problem {
    fileprivate static func fixed(_ key: Field) -> Problem {
        Problem(
            code: "P001", path: key.path,
            message: Labels(
                en: "a decision of the proceeding depends on this card and this field, so they must stay",
                kk: "шешім осы карточка мен осы өріске байланысты, сондықтан олар өзгеріссіз қалуы тиіс",
                ru: "решение зависит от этой карточки и этого поля, поэтому они должны остаться"),
            remedy: Labels(
                en: "take a new step in the proceeding, or hand in a new card",
                kk: "іс жүргізуде жаңа қадам жасаңыз не жаңа карточка тапсырыңыз",
                ru: "сделайте новый шаг в производстве или передайте новую карточку"))
    }

    fileprivate static func decided(_ field: Field) -> Problem {
        Problem(
            code: "V011", severity: .warning, path: field.path,
            message: Labels(
                en: "while the last step of the proceeding is valid, the record shows its value in this field",
                kk: "іс жүргізудің соңғы қадамы күшінде болғанша, жазба бұл өрісте сол қадамның мәнін көрсетеді",
                ru: "пока последний шаг производства действует, запись показывает в этом поле его значение"),
            remedy: Labels(
                en: "if the decision is wrong, cancel the step and take a new one",
                kk: "шешім қате болса, қадамды жойып, жаңасын жасаңыз",
                ru: "если решение неверно, аннулируйте шаг и сделайте новый"))
    }

    fileprivate static func blocked(by block: RestrictionAnswer) -> Problem {
        Problem(
            code: "V011", path: "supersedes",
            message: Labels(
                en: "act \(block.act) blocks personal data of this record, so it cannot be changed",
                kk: "\(block.act) актісі осы жазбаның дербес деректерін бұғаттаған, сондықтан оны өзгертуге болмайды",
                ru: "акт \(block.act) блокирует персональные данные этой записи, поэтому её нельзя изменить"),
            remedy: Labels(
                en: "ask the centre's data protection officer to correct or unblock the data",
                kk: "орталықтың деректерді қорғау қызметкерінен оларды түзетуді не бұғаттан шығаруды сұраңыз",
                ru: "попросите ответственного за защиту данных в центре исправить или разблокировать данные"))
    }

    fileprivate static let signed = Problem(
        code: "V003", path: "signature",
        message: Labels(
            en: "the sender has signed this card, so only a signed card can correct it",
            kk: "бұл карточкаға жіберуші қол қойған, сондықтан оны тек қол қойылған карточка түзетеді",
            ru: "эту карточку подписал отправитель, поэтому исправить её может только подписанная карточка"),
        remedy: Labels(
            en: "ask the sender for a signed correction, or for a new card",
            kk: "жіберушіден қол қойылған түзетуді не жаңа карточканы сұраңыз",
            ru: "попросите у отправителя подписанное исправление или новую карточку"))
}
