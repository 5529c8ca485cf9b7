import Law

/// Reason why the public list does not name a person. Only officers see it.
struct PublicationBar: Hashable {
    enum Reason: String, CaseIterable {
        // The publication has ended, or was never lawful.
        case withdrawn, blocked, dead, aged, minor
        case noCard = "no_card"
        case otherPerson = "other_person"
        case notRegistered = "not_registered"
        case convictionEnded = "conviction_ended"
        case victimTooOld = "victim_too_old"
        case duplicateWithdrawn = "duplicate_withdrawn"
        // The name can appear later.
        case deriving, unreadable, held, conflict, undecided, duplicate
        case samePerson = "same_person"
        case inCustody = "in_custody"
        case notInForce = "not_in_force"
        case victimAgeUnknown = "victim_age_unknown"
        case victimAgesDiffer = "victim_ages_differ"
        case offenderAgeUnknown = "offender_age_unknown"
        case houseNumber = "house_number"

        var isFinal: Bool {
            switch self {
            case .withdrawn, .blocked, .dead, .aged, .minor, .noCard, .otherPerson, .notRegistered, .convictionEnded,
                .victimTooOld, .duplicateWithdrawn:
                true
            default: false
            }
        }
    }

    var reason: Reason
    /// Day on which a final reason removed the name; nil if it is unknown. The public sees it, so it must not be the
    /// day of a private event.
    var day: Day?
    /// Number, age or register that the words name.
    var detail = ""

    var words: Labels { filled(reason.words) }
    var remedy: Labels { filled(reason.remedy) }

    private func filled(_ text: Labels) -> Labels {
        Labels(
            en: text.en.replacing("{}", with: detail), kk: text.kk.replacing("{}", with: detail),
            ru: text.ru.replacing("{}", with: detail))
    }
}

extension PublicationBar.Reason {
    fileprivate var words: Labels {
        switch self {
        case .withdrawn:
            Labels(
                en: "the decision to publish was withdrawn, cancelled or outdated by a correction",
                kk: "жариялау туралы шешім кері алынған, жойылған не түзетуден кейін ескірген",
                ru: "решение об опубликовании отозвано, аннулировано или устарело после исправления")
        case .blocked:
            Labels(
                en: "the data of the person are blocked or destroyed",
                kk: "адамның деректері бұғатталған немесе жойылған", ru: "данные лица заблокированы или уничтожены")
        case .dead:
            Labels(
                en: "record {} reports the death of the person", kk: "№ {} жазбада адамның қайтыс болғаны көрсетілген",
                ru: "в записи № {} указана смерть лица")
        case .aged: Labels(en: "the person is {} or older", kk: "адам {} жасқа толған", ru: "лицу исполнилось {} лет")
        case .minor:
            Labels(
                en: "the person was under {} at the offence", kk: "адам әрекет кезінде {} жасқа толмаған",
                ru: "на день деяния лицу не было {} лет")
        case .noCard:
            Labels(
                en: "the proposal names no valid court act that allows a publication",
                kk: "ұсыныста жариялауға негіз болатын жарамды сот актісі аталмаған",
                ru: "в предложении не назван действующий судебный акт, допускающий опубликование")
        case .otherPerson:
            Labels(
                en: "the card is about another person than it names", kk: "карточка онда аталған адамға қатысты емес",
                ru: "карточка относится не к названному в ней лицу")
        case .notRegistered:
            Labels(
                en: "register {} has no conviction or finding of insanity of this person by this card",
                kk: "{} есебінде бұл адамның осы карточка бойынша соттылығы не есі дұрыс емес деп танылуы жоқ",
                ru: "на учёте {} нет судимости или признания невменяемым этого лица по этой карточке")
        case .convictionEnded:
            Labels(en: "the conviction has ended", kk: "соттылығы аяқталған", ru: "судимость окончена")
        case .victimTooOld:
            Labels(
                en: "the victim was {} or older", kk: "жәбірленуші {} жасқа толған болған",
                ru: "потерпевшему уже исполнилось {} лет")
        case .duplicateWithdrawn:
            Labels(
                en: "proposal {} about the same case was withdrawn",
                kk: "осы іс бойынша № {} ұсыныс жариялаудан алынған",
                ru: "предложение № {} по тому же делу снято с публикации")
        case .duplicate:
            Labels(
                en: "proposal {} about the same case is already approved",
                kk: "осы іс бойынша № {} ұсыныс бұрыннан мақұлданған",
                ru: "предложение № {} по тому же делу уже одобрено")
        case .deriving:
            Labels(
                en: "the registers are being derived again", kk: "есептер қайта құрылып жатыр",
                ru: "учёты формируются заново")
        case .unreadable:
            Labels(
                en: "the records of the person cannot be read", kk: "адамның жазбалары оқылмайды",
                ru: "записи о лице не читаются")
        case .held:
            Labels(en: "card {} is held", kk: "№ {} карточка тоқтатыла тұр", ru: "карточка № {} приостановлена")
        case .conflict:
            Labels(
                en: "record {} has contradictory values", kk: "№ {} жазбада қайшы мәндер бар",
                ru: "в записи № {} противоречивые значения")
        case .undecided:
            Labels(
                en: "the standing of entry {} is unclear", kk: "№ {} жазбаның мәртебесі белгісіз",
                ru: "статус записи № {} не определён")
        case .samePerson:
            Labels(
                en: "the person can be the same as another one", kk: "бұл адам басқа адаммен бір болуы мүмкін",
                ru: "лицо может совпадать с другим лицом")
        case .inCustody:
            Labels(
                en: "the person is in custody under entry {}",
                kk: "адам № {} жазба бойынша күзетпен ұсталуда не мекемеде",
                ru: "лицо под стражей или в учреждении по записи № {}")
        case .notInForce:
            Labels(
                en: "the court act is not in force", kk: "сот актісі күшіне енбеген",
                ru: "судебный акт не вступил в силу")
        case .victimAgeUnknown:
            Labels(
                en: "no card of the case states the victim's age",
                kk: "істің ешбір карточкасында жәбірленушінің жасы көрсетілмеген",
                ru: "ни в одной карточке дела не указан возраст потерпевшего")
        case .victimAgesDiffer:
            Labels(
                en: "the cards {} contradict each other about the victim's age",
                kk: "№ {} карточкаларда жәбірленушінің жасы қайшы көрсетілген",
                ru: "карточки № {} противоречат друг другу о возрасте потерпевшего")
        case .offenderAgeUnknown:
            Labels(
                en: "the person's birth date or the day of the offence is unknown",
                kk: "адамның туған күні не әрекет жасалған күн белгісіз",
                ru: "неизвестна дата рождения лица или день деяния")
        case .houseNumber:
            Labels(
                en: "{} in the proposal seems to name a house or flat",
                kk: "ұсыныстағы {} өрісінде үй не пәтер көрсетілген сияқты",
                ru: "в поле {} предложения, по-видимому, указан дом или квартира")
        }
    }

    fileprivate var remedy: Labels {
        switch self {
        case .deriving, .inCustody:
            Labels(en: "wait until this has ended", kk: "бұл аяқталғанша күтіңіз", ru: "дождитесь окончания")
        case .unreadable:
            Labels(
                en: "run `esep node verify`", kk: "`esep node verify` орындаңыз", ru: "выполните `esep node verify`")
        case .held:
            Labels(
                en: "have the card corrected, or confirmed by a supervisor",
                kk: "карточканы түзеткізіңіз не бақылаушыға растатыңыз",
                ru: "карточку нужно исправить, или её должен подтвердить контролёр")
        case .undecided:
            Labels(
                en: "see `esep account undecided {}`", kk: "`esep account undecided {}` қараңыз",
                ru: "см. `esep account undecided {}`")
        case .samePerson:
            Labels(
                en: "decide whether they are one person", kk: "олардың бір адам екенін шешіңіз",
                ru: "решите, одно ли это лицо")
        case .duplicate:
            Labels(
                en: "to change the published facts, correct proposal {}, or withdraw it first",
                kk: "жарияланған мәліметті өзгерту үшін № {} ұсынысты түзетіңіз не алдымен оны жариялаудан алыңыз",
                ru: "чтобы изменить сведения, исправьте предложение № {} или сначала снимите его с публикации")
        case .duplicateWithdrawn:
            Labels(
                en: "to name the person again, approve a new proposal",
                kk: "адамды қайта жариялау үшін жаңа ұсынысты мақұлдаңыз",
                ru: "чтобы снова опубликовать сведения, одобрите новое предложение")
        case .victimAgeUnknown:
            Labels(
                en: "add the age to the suspect's card or to the court act",
                kk: "жасын күдіктінің карточкасына не сот актісіне қосыңыз",
                ru: "укажите возраст в карточке подозреваемого или в судебном акте")
        case .houseNumber:
            Labels(
                en: "remove the house and flat; put a number that belongs to a name in front of it",
                kk: "үй мен пәтерді алып тастаңыз; атаудағы санды оның алдына жазыңыз",
                ru: "уберите дом и квартиру; число из названия поставьте в его начало")
        default:
            Labels(
                en: "if a card is wrong, have it corrected", kk: "карточка қате болса, оны түзеткізіңіз",
                ru: "если карточка ошибочна, её нужно исправить")
        }
    }
}
