package import Law

/// The reason why a cell gives no value to its field.
enum CellFault: Error, Hashable, Sendable {
    case numberForName, dateForOther, flagForOther
    /// The sheet shows another quantity than the cell holds.
    case otherValue
    /// The sheet shows a sum in another currency than this one, which the card states.
    case otherCurrency(String)
    case noClock, incompleteDate, numberAsDate
    case error, uncalculated, unreadable, struck
    /// The text begins with a bracket, but is no JSON.
    case brokenJSON
    /// Another column gives the same field.
    case givenTwice
    /// The row with this number has a second value, and may belong to the card.
    case secondValue(String, line: Int)
    /// Another row has the same document id, and other values.
    case repeatedID(FilePosition)
}

/// A refused cell, in words for the clerk.
package struct CellProblem: Sendable {
    package var code: String
    package var path: String
    package var message: Labels
    package var remedy: Labels

    init(_ fault: CellFault, of cell: SheetCell, at path: String) {
        code = fault.code
        self.path = path
        message = fault.message(shown: cell.shown.excerpt, held: cell.text.excerpt)
        remedy = fault.remedy
    }
}

extension CellFault {
    /// The text that replaces the value in the refused document. Intake refuses it in every field, so a refused
    /// document that is sent again unchanged stores no false value.
    var placeholder: String { self == .uncalculated ? "#CALC!" : "#VALUE!" }

    fileprivate var code: String {
        switch self {
        case .brokenJSON: "CSV-JSON"
        case .givenTwice: "CSV-FIELDS"
        case .secondValue: "CSV-ROWS"
        case .repeatedID: "V004"
        default: Edition.damageCode
        }
    }

    fileprivate func message(shown: String, held: String) -> Labels {
        switch self {
        case .numberForName:
            Labels(
                en: "The cell has the number «\(shown)» instead of a name.",
                kk: "Ұяшықта есімнің орнына «\(shown)» саны тұр.", ru: "В ячейке вместо имени число «\(shown)».")
        case .dateForOther:
            Labels(
                en: "The spreadsheet has made a date or time of this cell: «\(shown)». The field takes no date.",
                kk: "Кесте бұл ұяшықты күнге не уақытқа айналдырған: «\(shown)». Өріске күн жазылмайды.",
                ru: "Таблица превратила эту ячейку в дату или время: «\(shown)». Поле не принимает дату.")
        case .flagForOther:
            Labels(
                en: "The cell has the logical value «\(shown)», but the field takes no yes or no.",
                kk: "Ұяшықта «\(shown)» логикалық мәні тұр, ал өріске иә не жоқ жазылмайды.",
                ru: "В ячейке логическое значение «\(shown)», а поле не принимает да или нет.")
        case .otherValue:
            Labels(
                en: "The cell holds \(held), but its format shows another value\(Self.quoted(shown, unless: held)).",
                kk: "Ұяшықта \(held) тұр, ал оның пішімі басқа мәнді көрсетеді\(Self.quoted(shown, unless: held)).",
                ru: "В ячейке \(held), а её формат показывает другое значение\(Self.quoted(shown, unless: held)).")
        case .otherCurrency(let stated):
            Labels(
                en: "The cell shows «\(shown)», but the currency of this sum is \(stated).",
                kk: "Ұяшық «\(shown)» көрсетеді, ал бұл соманың валютасы – \(stated).",
                ru: "Ячейка показывает «\(shown)», а валюта этой суммы – \(stated).")
        case .noClock:
            Labels(
                en: "The cell has the day «\(shown)» without a time of day.",
                kk: "Ұяшықта «\(shown)» күні уақытсыз тұр.", ru: "В ячейке день «\(shown)» без времени.")
        case .incompleteDate:
            Labels(
                en: "The cell shows only a part of a date: «\(shown)».",
                kk: "Ұяшық күннің тек бір бөлігін көрсетеді: «\(shown)».",
                ru: "Ячейка показывает только часть даты: «\(shown)».")
        case .numberAsDate:
            Labels(
                en: "The cell shows «\(shown)». A spreadsheet makes such a date of a year or another small number.",
                kk: "Ұяшық «\(shown)» көрсетеді. Кесте жылды не басқа шағын санды осындай күнге айналдырады.",
                ru: "Ячейка показывает «\(shown)». В такую дату таблица превращает год или другое небольшое число.")
        case .error:
            Labels(
                en: "The cell has an error of the spreadsheet: «\(shown)».",
                kk: "Ұяшықта кестенің қатесі тұр: «\(shown)».", ru: "В ячейке ошибка таблицы: «\(shown)».")
        case .uncalculated:
            Labels(
                en: "The cell has a formula that no spreadsheet has calculated.",
                kk: "Ұяшықтағы формуланы ешбір кесте есептемеген.",
                ru: "В ячейке формула, которую не вычислила ни одна таблица.")
        case .unreadable:
            Labels(
                en: "The file does not say what this cell shows. It stores «\(shown)».",
                kk: "Файлдан бұл ұяшықтың не көрсететіні белгісіз. Онда «\(shown)» сақталған.",
                ru: "Из файла не видно, что показывает эта ячейка. В нём записано «\(shown)».")
        case .brokenJSON, .givenTwice, .secondValue, .repeatedID, .struck: layoutMessage(shown)
        }
    }

    private static func quoted(_ shown: String, unless held: String) -> String { shown == held ? "" : ": «\(shown)»" }

    private func layoutMessage(_ shown: String) -> Labels {
        switch self {
        case .struck:
            Labels(
                en: "The cell has struck-out text: «\(shown)».", kk: "Ұяшықта сызылған мәтін бар: «\(shown)».",
                ru: "В ячейке есть зачёркнутый текст: «\(shown)».")
        case .secondValue(let other, let line):
            Labels(
                en: "Row \(line) may continue this card: «\(shown)», then «\(other)». Neither row is registered.",
                kk: "\(line)-жол осы карточканың жалғасы болар: «\(shown)», одан соң «\(other)». Екеуі де тіркелмеді.",
                ru: "Строка \(line) похожа на продолжение карточки: «\(shown)», затем «\(other)». Обе не приняты.")
        case .repeatedID(let other):
            Labels(
                en: "Row \(other.words.en) has the id «\(shown)», too, with other values. Neither row is registered.",
                kk: "«\(shown)» нөмірі басқа мәндермен мына жолда да бар: \(other.words.kk). Екеуі де тіркелмеді.",
                ru: "Номер «\(shown)» есть и в строке \(other.words.ru), с другими значениями. Обе не приняты.")
        case .givenTwice:
            Labels(
                en: "Several cells give this field. One of them has «\(shown)».",
                kk: "Бұл өріс бірнеше ұяшықта берілген. Бірінде «\(shown)» тұр.",
                ru: "Это поле задано в нескольких ячейках. В одной из них «\(shown)».")
        default:
            Labels(
                en: "The cell begins with a bracket, as JSON does, but it is not valid JSON: «\(shown)».",
                kk: "Ұяшық JSON сияқты жақшамен басталады, бірақ ол жарамды JSON емес: «\(shown)».",
                ru: "Ячейка начинается со скобки, как JSON, но это не правильный JSON: «\(shown)».")
        }
    }

    fileprivate var remedy: Labels {
        switch self {
        case .numberForName, .dateForOther, .flagForOther, .unreadable:
            Labels(
                en: "Format the column as text, then type the value again from its source.",
                kk: "Бағанды мәтін пішіміне келтіріп, мәнді түпнұсқадан қайта теріңіз.",
                ru: "Задайте столбцу текстовый формат и введите значение заново по источнику.")
        case .struck:
            Labels(
                en: "Delete the struck-out text or row. If it is valid, remove the strikethrough.",
                kk: "Сызылған мәтінді не жолды өшіріңіз. Ол дұрыс болса, сызықты алып тастаңыз.",
                ru: "Удалите зачёркнутый текст или строку. Если они верны, снимите зачёркивание.")
        case .otherValue, .otherCurrency:
            Labels(
                en: "Give the cell the format General, and check its value and unit.",
                kk: "Ұяшыққа «Жалпы» пішімін беріп, мәні мен өлшемін тексеріңіз.",
                ru: "Задайте ячейке формат «Общий» и проверьте значение и единицу.")
        case .noClock:
            Labels(
                en: "Write the time, too: 02.12.2026 18:40.", kk: "Уақытын да жазыңыз: 02.12.2026 18:40.",
                ru: "Напишите и время: 02.12.2026 18:40.")
        case .incompleteDate, .numberAsDate:
            Labels(
                en: "Format the column as text, then type the whole date: 02.12.2026. Do not guess an unknown day.",
                kk: "Бағанды мәтін пішіміне келтіріп, күнді толық теріңіз: 02.12.2026. Белгісіз күнді ойдан жазбаңыз.",
                ru: "Задайте столбцу текстовый формат и введите дату целиком: 02.12.2026. Не придумывайте день.")
        case .error:
            Labels(
                en: "Correct the formula, or write the value itself.", kk: "Формуланы түзетіңіз не мәнін жазыңыз.",
                ru: "Исправьте формулу или впишите само значение.")
        case .uncalculated:
            Labels(
                en: "Open the workbook, recalculate it and save it. Or write the value itself.",
                kk: "Кітапты ашып, қайта есептеп, сақтаңыз. Не мәннің өзін жазыңыз.",
                ru: "Откройте книгу, пересчитайте и сохраните её. Или впишите само значение.")
        case .brokenJSON:
            Labels(
                en: "Remove the bracket, and put commas between several values. For JSON in CSV, double the quotes.",
                kk: "Жақшаны алып тастап, мәндерді үтірмен бөліңіз. CSV ішіндегі JSON үшін тырнақшаны екі рет жазыңыз.",
                ru: "Уберите скобку, а несколько значений разделите запятыми. Для JSON в файле CSV удвойте кавычки.")
        case .givenTwice:
            Labels(en: "Give each field once.", kk: "Әр өрісті бір рет беріңіз.", ru: "Задайте каждое поле один раз.")
        case .secondValue:
            Labels(
                en: "Write each card in one row, with its id. Write notes and totals in the first column.",
                kk: "Әр карточканы нөмірімен бір жолға жазыңыз. Ескертпе мен қорытындыны бірінші бағанға жазыңыз.",
                ru: "Запишите каждую карточку в одну строку, с её номером. Примечания и итоги пишите в первом столбце.")
        case .repeatedID:
            Labels(
                en: "If the rows are one card, write it in one row. If they are two cards, give each its own id.",
                kk: "Бұл бір карточка болса, оны бір жолға жазыңыз. Екеу болса, әрқайсысына өз нөмірін беріңіз.",
                ru: "Если это одна карточка, запишите её в одну строку. Если две, дайте каждой свой номер.")
        }
    }
}
