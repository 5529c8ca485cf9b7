import CentreState
import Law
import NodeBase

/// Sentence on papers about a person while the centre cannot read some records. Any of them can be about the person.
enum UnreadNotice {
    /// Returns the sentence, or nothing if the centre can read all records. Call this after the reads for the paper.
    static func lines(_ store: CentreStore, in language: Language) throws(NodeError) -> [String] {
        try NodeError.translated(store.unread.count()) == 0 ? [] : [words[language]]
    }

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
