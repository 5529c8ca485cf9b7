import Contract
import Law

/// Answers about persons, in the memory of this node for ten minutes.
///
/// A page asks the node once, when its form is submitted. It keeps the answer here and redirects to a random key. So a
/// reload asks nothing again and adds no line to the journal. Only the session that asked can open the answer. The next
/// act about personal data ends answers that show persons, because it can concern one of them.
actor KeptAnswers {
    struct Kept: Sendable {
        let key: String
        let owner: Owner
        /// Page that asked. Only this page can show the answer.
        let path: String
        fileprivate(set) var answer: JSONValue
        /// Number of acts about personal data when the officer asked; nil if the answer shows no person.
        fileprivate let acts: Int?
        /// Form that asked. Further queries from the answer have the same basis and purpose.
        let form: [FormField]
        let since: UInt64
        let size: Int
        /// Results of later decisions about parts of the answer, by the name of the part.
        var outcomes: [String: Labels] = [:]

        var until: UInt64 { since + KeptAnswers.milliseconds }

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

    static let shared = KeptAnswers()

    static let milliseconds: UInt64 = 10 * 60 * 1000
    private static let answersMost = 1_000
    private static let answersOfOfficerMost = 30
    private static let bytesMost = 64 * 1024 * 1024

    /// Oldest first.
    private var kept: [Kept] = []

    /// Keeps an answer for the session of the visit. Returns the key of the answer.
    ///
    /// Beyond a limit, the oldest answers are removed: first those of the same officer.
    ///
    /// - Parameter acts: number of acts about personal data before the question; nil if the answer shows no person.
    func keep(_ answer: JSONValue, for visit: Visit, acts: Int? = nil) -> String {
        kept.removeAll { $0.until <= visit.now }
        let key = Self.newKey()
        let form = visit.form.filter { $0.file == nil && $0.name != "form-token" }
        kept.append(
            Kept(
                key: key, owner: Owner(visit), path: visit.path, answer: answer, acts: acts, form: form,
                since: visit.now,
                size: answer.bytes().count))
        removeBeyondLimits(login: visit.visitor.login)
        Task.detached { [weak self] in
            try? await Task.sleep(for: .milliseconds(Self.milliseconds))
            await self?.remove(key)
        }
        return key
    }

    /// Returns an answer; nil if it has ended, or if another session asked for it.
    func answer(_ key: String, for visit: Visit) -> Kept? {
        guard let place = place(of: key, for: visit) else { return nil }
        if let acts = kept[place].acts, acts != visit.unsent.acts {
            kept[place].answer = .null
            return nil
        }
        return kept[place]
    }

    /// Returns the results of decisions about an answer. They outlast the answer, because the officer's own decision
    /// can be the act that ends it.
    func outcomes(of key: String, for visit: Visit) -> [Labels] {
        guard let place = place(of: key, for: visit) else { return [] }
        return kept[place].outcomes.sorted { $0.key < $1.key }.map(\.value)
    }

    private func place(of key: String, for visit: Visit) -> Int? {
        kept.firstIndex {
            $0.key == key && $0.owner == Owner(visit) && $0.path == visit.path && visit.now < $0.until
        }
    }

    /// Adds the result of a decision about a part of an answer.
    func note(_ outcome: Labels, about part: String, in key: String) {
        guard let place = kept.firstIndex(where: { $0.key == key }) else { return }
        kept[place].outcomes[part] = outcome
    }

    private func remove(_ key: String) { kept.removeAll { $0.key == key } }

    private func removeBeyondLimits(login: String) {
        if kept.count(where: { $0.owner.login == login }) > Self.answersOfOfficerMost,
            let oldest = kept.firstIndex(where: { $0.owner.login == login })
        {
            kept.remove(at: oldest)
        }
        // The newest answer stays, because the officer is about to read it.
        while kept.count > 1, kept.count > Self.answersMost || kept.reduce(0, { $0 + $1.size }) > Self.bytesMost {
            kept.removeFirst()
        }
    }

    /// Returns 128 random bits as hexadecimal digits.
    private static func newKey() -> String {
        var generator = SystemRandomNumberGenerator()
        let numbers: [UInt64] = [generator.next(), generator.next()]
        return numbers.map { number in
            let digits = String(number, radix: 16)
            return String(repeating: "0", count: 16 - digits.count) + digits
        }.joined()
    }
}
