import ArgumentParser
import Contract
import Law
import Terminal

/// Option with which the user accepts that parts of a table are not registered.
struct SkipOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Accept that these parts of a table are skipped, separated by commas: \(Self.known).", valueName: "parts"))
    var skip: [String] = []

    private static let known = TableOmission.allCases.map(\.rawValue).joined(separator: ", ")

    private var names: [String] { skip.flatMap { $0.split { $0 == "," || $0 == " " }.map(String.init) } }

    var accepted: Set<TableOmission> { Set(names.compactMap(TableOmission.init(rawValue:))) }

    func validate() throws {
        guard let unknown = names.first(where: { TableOmission(rawValue: $0) == nil }) else { return }
        throw ValidationError("--skip does not know \(unknown). Give some of \(Self.known).")
    }

    /// Returns the refusal of an input with these omissions; nil if the user has accepted all of them.
    ///
    /// - Parameter isPartlyStored: true if earlier documents of a stream are registered.
    func refusal(of omissions: [TableOmission], isPartlyStored: Bool = false, in language: Language) -> Failure? {
        guard !accepted.isSuperset(of: omissions) else { return nil }
        let option = "--skip " + omissions.map(\.rawValue).joined(separator: ",")
        let remedy = Labels(
            en: "Correct the table, or accept the loss with \(option).",
            kk: "Кестені түзетіңіз не \(option) арқылы оларсыз тіркеуге келісіңіз.",
            ru: "Исправьте таблицу или согласитесь на пропуск: \(option).")
        let result = isPartlyStored ? Self.partlyStored : Self.nothingStored
        return Failure("\(Self.skipped[language]) \(result[language])", remedy: remedy[language], exit: 2)
    }

    private static let skipped = Labels(
        en: "Parts of the table would be skipped.", kk: "Кестенің кей бөліктері алынбай қалар еді.",
        ru: "Части таблицы были бы пропущены.")
    private static let nothingStored = Labels(
        en: "Nothing was registered.", kk: "Ештеңе тіркелген жоқ.", ru: "Ничего не зарегистрировано.")
    private static let partlyStored = Labels(
        en: "The stream was stopped there. Only the acknowledged documents are registered.",
        kk: "Ағын сол жерде тоқтатылды. Тек расталған құжаттар тіркелді.",
        ru: "Поток на этом остановлен. Зарегистрированы только подтверждённые документы.")
}
