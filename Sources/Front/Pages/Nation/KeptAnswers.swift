import Contract
import Law

/// Answers about persons, in the memory of this node for ten minutes.
///
/// A page asks the node once, when its form is submitted. It keeps the answer here and redirects to a random key. So a
/// reload asks nothing again and adds no line to the journal. Only the session that asked can open the answer. It ends
/// by the rule of `Shelf`.
package actor KeptAnswers {
    struct Kept: ShelfItem {
        let key: String
        let owner: Owner
        /// Page that asked. Only this page can show the answer.
        let path: String
        fileprivate(set) var answer: JSONValue
        /// Form that asked. Further queries from the answer have the same basis and purpose.
        fileprivate(set) var form: [FormField]
        var keeping: Keeping
        let size: Int
        /// Results of later decisions about parts of the answer, by the name of the part.
        var outcomes: [String: Labels] = [:]
        /// True if an act about personal data has taken answer and form.
        fileprivate var isTaken = false

        var since: UInt64 { keeping.since }
        var until: UInt64 { keeping.until }

        func field(_ name: String) -> String { form.first { $0.name == name }?.text.trimmed ?? "" }
    }

    struct Owner: Hashable, Sendable {
        let login: String
        let session: String

        init(_ visit: Visit) {
            login = visit.visitor.login
            session = visit.session
        }
    }

    static let milliseconds: UInt64 = 10 * 60 * 1000
    private static let answersMost = 1_000
    private static let answersOfOfficerMost = 30
    private static let bytesMost = 64 * 1024 * 1024

    private var shelf = Shelf<Kept>()

    package init() {}

    /// Keeps an answer for the session of the visit. Returns the key of the answer.
    ///
    /// - Parameter acts: number of acts about personal data before the question; nil if the answer shows no person.
    func keep(_ answer: JSONValue, for visit: Visit, acts: Int? = nil) -> String {
        tend(for: visit)
        let key = Shelf<Kept>.newKey()
        let kept = Kept(
            key: key, owner: Owner(visit), path: visit.path, answer: answer,
            form: visit.form.filter { $0.file == nil && $0.name != "form-token" },
            keeping: Keeping(for: visit, milliseconds: Self.milliseconds, acts: acts), size: answer.bytes().count)
        shelf.add(kept, ofOfficerMost: Self.answersOfOfficerMost, bytesMost: Self.bytesMost) {
            $0.count > Self.answersMost
        }
        Task.detached { [weak self] in
            try? await Task.sleep(for: .milliseconds(Self.milliseconds))
            await self?.remove(key)
        }
        return key
    }

    /// Returns an answer; nil if it has ended, or if another session asked for it.
    func answer(_ key: String, for visit: Visit) -> Kept? {
        kept(key, for: visit).flatMap { $0.isTaken ? nil : $0 }
    }

    /// Returns the answer that this session has got for the same form on the same page; nil if it has ended.
    func answer(toFormOf visit: Visit) -> Kept? {
        tend(for: visit)
        return shelf.items.last {
            !$0.isTaken && $0.owner == Owner(visit) && $0.path == visit.path && $0.form == visit.form
        }
    }

    /// Returns the results of decisions about an answer. They outlast the answer, because the officer's own decision
    /// can be the act that ends it.
    func outcomes(of key: String, for visit: Visit) -> [Labels] {
        kept(key, for: visit)?.outcomes.sorted { $0.key < $1.key }.map(\.value) ?? []
    }

    private func kept(_ key: String, for visit: Visit) -> Kept? {
        tend(for: visit)
        return shelf.items.first { $0.key == key && $0.owner == Owner(visit) && $0.path == visit.path }
    }

    private func tend(for visit: Visit) {
        shelf.tend(for: visit, acts: visit.unsent.acts) { ($0.answer, $0.form, $0.isTaken) = (.null, [], true) }
    }

    /// Adds the result of a decision about a part of an answer.
    func note(_ outcome: Labels, about part: String, in key: String) {
        guard let place = shelf.items.firstIndex(where: { $0.key == key }) else { return }
        shelf.items[place].outcomes[part] = outcome
    }

    private func remove(_ key: String) { shelf.items.removeAll { $0.key == key } }
}
