import Law
import Testing

/// Keys of names by which persons are found.
@Suite struct NameKeyTests {
    @Test(arguments: [
        "Ләззат Ляззат Lyazzat", "Жүсіп Юсуп Жусуп Yusup", "Ербол Yerbol Erbol", "Тұрсын Турсун Tursyn",
        "Қайырбек Kairbek Kayyrbek", "Мария Mariya Maria", "Аян Айан Ayan", "Ҳамид Хамид Hamid Khamid",
        "Ўктам Уктам Oʻktam", "Ҷамшед Джамшед Jamshed Djamshed", "Ғайрат Гайрат Gʻayrat", "Җаппар Жаппар Zhappar",
        "Шолпан Чолпан", "Сәдуақасова Садуакасова Saduakasova", "Ілияс Ильяс", "Нұрсұлтан Нурсултан Nursultan",
        "Бақытжан Бахытжан Bakytzhan", "Цой Tsoy", "Александр Alexandr Aleksandr", "Рахим Raxim",
        // The stress mark of an encyclopedia, an Azerbaijani letter, and a keyboard in the wrong layout.
        "Иванов Ива\u{301}нов", "Әсел Əсел əсел", "Сафронов Cафронов Сафр0нов",
        // Fonts from before Unicode.
        "Қайрат Ќайрат", "Нұрлан Нўрлан", "Жүніс Жїніс", "Мағжан Маѓжан", "Сәуле Сјуле", "Заїка Заика",
        "Wałęsa Walesa", "Sørensen Sorensen", "Dvořák Dvor\u{30C}a\u{301}k Dvorak", "ბერიძე Беридзе Beridze",
    ])
    func theUsualSpellingsOfANameAreOneName(row: String) {
        let names = row.split(separator: " ").map(String.init)
        #expect(Set(names.map(Names.spell)).count == 1, "\(names.map(Names.spell))")
    }

    @Test(arguments: [
        "Хасан Хусан", "Нұрлан Нұржан", "Айгүл Айнұр", "Асхат Асет", "Ким Ли", "Серік Сырым", "Марат Мұрат",
        "Жүсіп Жүніс",
    ])
    func otherNamesAreOthers(row: String) {
        let names = row.split(separator: " ").map(String.init)
        #expect(Names.spell(names[0]) != Names.spell(names[1]))
    }

    @Test(arguments: [
        ("Алан", "Ална", true), ("Дәуренов", "Дауренев", true), ("Ахметов", "Ахметова", true),
        ("Тұрсынов", "Турсуноф", true), ("Нұрлан", "Нұржан", true), ("Хасан", "Хусейн", false), ("Ли", "Ни", false),
        ("Асхат", "Асет", false),
    ])
    func oneWrongLetterIsNearlyTheSame(one: String, other: String, isNear: Bool) {
        let keys = [one, other].map { name in
            var texts: Set<[UInt8]> = []
            Names.visitNearly(Names.spell(name), prefix: 0) { texts.insert($0) }
            return texts
        }
        #expect(keys[0].isDisjoint(with: keys[1]) != isNear)
    }

    @Test(arguments: [
        "Бекзатұлы Бекзатович Бекзатовна Бекзатқызы Bekzatuly Bekzatovich Бекзат", "Абайұлы Абаевич Абаевна Abaevich",
        "Сергейұлы Сергеевич Сергеевна Sergeevich", "Николаевич Николай", "Юрьевич Юрий Yurevich",
        "Әліұлы Алиевич Alievich Али", "Мамедоглы Мамедоғлы Mamedoglu Мамедович", "Саидкызы Саидқызы Saidqizi",
    ])
    func patronymicsNameTheFather(row: String) {
        let names = row.split(separator: " ").map(String.init)
        #expect(Set(names.map(Names.father)).count == 1, "\(names.map(Names.father))")
    }

    @Test(arguments: ["", "-", "***", "нет", "Нет", "unknown", "НЕИЗВЕСТНО", "б/н", "жоқ", "белгісіз", "xxx", "123"])
    func wordsForAMissingNameAreNoNames(word: String) {
        #expect([Names.spell(word), Names.father(word), Names.sound(word)] == ["", "", ""])
        #expect(Names.words(word).allSatisfy { Names.spell($0).isEmpty })
    }

    @Test(arguments: ["б/н", "-", "нет", "000000", "№ 12"]) func wordsForAMissingPaperAreNoPapers(text: String) {
        #expect(PartyIdentity.paper(text) == nil)
    }

    @Test func papersAreComparedByTheirLettersAndDigits() {
        #expect(PartyIdentity.paper("№ 012345678") == "012345678")
        #expect(PartyIdentity.paper("а 1000-001") == "A1000001")
    }

    @Test func aNameWithoutALatinReadingHasKeysOfItsOwn() {
        let names = ["李", "王", "丸山", "김", "محمد", "כהן"]
        for key in [Names.spell, Names.fold, Names.father] { #expect(names.map(key) == names) }
        #expect(names.flatMap(Names.words) == names)
    }

    @Test func aDecomposedInitialIsNoWord() {
        #expect(!Names.hasWord("И\u{306}.") && Names.words("И\u{306}.").isEmpty)
    }

    @Test(arguments: [("Şahin", "Sahin"), ("Kovač", "Kovac"), ("C\u{327}elik", "Celik")])
    func aLetterWithAnAccentIsFoundWithoutIt(written: String, plain: String) {
        func keys(_ surname: String) -> Set<String> {
            Set([Names.key(surname: surname, name: "Ali")] + Names.otherKeys(surname: surname, name: "Ali"))
        }
        #expect(!keys(written).isDisjoint(with: keys(plain)))
    }

    @Test func aNameIsFoundDespiteItsEndingAndMostMistakes() {
        for names in [["Болатов", "Болатова", "Болатович", "Bolatuly", "Булатов"], ["Абдрахманов", "Абдирахманова"]] {
            #expect(Set(names.map { Names.sound($0) }).count == 1, "\(names.map { Names.sound($0) })")
        }
        #expect(Names.sound("Ли") != Names.sound("Ни"))
    }
}
