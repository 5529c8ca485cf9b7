import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Notices on printouts while some records are unreadable, refused, not yet loaded or not yet derived. Any of them can
/// be about the person.
enum UnreadNotice {
    /// Returns the notices, or nothing if the centre can read all records. Call this after the reads for the paper.
    ///
    /// - Parameter refused: territories that had a refused log before those reads.
    static func lines(_ store: CentreStore, refused: [String], in language: Language) throws(NodeError) -> [String] {
        let closing = try NodeError.translated(store.closingTerritories())
        let logs = [GapWords.refusedLogs(of: refused), GapWords.closingOffices(closing)].compactMap { gap in
            gap.map { $0[language] + "." }
        }
        let unread = try NodeError.translated(store.unread.count()) == 0 ? [] : [words[language]]
        let loads = store.lawInForce.current.senders.openLoads
        return unread + logs + (loads.isEmpty ? [] : ["\(loading[language]): \(loads.abridged)."])
    }

    /// Returns the notice if one of the requested registers was still being derived during a search.
    ///
    /// - Parameter types: codes of the registers; empty for all.
    static func lines(
        deriving found: PersonFindAnswer, types: [String], of catalogue: Catalogue, in language: Language
    ) -> [String] {
        guard found.derivedPercent != nil else { return [] }
        let searches = catalogue.all(\.accountTypes, by: \.code).filter { $0.states.contains { $0.code == "WANTED" } }
        let areSearchesOnly = !types.isEmpty && Set(types).isSubset(of: searches.map(\.code))
        return areSearchesOnly && found.areSearchesDerived ? [] : [deriving[language]]
    }

    private static let deriving = Labels(
        en: "INCOMPLETE: the centre is recomputing the registers, so entries can be missing. Ask again later.",
        kk: "ТОЛЫҚ ЕМЕС: орталық есепке алуды қайта құрып жатыр, жазбалар болмауы мүмкін. Кейінірек қайта сұраңыз.",
        ru: "НЕПОЛНО: центр заново формирует учёты, поэтому записи могут отсутствовать. Повторите запрос позже.")

    private static let loading = Labels(
        en: "INCOMPLETE: other entries about this person can be in legacy registers that are still being loaded",
        kk: "ТОЛЫҚ ЕМЕС: осы адам туралы басқа жазбалар әлі жүктеліп жатқан бұрынғы тізілімдерде болуы мүмкін",
        ru: "НЕПОЛНО: другие записи об этом лице могут быть в прежних реестрах, которые ещё загружаются")

    static let words = Labels(
        en: """
            INCOMPLETE: at this time the centre cannot read some records, which can be about this person. This answer \
            does not prove that there is no other entry. Ask again later.
            """,
        kk: """
            ТОЛЫҚ ЕМЕС: қазір орталық кейбір жазбаларды оқи алмайды, олар осы адам туралы болуы мүмкін. Бұл жауап \
            басқа жазба жоқ екенін дәлелдемейді. Кейінірек қайта сұраңыз.
            """,
        ru: """
            НЕПОЛНО: сейчас центр не может прочитать часть записей, которые могут относиться к этому лицу. Этот ответ \
            не доказывает отсутствие других записей. Повторите запрос позже.
            """)
}
