import Alphabets
import Law

/// Makes the key by which the name of an organisation is found. It does not depend on ICU's rules.
package enum EntityName {
    /// Legal forms in Russian, Kazakh and English, as the keys of their words. Longer ones come first.
    private static let forms: [[String]] = [
        "ТОО", "ТДО", "АО", "НАО", "ОАО", "ЗАО", "ПАО", "ООО", "ОсОО", "ИП", "КХ", "ФХ", "ПК", "СПК", "ГУ", "КГУ",
        "РГУ",
        "РГП", "ГКП", "КГП", "ГККП", "КГКП", "РГКП", "ОО", "ОФ", "ОЮЛ", "ЧУ", "ЖШС", "АҚ", "КеАҚ", "ЖК", "ШҚ", "ӨК",
        "ММ",
        "КММ", "РММ", "РМК", "МКК", "МКҚК", "ҚБ", "ҚҚ", "LLP", "LLC", "JSC", "Ltd", "Inc", "GmbH",
        "товарищество с ограниченной ответственностью", "товарищество с дополнительной ответственностью",
        "общество с ограниченной ответственностью", "акционерное общество", "некоммерческое акционерное общество",
        "индивидуальный предприниматель", "крестьянское хозяйство", "фермерское хозяйство",
        "производственный кооператив", "государственное учреждение", "коммунальное государственное учреждение",
        "республиканское государственное учреждение", "республиканское государственное предприятие",
        "государственное коммунальное предприятие", "общественное объединение", "общественный фонд",
        "частное учреждение", "жауапкершілігі шектеулі серіктестігі", "жауапкершілігі шектеулі серіктестік",
        "акционерлік қоғамы", "акционерлік қоғам", "жеке кәсіпкер", "шаруа қожалығы", "өндірістік кооперативі",
        "мемлекеттік мекемесі", "қоғамдық бірлестігі", "қоғамдық қоры", "limited liability partnership",
        "limited liability company", "joint stock company",
    ].map { words(of: $0).map(formKey) }.sorted { $0.count > $1.count }

    /// Legal forms under which a person trades in the person's own name.
    private static let personalForms: [[String]] = [
        "ИП", "ЖК", "КХ", "ФХ", "ШҚ", "индивидуальный предприниматель", "жеке кәсіпкер", "крестьянское хозяйство",
        "фермерское хозяйство", "шаруа қожалығы",
    ].map { words(of: $0).map(formKey) }

    /// Returns a sole trader's name without the legal form; nil for the name of another organisation.
    static func soleTrader(_ name: String) -> String? {
        let words = words(of: name)
        let keys = words.map(formKey)
        let isPersonal = personalForms.contains { keys.starts(with: $0) || keys.suffix($0.count).elementsEqual($0) }
        return isPersonal ? withoutForm(words).joined(separator: " ") : nil
    }

    /// Returns a key that is equal for a name with any legal form, quotes and alphabet: `ТОО «Ак Бидай»`, `Ақ Бидай`
    /// and `Ak Bidai LLP`. It is empty for a text without letters and digits.
    package static func key(_ name: String) -> String {
        let text = withoutForm(words(of: name)).joined()
        let rest = text.unicodeScalars.filter { $0.isForeignLetter || $0.properties.numericType != nil }
        let letters = text.filter(\.isLetter)
        let spelled = Names.spell(letters)
        return (spelled.isEmpty ? Names.fold(letters) : spelled) + String(rest).lowercased()
    }

    /// Removes the forms at both ends, unless nothing else remains.
    private static func withoutForm(_ words: [String]) -> ArraySlice<String> {
        var keys = words.map(formKey)[...]
        // The Kazakh АҚ only follows a name. Before it, the same letters mean "white".
        let white = [formKey("АҚ")]
        while let form = forms.first(where: { $0.count < keys.count && $0 != white && keys.starts(with: $0) }) {
            keys.removeFirst(form.count)
        }
        while let form = forms.first(where: { $0.count < keys.count && keys.suffix($0.count).elementsEqual($0) }) {
            keys.removeLast(form.count)
        }
        return words[keys.indices]
    }

    /// Keeps doubled letters apart from single ones, which `Names.fold` joins: ТОО is no ТО.
    private static func formKey(_ word: String) -> String { word.map { Names.fold(String($0)) }.joined() }

    private static func words(of name: String) -> [String] {
        Alphabets.composed(name).split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }
}
