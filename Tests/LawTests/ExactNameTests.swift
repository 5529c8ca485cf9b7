import Law
import Testing

/// Narrow keys, by which persons without a shared number are joined.
@Suite struct ExactNameTests {
    private static func keys(_ row: String, by key: (String) -> String) -> [String] {
        row.split(separator: " ").map { key(String($0)) }
    }

    @Test(arguments: [
        "Қасенов Касенов КАСЕНОВ Kasenov Qasenov Kасенов Касе\u{301}нов", "Ғани Гани Gani Ghani", "Әсел Асель Asel",
        "Өмірбек Омирбек Ömirbek", "Нұргүл Нургуль Nurgul", "Гауһар Гаухар Gaukhar", "Қайрат Кайрат Kairat Kayrat",
        "Ербол Erbol Yerbol", "Цой Tsoy Tsoi", "Сергеев Sergeev Sergeyev", "Васильев Vasilyev", "Юлия Yuliya",
        "Семёнов Семенов Semenov", "Щукин Shchukin", "Бауыржан Bauyrzhan", "Сергей Сергеи\u{306} Sergey",
        "Wałęsa Walesa", "Ștefan Ştefan S\u{326}tefan Stefan", "Kovač Kovac", "Абдул-Азиз Абдулазиз", "ბერიძე Беридзе",
    ])
    func namesThatAreEqualUpToAlphabetHaveOneKey(row: String) {
        let keys = Self.keys(row, by: Names.exact)
        #expect(Set(keys).count == 1 && keys[0] != "", "\(keys)")
        #expect(Set(row.split(separator: " ").compactMap { Names.cyrillicMarks(String($0)) }).count < 2)
    }

    @Test(arguments: ["Аида Айда Aida", "Панков ПАНЬКОВ Pankov", "Эрик Ерік Erik", "Лин Линь Lin", "Ильин Илин Ilin"])
    func twoCyrillicNamesWithOneLatinSpellingDiffer(row: String) {
        let names = row.split(separator: " ").map(String.init)
        #expect(!Names.areEqual(names[0], names[1]))
        #expect(Names.areEqual(names[0], names[2]) && Names.areEqual(names[1], names[2]))
    }

    @Test(arguments: [
        "Касенов Хасенов Кассенов Касенова", "Омаров Умаров", "Цой Сой Чой Шой Щой", "Сырым Сирим", "Алла Ала",
        "Юсуп Жусуп Жүсіп", "Шолпан Чолпан", "Болат Булат", "Тұрсын Турсун", "Ляна Лиана Лана", "Тангат Танат",
        "Джан Жан", "Мария Марья", "Калиев Калыев Калев", "Белый Белий", "Han Khan Kan", "Wang Vang Wan", "李 王",
        "Philip Filip", "Майя Мая",
    ])
    func otherNamesHaveOtherKeys(row: String) {
        let keys = Self.keys(row, by: Names.exact)
        #expect(Set(keys).count == keys.count, "\(keys)")
    }

    @Test(arguments: [
        "Болатұлы Болатович Болатовна Болатқызы Bolatuly Bolatqyzy Болат", "Абайұлы Абаевич Abayevna Абай",
        "Сергейұлы Сергеевич Sergeyevich", "Әліұлы Алиевич Aliyevna", "Қалыұлы Калыевич", "Мамедоғлы Мамедович",
        "Мұстафаұлы Мустафаевна",
    ])
    func thePatronymicsOfOneFatherHaveOneKey(row: String) {
        let keys = Self.keys(row, by: Names.exactFather)
        #expect(Set(keys).count == 1 && keys[0] != "", "\(keys)")
    }

    @Test func otherFathersHaveOtherKeys() {
        let row = "Болатұлы Булатович Касенович Хасенович Омарұлы Умарович Алиевич Алович Калиевич Калыевич"
        let keys = Self.keys(row, by: Names.exactFather)
        #expect(Set(keys).count == keys.count, "\(keys)")
    }

    @Test(arguments: ["", "-", "Нет", "б/н", "жоқ", "unknown", "123"])
    func aMissingNameHasNoKey(word: String) {
        #expect([Names.exact(word), Names.exactFather(word)] == ["", ""])
    }
}
