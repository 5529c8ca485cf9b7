extension Spelling.Doubt {
    /// A description of the doubt, to be written after the value.
    package var reason: Labels {
        switch self {
        case .damage(let damage): damage.reason
        case .dayOrMonth(let one, let other):
            Labels(
                en: "which may be \(one.text) or \(other.text)", kk: "бұл \(one.text) не \(other.text) болуы мүмкін",
                ru: "это может быть \(one.text) или \(other.text)")
        case .twoDays(let one, let other):
            Labels(
                en: "a moment that is \(one.text) or \(other.text), depending on the time zone",
                kk: "бұл сәт уақыт белдеуіне қарай \(one.text) не \(other.text) болады",
                ru: "этот момент приходится на \(one.text) или \(other.text), смотря по часовому поясу")
        case .shortYear:
            Labels(en: "whose year has two digits", kk: "жылы екі цифрмен жазылған", ru: "год записан двумя цифрами")
        case .serialDay(let day):
            Labels(
                en: "a spreadsheet's number for a day, perhaps \(day.text)",
                kk: "кестедегі күннің реттік саны, мүмкін \(day.text)",
                ru: "порядковый номер дня в таблице, возможно \(day.text)")
        case .fractionOrThousands:
            Labels(
                en: "whose separator may mean a fraction or thousands", kk: "белгісі бөлшекті не мыңдықты бөлуі мүмкін",
                ru: "знак в нём может отделять дробь или тысячи")
        case .noOffset:
            Labels(
                en: "without an offset from UTC", kk: "UTC-ден ығысуы жоқ", ru: "без смещения от UTC")
        case .looseMark:
            Labels(
                en: "with a mark that makes no letter", kk: "ішінде әріп құрамайтын белгі бар",
                ru: "в нём знак, который не образует букву")
        }
    }

    package var remedy: Labels {
        switch self {
        case .damage(let damage): damage.remedy
        case .dayOrMonth(let one, let other), .twoDays(let one, let other):
            Labels(
                en: "write \(one.text) or \(other.text)", kk: "\(one.text) не \(other.text) деп жазыңыз",
                ru: "напишите \(one.text) или \(other.text)")
        case .shortYear:
            Labels(
                en: "write the year with four digits: 02.12.2026", kk: "жылды төрт цифрмен жазыңыз: 02.12.2026",
                ru: "напишите год четырьмя цифрами: 02.12.2026")
        case .serialDay(let day):
            Labels(
                en: "format the column as a date, or write \(day.text) if that is the day",
                kk: "бағанды күн пішіміне келтіріңіз не сол күн болса \(day.text) жазыңыз",
                ru: "задайте столбцу формат даты или напишите \(day.text), если это тот день")
        case .fractionOrThousands:
            Labels(
                en: "write thousands without a separator, and a point before the fraction: 1250.5",
                kk: "мыңдықты белгісіз, бөлшекті нүктемен жазыңыз: 1250.5",
                ru: "пишите тысячи без знака, а дробь через точку: 1250.5")
        case .noOffset:
            Labels(
                en: "write the offset that was in force: 2023-05-10T09:00:00+06:00",
                kk: "сол кездегі ығысуды жазыңыз: 2023-05-10T09:00:00+06:00",
                ru: "укажите действовавшее смещение: 2023-05-10T09:00:00+06:00")
        case .looseMark:
            Labels(
                en: "write the letter without the mark", kk: "әріптің үстіндегі белгіні алып тастаңыз",
                ru: "напишите букву без знака")
        }
    }
}

extension Damage {
    package var reason: Labels {
        switch self {
        case .shortened:
            Labels(en: "shortened by a spreadsheet", kk: "оны кесте қысқартқан", ru: "его сократила таблица")
        case .lostZeros(let digits):
            Labels(
                en: "which has fewer than \(digits) digits: a spreadsheet drops zeros at the front",
                kk: "\(digits) цифрдан аз: кесте алдыңғы нөлдерді алып тастайды",
                ru: "в нём меньше \(digits) цифр: таблица отбрасывает нули в начале")
        case .errorCell:
            Labels(en: "an error of a spreadsheet", kk: "кестенің қатесі", ru: "ошибка таблицы")
        case .narrowColumn:
            Labels(
                en: "copied from a column too narrow to show it", kk: "тар бағаннан көшірілген",
                ru: "скопировано из слишком узкого столбца")
        case .lostLetters:
            Labels(
                en: "some of whose letters are lost", kk: "кейбір әріптері жоғалған", ru: "часть его букв потеряна")
        case .noName: Labels(en: "which is no name", kk: "бұл ат емес", ru: "это не имя")
        case .noNumber: Labels(en: "which is no number", kk: "бұл нөмір емес", ru: "это не номер")
        case .missingValue:
            Labels(
                en: "a program's word for a missing value", kk: "бағдарлама жоқ мәнді осылай жазады",
                ru: "так программа пишет отсутствующее значение")
        case .becameDate:
            Labels(
                en: "a date that a spreadsheet has made of a number", kk: "кесте нөмірді күнге айналдырған",
                ru: "таблица превратила номер в дату")
        case .becameFraction:
            Labels(
                en: "a number that a program has written as a fraction", kk: "бағдарлама нөмірді бөлшек етіп жазған",
                ru: "программа записала номер как дробь")
        }
    }

    package var remedy: Labels {
        switch self {
        case .missingValue:
            Labels(
                en: "leave it empty, or write the value; write a name that reads so as Na or Nan",
                kk: "бос қалдырыңыз не мәнін жазыңыз; осылай оқылатын есімді Na не Nan деп жазыңыз",
                ru: "оставьте пустым или впишите значение; имя, которое так читается, пишите как Na или Nan")
        case .becameDate:
            Labels(
                en: "format the column as text and type the number again; if it is right, put № in front of it",
                kk: "бағанды мәтін пішіміне келтіріп, нөмірді қайта теріңіз; ол дұрыс болса, алдына № қойыңыз",
                ru: "задайте столбцу текстовый формат и введите номер снова; если он верен, поставьте перед ним №")
        case .shortened, .lostZeros, .becameFraction:
            Labels(
                en: "take the number from its source; in the spreadsheet, format the column as text first",
                kk: "нөмірді түпнұсқадан алыңыз; кестеде алдымен бағанды мәтін пішіміне келтіріңіз",
                ru: "возьмите номер из источника; в таблице сначала задайте столбцу текстовый формат")
        case .errorCell:
            Labels(
                en: "correct the formula, or write the value itself", kk: "формуланы түзетіңіз не мәннің өзін жазыңыз",
                ru: "исправьте формулу или впишите само значение")
        case .narrowColumn:
            Labels(
                en: "widen the column and copy it again", kk: "бағанды кеңейтіп, қайта көшіріңіз",
                ru: "расширьте столбец и скопируйте снова")
        case .lostLetters:
            Labels(
                en: "take the text from its source and save it as UTF-8; write unknown if nobody knows it",
                kk: "мәтінді түпнұсқадан алып, UTF-8 етіп сақтаңыз; ешкім білмесе, белгісіз деп жазыңыз",
                ru: "возьмите текст из источника и сохраните в UTF-8; если никто не знает, напишите неизвестно")
        case .noName:
            Labels(
                en: "leave it empty if there is none; write unknown if nobody knows it",
                kk: "жоқ болса бос қалдырыңыз, ешкім білмесе белгісіз деп жазыңыз",
                ru: "оставьте пустым, если его нет; напишите неизвестно, если никто не знает")
        case .noNumber:
            Labels(
                en: "write the number; if there is none yet, write your office's code and its own number: KZ-75/118",
                kk: "нөмірін жазыңыз; әзірге жоқ болса, мекемеңіздің коды мен өз нөмірін жазыңыз: KZ-75/118",
                ru: "напишите номер; если его ещё нет, укажите код своего органа и его собственный номер: KZ-75/118")
        }
    }
}
