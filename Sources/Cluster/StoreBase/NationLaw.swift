import Dispatch
package import Law
package import Records
import Synchronization
package import Vault
import Wire

/// Law that a node applies: the program's editions, changed by the nation's decisions in their order. Each start
/// applies the decisions again. The type is a value, so an undone turn only drops its copy.
package struct NationLaw: Sendable {
    package private(set) var catalogue: Catalogue
    package private(set) var senders = SenderRegister()
    package private(set) var placed = FiledReports()
    package private(set) var successions = Successions()
    package private(set) var closures = SignedClosures()
    package private(set) var officers = OfficerRegister()
    package private(set) var approvals = ApprovalRegister()
    package private(set) var personal = PersonalRegister()
    package private(set) var authority = AuthorityRegister()
    /// Connected resources of the information exchange, by code.
    package private(set) var resources: [String: ResourceConnection] = [:]
    /// True if reads of personal data need no basis. A decision can change this.
    package private(set) var answersLooksWithoutBasis = true
    /// Number of applied decisions. A value derived from the law is outdated if this number has changed.
    package private(set) var generation = 0
    /// Acts that enacted editions, in the order of the decisions.
    package private(set) var enacted: [Enacted] = []
    /// Editions that the centre has lost. They stay in force at a territory, because its cards need them.
    package private(set) var lost: [Decision] = []
    private let cluster: [UInt8]
    /// Keys that may sign the next decision.
    private var authorities: [SenderKey]
    /// Keys that each replacement has ended.
    private var earlierAuthorities: [[SenderKey]] = []
    /// Editions that `prepare(for:)` has loaded and that no decision has enacted yet.
    private var prepared: [PreparedEdition] = []

    /// Edition of a decision, with the names of the texts that it keeps (`Enacted.kept`).
    private struct PreparedEdition: Sendable {
        var text: EditionText
        var kept: [String]
        var edition: Edition
    }

    package struct Enacted: Hashable, Sendable {
        package var from: Day
        package var act: Decision.Act
        /// Texts that the nation changed in the text of an earlier release: `rules.json V303`. All others follow the
        /// present release.
        package var kept: [String] = []
    }

    /// Reason why a decision has no effect.
    package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
        package var code: String
        package var reason: String
        package var remedy: String

        package var description: String { "\(reason) (\(remedy))" }
    }

    /// - Parameters:
    ///   - catalogue: the program's own editions.
    ///   - authorities: keys that may sign decisions until one replaces the authority. Without keys, every decision is
    ///     refused.
    package init(catalogue: Catalogue, cluster: [UInt8], authorities: [SenderKey]) {
        self.catalogue = catalogue
        self.cluster = cluster
        self.authorities = authorities
    }

    /// First days of the editions that keep the text of an earlier release, because the present text does not fit the
    /// nation's changes.
    package var unrenewed: [Day] { catalogue.editions.filter(\.isOfEarlierRelease).map(\.from) }

    /// Loads the editions in these decisions on several threads. A start applies all decisions one after the other, and
    /// after ten years many of them have an edition.
    package mutating func prepare(for decisions: [Decision]) {
        let texts = decisions.compactMap { if case .editionEnacted(let text) = $0.matter { text } else { nil } }
        guard texts.count > 1 else { return }
        let loaded = Mutex<[PreparedEdition]>([])
        DispatchQueue.concurrentPerform(iterations: texts.count) { place in
            let (source, kept) = Self.source(of: texts[place])
            // A defect is reported when the decision is applied.
            guard let edition = try? RecentEditions.load(source) else { return }
            loaded.withLock { $0.append(PreparedEdition(text: texts[place], kept: kept, edition: edition)) }
        }
        prepared = loaded.withLock { $0 }
    }

    /// Returns the files of an enacted edition, renewed to the present text as far as it fits.
    package static func source(of text: EditionText) -> (source: EditionSource, kept: [String]) {
        EditionSource(text).renewed()
    }

    /// Checks and applies a new decision of the centre, or throws the reason why it has no effect.
    ///
    /// - Parameters:
    ///   - proven: true if the centre has accepted the edition in the decision before. It is then only loaded.
    ///   - isVerified: true if the caller has verified the signature.
    ///   - today: editions that begin later can be replaced. Nil if none can.
    package mutating func take(
        _ decision: Decision, proven: Bool = false, isVerified: Bool = false, on today: Day? = nil
    ) throws(Refusal) {
        if !isVerified { try requireSignature(of: decision) }
        try check(decision)
        if !proven, let text = decision.editionText { try requireSound(text, on: today) }
        try apply(decision)
    }

    /// Applies a stored decision that had effect in this store. Only its signature is checked, so a stricter check of
    /// new decisions cannot remove its effect.
    ///
    /// - Parameter isVerified: true if an earlier run has verified the signature (`VerifiedDecisions`).
    package mutating func replay(_ decision: Decision, isVerified: Bool = false) throws(Refusal) {
        if !isVerified { try requireSignature(of: decision) }
        try apply(decision)
    }

    /// Applies a decision that the centre has accepted, and that has had no effect at this territory yet. The centre
    /// can have checked it by the rules of an earlier release, so only its signature and its order are checked.
    package mutating func takeFromCentre(_ decision: Decision) throws(Refusal) {
        try requireSignature(of: decision)
        try requireCurrent(decision.matter)
        if case .personal(let act) = decision.matter, !followsInOrder(act) { try requireAllowed(act) }
        try apply(decision)
    }

    private func requireSignature(of decision: Decision) throws(Refusal) {
        guard !isSigned(decision, by: authorities) else { return }
        if isSigned(decision) {
            // The leader signs with its former key until it restarts with the new one.
            throw Refusal(
                code: "decision-signature",
                reason: "an earlier authority has signed the decision, because the nodes are changing to a new one",
                remedy: "try again in a minute")
        }
        throw Refusal(
            code: "decision-signature", reason: "the decision is not signed by this cluster's authority",
            remedy: "make it at the centre, with `esep catalogue enact` or `esep sender`")
    }

    /// Throws if a new decision is not allowed.
    private func check(_ decision: Decision) throws(Refusal) {
        guard !decision.act.number.isEmpty else {
            throw Refusal(
                code: "decision-act", reason: "the act has no number", remedy: "give the act's number with --act")
        }
        if case .reportPlaced(let report) = decision.matter, placed.lacksNote(report) {
            throw Refusal(
                code: "V906", reason: "\(report.form) of \(report.period) was placed with other figures",
                remedy: "say with --note why they changed")
        }
        try requireCurrent(decision.matter)
        if case .personal(let act) = decision.matter { try requireAllowed(act) }
    }

    private func requireAllowed(_ act: PersonalAct) throws(Refusal) {
        guard let refusal = personal.refusal(of: act) else { return }
        throw Refusal(code: refusal.code, reason: refusal.reason, remedy: refusal.remedy)
    }

    /// True if an order opens the next restriction case, or continues a case from its present state.
    private func followsInOrder(_ act: PersonalAct) -> Bool {
        switch act.verb {
        case .block, .hold: act.number == personal.next
        case .unblock, .destroy: personal.matters[act.number]?.state == .blocked
        case .release: personal.matters[act.number]?.state == .held
        }
    }

    /// - Throws: only if the decision has an edition that does not load. The law is then unchanged.
    private mutating func apply(_ decision: Decision) throws(Refusal) {
        if let text = decision.editionText { try enact(text, decision.act) }
        senders.apply(decision)
        placed.apply(decision)
        successions.apply(decision)
        closures.apply(decision)
        officers.apply(decision)
        approvals.apply(decision)
        personal.apply(decision)
        authority.apply(decision)
        if case .resourceConnected(let resource) = decision.matter { resources[resource.code] = resource }
        if case .resourceDisconnected(let code) = decision.matter { resources[code] = nil }
        if case .authorityReplaced(let change) = decision.matter {
            earlierAuthorities.append(authorities)
            authorities = [try? SenderKey(subjectPublicKeyInfo: change.key)].compactMap(\.self)
        }
        if case .setting(.answersLooksWithoutBasis, let isOn) = decision.matter { answersLooksWithoutBasis = isOn }
        generation += 1
    }

    /// True until a decision ends the cluster's setup.
    package var isInSetup: Bool { officers.isInSetup }

    /// Returns whether the nation's decisions have left a setting on.
    package func isOn(_ setting: Setting) -> Bool {
        switch setting {
        case .takesUnregisteredSenders: senders.takesUnregistered
        case .answersLooksWithoutBasis: answersLooksWithoutBasis
        case .requiresOfficers: officers.areRequired
        case .requiresLoadApproval: senders.requiresLoadApproval
        case .requiresArticlePrefix: senders.requiresArticlePrefix
        }
    }

    /// Returns true if this cluster's authority, or an earlier one, has signed the decision.
    ///
    /// - Parameters:
    ///   - replacements: number of replacements whose former authorities do not count.
    ///   - lost: replacements that the centre has lost. Their authorities count, too.
    package func isSigned(
        _ decision: Decision, afterReplacements replacements: Int = 0, orBy lost: [AuthorityChange] = []
    ) -> Bool {
        let later = lost.compactMap { try? SenderKey(subjectPublicKeyInfo: $0.key) }
        return isSigned(decision, by: authorities + earlierAuthorities.dropFirst(replacements).joined() + later)
    }

    private func isSigned(_ decision: Decision, by keys: [SenderKey]) -> Bool {
        let signed = DecisionCodec.signed(decision, cluster: cluster)
        return keys.contains { $0.verifies(decision.signature, over: signed) }
    }

    /// Throws if a change was made without knowledge of a later one. Two officers can act at the same moment.
    private func requireCurrent(_ matter: Decision.Matter) throws(Refusal) {
        let isOutdated =
            switch matter {
            case .officer(let change): officers.isOutdated(change)
            case .approval(let step): approvals.isOutdated(step)
            case .authorityReplaced(let change): change.number != authority.next
            default: false
            }
        guard isOutdated else { return }
        throw Refusal(
            code: "outdated", reason: "another officer has changed this meanwhile",
            remedy: "look at the present state, then repeat the command if it is still needed")
    }

    private func requireSound(_ text: EditionText, on today: Day?) throws(Refusal) {
        let source = EditionSource(text)
        // The log can hold an edition that an earlier release has checked. Territories can have its cards already.
        guard !source.isOfEarlierRelease else { return }
        do throws(CatalogueDefect) {
            try EditionValidator(source: source, base: catalogue, today: today).requireSound()
        } catch {
            throw Refusal(code: "edition", reason: error.sentence, remedy: error.remedy)
        }
    }

    private mutating func enact(_ text: EditionText, _ act: Decision.Act) throws(Refusal) {
        let (kept, edition): ([String], Edition)
        if let place = prepared.firstIndex(where: { $0.text == text }) {
            let ready = prepared.remove(at: place)
            (kept, edition) = (ready.kept, ready.edition)
        } else {
            (kept, edition) = try load(text)
        }
        catalogue = catalogue.adding(edition)
        enacted.append(Enacted(from: text.from, act: act, kept: kept))
        addLost { $0 == text.from }
    }

    private func load(_ text: EditionText) throws(Refusal) -> (kept: [String], edition: Edition) {
        let (source, kept) = Self.source(of: text)
        do throws(CatalogueDefect) {
            return (kept, try RecentEditions.load(source))
        } catch {
            throw Refusal(code: "edition", reason: error.sentence, remedy: error.remedy)
        }
    }
}

/// Decisions that the centre has lost (design, "Centre behind").
extension NationLaw {
    /// Keeps lost limits of access in force, and lost editions until an enacted edition can read their cards.
    package mutating func keep(lost decisions: [Decision]) {
        var replacements: [AuthorityChange] = []
        var signed: [Decision] = []
        for decision in decisions where isSigned(decision, orBy: replacements) {
            if let change = decision.authorityChange { replacements.append(change) } else { signed.append(decision) }
        }
        if !signed.isEmpty { keepAccess(signed) }
        lost += signed.filter { $0.editionText != nil }
        guard !lost.isEmpty else { return }
        addLost { _ in true }
        generation += 1
    }

    /// Keeps officers, strict settings, revocations and closed loads as they were before the loss. By bundle, the
    /// centre's repetition can take weeks.
    private mutating func keepAccess(_ decisions: [Decision]) {
        officers.keep(lost: decisions)
        var settings: [Setting: Decision] = [:]
        for decision in decisions {
            if case .setting(let setting, _) = decision.matter { settings[setting] = decision }
            if case .senderRevoked = decision.matter { senders.apply(decision) }
            if case .loadClosed = decision.matter { senders.apply(decision) }
        }
        for (setting, decision) in settings where decision.matter.isStrictSetting {
            senders.apply(decision)
            officers.apply(decision)
            if setting == .answersLooksWithoutBasis { answersLooksWithoutBasis = false }
        }
        generation += 1
    }

    /// Adds the lost editions of these first days to the catalogue, and forgets those that it does not need.
    private mutating func addLost(from isWanted: (Day) -> Bool) {
        var needed: [Decision] = []
        for decision in lost {
            if let text = decision.editionText, isWanted(text.from) {
                // This program has no cards of an edition that it cannot load.
                guard let edition = try? load(text).edition, !catalogue.readsCards(of: edition) else {
                    continue
                }
                catalogue = catalogue.adding(edition)
            }
            needed.append(decision)
        }
        lost = needed
    }

    /// Returns true if the catalogue can read every card that was registered under an edition.
    package func readsCards(of text: EditionText) -> Bool {
        (try? load(text).edition).map(catalogue.readsCards) ?? false
    }

    /// Throws if an edition that unites two others has a defect.
    package func requireSound(uniting text: EditionText) throws(Refusal) {
        do throws(CatalogueDefect) {
            try EditionValidator(uniting: Self.source(of: text).source, in: catalogue).requireSound()
        } catch {
            throw Refusal(code: "edition", reason: error.sentence, remedy: error.remedy)
        }
    }

    /// Throws if an edition could not read the cards of the edition that has the same first day.
    package func requireReplaceable(by text: EditionText) throws(Refusal) {
        guard let defect = catalogue.defect(ofReplacingBy: try load(text).edition) else { return }
        throw Refusal(code: "edition", reason: defect.sentence, remedy: defect.remedy)
    }
}

extension EditionValidator {
    /// Checks an edition that unites a lost one with a later act. It can replace an edition that has begun. Later
    /// editions do not count: they can have begun too, and the centre names their gaps afterwards.
    package init(uniting source: EditionSource, in catalogue: Catalogue) {
        let count = max(1, catalogue.editions.count { $0.from <= source.from })
        let base = Catalogue(editions: Array(catalogue.editions.prefix(count)))
        self.init(source: source, base: base, today: source.from.adding(days: -1))
    }
}

extension EditionSource {
    package init(_ text: EditionText) {
        self.init(from: text.from, files: Dictionary(text.files.map { ($0.name, $0.bytes) }) { first, _ in first })
    }

    /// Edition in the form that a decision contains.
    package var text: EditionText {
        EditionText(
            from: from, files: files.keys.sorted().map { EditionText.File(name: $0, bytes: files[$0] ?? []) })
    }
}
