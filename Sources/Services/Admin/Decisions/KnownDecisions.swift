import Contract
import Law
package import NodeBase
package import Records
package import Storage
package import StoreBase
import Wire

/// Answers of any node about the decisions that it knows.
extension LawInForce {
    var senderAnswers: [SenderAnswer] {
        let today = SystemClock.today
        return current.senders.list.map { SenderAnswer($0, on: today) }
    }

    var configAnswer: ConfigAnswer { ConfigAnswer(isInSetup: current.isInSetup, isOn: current.isOn) }

    func officerAnswers(suspended: Set<String>) -> [OfficerAnswer] {
        let register = current.officers
        return register.list.compactMap { officer in
            var answer = register.acts[officer.login].map { OfficerAnswer(officer, $0, in: register) }
            answer?.isSuspended = suspended.contains(officer.login)
            return answer
        }
    }

    var editionAnswers: [EditionAnswer] {
        let law = current
        return law.catalogue.editions.map { edition in
            let lost = law.lost.last { $0.editionText?.from == edition.from }
            let enacted = law.enacted.last { $0.from == edition.from && lost == nil }
            let act = lost?.act ?? enacted?.act
            return EditionAnswer(
                from: edition.from.text, kinds: UInt64(edition.kinds.count), rules: UInt64(edition.rules.count),
                act: act?.number, date: act?.date.text, changed: enacted?.kept ?? [])
        }
    }

    /// Warnings for `esep cluster check` about editions whose changes do not fit the present text of the law.
    var renewalWarnings: [String] {
        current.unrenewed.map { day in
            let warning: Sentence = """
                The edition from \(day.text) lacks the rules that this release has added, because its own changes do \
                not fit them. Run `esep catalogue export` without a node, repeat the changes in those files, and enact \
                them from a later day.
                """
            return warning.text
        }
    }

    func editionFiles(on day: Day, decisions: [Decision]) -> EditionFilesAnswer {
        let from = catalogue.edition(on: day).from
        // A later decision has replaced an earlier one with the same first day.
        for decision in (decisions + current.lost).reversed() {
            if case .editionEnacted(let text) = decision.matter, text.from == from {
                return EditionFilesAnswer(NationLaw.source(of: text).source)
            }
        }
        let own = EditionSource.embedded()
        return EditionFilesAnswer(own.first { $0.from == from } ?? EditionSource(from: from, files: [:]))
    }
}

/// Operations that show the decisions of the centre, as far as a node knows them.
package struct KnownDecisions {
    /// Name for the error of a closure. The compiler does not count such an error as a use of its import.
    package typealias Failure = StorageError

    let law: LawInForce
    /// Returns the decisions in the node's store that are in force.
    let stored: @Sendable () throws(Failure) -> [Decision]

    package init(law: LawInForce, stored: @escaping @Sendable () throws(Failure) -> [Decision]) {
        self.law = law
        self.stored = stored
    }

    /// - Parameter suspended: returns the logins that are suspended at this node.
    package func add(to handlers: inout Handlers, suspended: @escaping @Sendable () -> Set<String> = { [] }) {
        handlers[.listSenders] = { _ throws(NodeError) in .list(law.senderAnswers) }
        handlers[.listOfficers] = { _ throws(NodeError) in .list(law.officerAnswers(suspended: suspended())) }
        handlers[.showConfig] = { _ throws(NodeError) in .value(law.configAnswer) }
        handlers[.listEditions] = { _ throws(NodeError) in .list(law.editionAnswers) }
        handlers[.showEdition] = { call throws(NodeError) in
            let day = try call.day("at") ?? SystemClock.today
            let decisions = try NodeError.translated(stored())
            return .value(law.editionFiles(on: day, decisions: decisions))
        }
    }
}

extension EditionFilesAnswer {
    fileprivate init(_ source: EditionSource) {
        let files = source.files.sorted { $0.key < $1.key }
        self.init(from: source.from.text, files: files.map { EditionFile($0.key, $0.value) })
    }
}

extension EditionFile {
    fileprivate init(_ name: String, _ bytes: [UInt8]) {
        self.init(name: name, text: String(decoding: bytes, as: UTF8.self))
    }
}

extension SenderAnswer {
    init(_ sender: SenderRegister.Sender, on day: Day) {
        let duty = sender.duties.last { $0.from <= day } ?? sender.duties.last
        self.init(
            code: sender.code, name: sender.name,
            certificates: sender.certificates.map { held in
                Certificate(
                    id: held.certificate.id, from: held.certificate.from.text, to: held.certificate.to.text,
                    revoked: held.revoked?.number)
            }, owes: duty?.kinds ?? [], territory: duty?.territory ?? "", before: sender.earlierUntil?.text,
            act: sender.act.number, date: sender.act.date.text, basis: sender.act.basis)
        closed = sender.closedLoad.map { ClosedLoadAnswer($0) }
        review = sender.needsReview ? Self.automatic : nil
    }
}
