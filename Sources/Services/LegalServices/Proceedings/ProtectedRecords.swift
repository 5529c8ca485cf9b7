import Contract
import Law
import NodeBase
import Records
import TerritoryShard

/// Records that no ordinary amendment may change. The acts of a matter write their own corrections (`RewrittenParts`).
extension ReadRecord {
    /// Refusal of any amendment while a person of the record is blocked (Law 94-V, Art. 1(3)); nil for other records.
    var problemOfBlock: Problem? {
        restrictionsOfPersons.first { $0.state == PersonalRegister.State.blocked.rawValue }.map(Problem.blocked)
    }

    /// Refusal of an officer's correction of a card by which a sender has asked or declared something in a proceeding,
    /// under a signature; nil for other records.
    var problemOfUnsignedCorrection: Problem? {
        isSigned && (edition.opensProceeding(kind.code) || edition.isStep(kind.code)) ? .signed : nil
    }

    /// True if a node has verified the sender's signature on the card that opened the record.
    var isSigned: Bool { unrestricted.documents.contains { $0.entry.act.opens && $0.isSigned } }
}

extension ReadDocument {
    var isSigned: Bool { opened.contains(where: \.isSigned) }
}

extension Problem {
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
