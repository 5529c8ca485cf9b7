import Accounts
import Law
import Records
import StoreBase
import Synchronization
import Wire

/// Law with everything that the centre's store derives from the editions. Computed once for each set of editions.
struct CentreLaw: Sendable {
    private(set) var nation: NationLaw
    /// Rules by which the centre tells who is who.
    var persons: PersonLinkingState
    let catalogue: Catalogue
    /// States in which a conviction can be in force, by account type.
    let convictedStates: [String: Set<String>]
    private(set) var rules: AccountRules
    /// Follow-ups that come after another one in some account rule.
    let laterFollowUps: Set<AccountRule.FollowUp>
    private(set) var tables: [String: FactTable]
    private(set) var plans: [ObjectIdentifier: KindLookup]
    /// Account types that national rules read, with the card kinds of those tests that are not in `lastingTests`.
    private(set) var watchedTypes: [String: Set<String>]
    /// Tests that read accounts and are judged again after each change of them, by account type and card kind. Those
    /// about the entry of a whole case begin with a card.
    private(set) var lastingTests: [String: [String: [TestName]]]
    /// Lasting tests that also read entries of other cards, by account type. Tests of searches are left out.
    private(set) var probingTests: [String: [NationalTest]] = [:]
    /// Codes of the rules whose findings answers show beside account entries.
    private(set) var shownBeside: Set<String>
    let holding: HoldingRules
    /// Card kinds whose tests read the whereabouts of a person.
    private(set) var searchKinds: Set<String>
    /// Codes of all rules that have national tests.
    private(set) var testedCodes: Set<String>
    /// Tests that ask whom a card means in its matter, by account type.
    private(set) var meaningTests: [String: [NationalTest]] = [:]
    /// Code of the rule about decisions that can mean several persons.
    private(set) var unclearCode: String?
    /// Account types whose entries about persons belong to the number of a case, ascending.
    private(set) var caseTypes: [String]
    /// Fields, by card kind, that national rules read of records other than the one they judge.
    private(set) var askedOfOthers: [String: Set<FieldNumber>]
    /// References between cards, by kind.
    private(set) var references: [String: References]

    /// Card kinds that open proceedings.
    private(set) var openings: Set<String>
    /// Card kinds that are steps of proceedings, or can reopen them.
    private(set) var steps: Set<String>

    struct References: Sendable {
        /// Fields by which cards of the kind name others.
        var fields: [FieldNumber] = []
        /// Domains of search terms by which others name cards of the kind: `WN-2.start_ref`.
        var domains: [String] = []
        /// Domains by which others name the cards that those of the kind name.
        var domainsOfNamed: [String] = []
        /// Places in `domains` of opening cards whose steps rest on cards of the kind.
        var domainsOfResting: [Int] = []
    }

    /// Name of a test among those of a card kind.
    struct TestName: Equatable, Sendable {
        var code: String
        var path: String
    }

    /// Number that changes with the editions and the earlier registers. Batches prepared under another number are
    /// prepared again.
    var editions: Int { nation.senders.earlierRegisters << 32 + nation.enacted.count }

    init(_ nation: NationLaw, persons: PersonLinkingState) {
        self.nation = nation
        self.persons = persons
        let catalogue = nation.catalogue
        self.catalogue = catalogue
        let convictions = catalogue.allAccountTypes.filter { !$0.convicted.isEmpty }
        convictedStates = Dictionary(convictions.map { ($0.code, $0.convicted) }) { $0.union($1) }
        rules = AccountRules(catalogue: catalogue)
        let accountRules = catalogue.editions.flatMap(\.accountTypes).flatMap(\.rules)
        laterFollowUps = Set(accountRules.flatMap { $0.followUps.dropFirst() })
        tables = Dictionary(uniqueKeysWithValues: FactTable.all(of: catalogue).map { ($0.kind, $0) })
        plans = KindLookup.all(of: catalogue)
        askedOfOthers = catalogue.editions.reduce(into: [:]) { asked, edition in
            asked.merge(edition.askedOfOthers) { $0.union($1) }
        }
        // An earlier card that arrives late looks for the later cards by the key of their tests.
        for test in catalogue.editions.flatMap(\.nationalTests) {
            guard case .found(let search) = test.probe, search.isEarlier || test.isLasting, let key = search.key
            else { continue }
            askedOfOthers[test.kind, default: []].insert(key.own)
            if search.subject == nil, search.kind != test.kind {
                askedOfOthers[test.kind, default: []].formUnion(test.condition.fields)
            }
        }
        // A new card is compared with the earlier ones about its persons, whose accounts it can change.
        for cards in rules.earlierCards.values.joined() {
            askedOfOthers[cards.kind, default: []].formUnion(cards.fields)
        }
        let proceedings = catalogue.editions.flatMap(\.proceedings)
        openings = Set(proceedings.map(\.opening))
        steps = Set(proceedings.flatMap { $0.stepKinds + $0.validityCards.map(\.kind) })
        references = Self.references(in: catalogue)
        let tests = catalogue.editions.flatMap(\.nationalTests)
        watchedTypes = tests.reduce(into: [:]) { watched, test in
            let kinds: Set<String> = test.isAlwaysNoted ? [] : [test.kind]
            for type in test.accountTypes { watched[type, default: []].formUnion(kinds) }
        }
        shownBeside = Set(tests.filter(\.isShownBeside).map(\.code))
        holding = HoldingRules(catalogue)
        lastingTests = Self.lasting(tests)
        searchKinds = Set(tests.filter { $0.sighting != nil }.map(\.kind))
        testedCodes = Set(tests.map(\.code))
        unclearCode = tests.first { $0.probe == .unclear }?.code
        caseTypes = Set(catalogue.editions.flatMap(\.accountTypes).filter(\.hasCases).map(\.code)).sorted()
        for test in tests {
            for type in test.meant?.types ?? [] { meaningTests[type, default: []].append(test) }
        }
        for test in tests where test.isAlwaysNoted && !searchKinds.contains(test.kind) {
            for type in Set(test.watched + test.probedTypes) { probingTests[type, default: []].append(test) }
        }
    }

    private static func lasting(_ tests: [NationalTest]) -> [String: [String: [TestName]]] {
        var lasting: [String: [String: [TestName]]] = [:]
        for test in tests where test.isAlwaysNoted {
            let name = TestName(code: test.code, path: test.path)
            for type in test.accountTypes where lasting[type]?[test.kind]?.contains(name) != true {
                lasting[type, default: [:]][test.kind, default: []].append(name)
            }
        }
        return lasting
    }

    private static func references(in catalogue: Catalogue) -> [String: References] {
        var references: [String: References] = [:]
        var named: [String: Set<String>] = [:]
        for kind in catalogue.editions.flatMap(\.kinds) {
            for field in kind.fields where field.isKey {
                guard case .reference(let others) = field.type else { continue }
                named[kind.code, default: []].formUnion(others)
                if references[kind.code]?.fields.contains(field.number) != true {
                    references[kind.code, default: References()].fields.append(field.number)
                }
                let domain = kind.code + "." + field.path
                for other in others where references[other]?.domains.contains(domain) != true {
                    references[other, default: References()].domains.append(domain)
                }
            }
        }
        for (kind, others) in named {
            let domains = others.flatMap { references[$0]?.domains ?? [] }
            references[kind]?.domainsOfNamed = domains
        }
        for (kind, own) in references where !own.domains.isEmpty {
            let resting = catalogue.editions.flatMap { $0.fieldsResting(on: kind) }.map { $0.opening + "." + $0.path }
            references[kind]?.domainsOfResting = own.domains.indices.filter { resting.contains(own.domains[$0]) }
        }
        return references
    }

    /// Replaces the law after a decision.
    mutating func move(to nation: NationLaw) {
        let isOther = nation.enacted.count != self.nation.enacted.count
        self.nation = nation
        guard isOther else { return }
        self = CentreLaw(nation, persons: persons)
    }
}

extension AccountType {
    fileprivate var hasCases: Bool {
        rules.contains { rule in
            if case .key = rule.scope, case .party = rule.subject { true } else { false }
        }
    }
}

extension NationalTest {
    /// True if the test is judged again after each change of an account that it reads, also without a finding.
    fileprivate var isAlwaysNoted: Bool { isLasting && openKey == nil }
}

/// Law after the last commit, for preparers on other cores and for readers.
final class CentreLawHolder: Sendable {
    private let held: Mutex<CentreLaw>
    /// The same law for modules that use the store.
    let inForce: LawInForce

    init(_ law: CentreLaw) {
        held = Mutex(law)
        inForce = LawInForce(law.nation)
    }

    var current: CentreLaw { held.withLock { $0 } }

    func replace(with law: CentreLaw) {
        held.withLock { $0 = law }
        inForce.replace(with: law.nation)
    }
}
