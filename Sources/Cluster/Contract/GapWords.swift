package import Law

/// Notices about data that a result lacks. Commands, pages, files and printouts share them.
package enum GapWords {
    /// Returns nil if there are no such territories.
    package static func refusedLogs(of territories: [String]) -> Labels? {
        guard !territories.isEmpty else { return nil }
        let codes = territories.joined(separator: ", ")
        return Labels(
            en: "INCOMPLETE: the centre lacks a part of the log of \(codes), so cards from there can be missing",
            kk: "ТОЛЫҚ ЕМЕС: орталықта \(codes) журналының бір бөлігі жоқ, ол жақтың карточкалары болмауы мүмкін",
            ru: "НЕПОЛНО: в центре нет части журнала \(codes), поэтому карточки оттуда могут отсутствовать")
    }

    /// Returns nil if there are no such territories.
    package static func closingOffices(_ territories: [String]) -> Labels? {
        guard !territories.isEmpty else { return nil }
        let codes = territories.joined(separator: ", ")
        return Labels(
            en: "INCOMPLETE: the closing of \(codes) has not finished, so the last cards from there can be missing",
            kk: "ТОЛЫҚ ЕМЕС: \(codes) жабылуы аяқталған жоқ, сондықтан ол жақтың соңғы карточкалары болмауы мүмкін",
            ru: "НЕПОЛНО: закрытие \(codes) не завершено, поэтому последние карточки оттуда могут отсутствовать")
    }

    /// - Parameter names: value of the header `Operation.unreadableField`.
    package static func unreadableRecords(_ names: String) -> Labels {
        Labels(
            en: "INCOMPLETE: these records cannot be read, so the list lacks their data: \(names). Tell the operator.",
            kk: "ТОЛЫҚ ЕМЕС: мына жазбалар оқылмайды, тізімде олардың деректері жоқ: \(names). Операторға хабарлаңыз.",
            ru: "НЕПОЛНО: эти записи не читаются, и их данных нет в списке: \(names). Сообщите оператору.")
    }

    package static func unreadableWarning(_ names: String) -> String { unreadableRecords(names).en }
}

extension GapWords {
    /// Words before a list of offline territories.
    package static let silent = Labels(
        en: "The paper can lack new cards of territories that were not heard from in the last hour",
        kk: "Құжатта соңғы сағатта байланысқа шықпаған аумақтардың жаңа карточкалары ескерілмеуі мүмкін",
        ru: "В документе могут быть не учтены новые карточки территорий без связи за последний час")

    /// Returns the warning on a list of possible matches.
    package static func uncompared(_ count: UInt64) -> Labels {
        Labels(
            en: "The list can be incomplete. Wanted persons not yet compared with the newest cards: \(count).",
            kk: "Тізім толық болмауы мүмкін. Жаңа карточкалармен әлі салыстырылмаған іздеудегілер: \(count).",
            ru: "Список может быть неполным. Разыскиваемых, ещё не сверенных с новыми карточками: \(count).")
    }
}
