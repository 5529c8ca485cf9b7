import Law

/// Names of columns and buttons that many pages have, so that each has one translation.
enum CommonWords {
    static let cancel = Labels(en: "Cancel", kk: "Бас тарту", ru: "Отмена")
    static let card = Labels(en: "Card", kk: "Карточка", ru: "Карточка")
    static let cards = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточки")
    static let centre = Labels(en: "Centre", kk: "Орталық", ru: "Центр")
    static let code = Labels(en: "Code", kk: "Коды", ru: "Код")
    static let decide = Labels(en: "Decide", kk: "Шешу", ru: "Решить")
    static let error = Labels(en: "Error", kk: "Қате", ru: "Ошибка")
    static let find = Labels(en: "Find", kk: "Табу", ru: "Найти")
    static let line = Labels(en: "Line", kk: "Жол", ru: "Строка")
    static let nextStep = Labels(en: "Next step", kk: "Келесі қадам", ru: "Что сделать")
    static let node = Labels(en: "Node", kk: "Торап", ru: "Узел")
    static let number = Labels(en: "Number", kk: "Нөмірі", ru: "Номер")
    static let record = Labels(en: "Record", kk: "Жазба", ru: "Запись")
    static let sender = Labels(en: "Sender", kk: "Жіберуші", ru: "Отправитель")
    static let state = Labels(en: "State", kk: "Күйі", ru: "Состояние")
    static let territory = Labels(en: "Territory", kk: "Аумақ", ru: "Территория")
}
