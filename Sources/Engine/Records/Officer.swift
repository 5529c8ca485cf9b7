package import Basics

/// A user account of a person or an API client, created by an order of the centre.
package struct Officer: Hashable, Sendable {
    /// The name to sign in with, such as `a.serikova`.
    package var login: String
    /// The full name.
    package var name: String
    package var post: String
    /// The office or agency that the officer belongs to.
    package var body: String
    /// The name of the role. `Contract.AccessTable` decides what the role may do. An unknown role may do nothing.
    package var role: String
    /// The territory whose node signs the officer in; empty for an officer of the centre.
    package var territory: String
    /// The login of the officer whom this one replaces during a leave; empty if there is none.
    package var deputyFor: String
    /// The first and last day on which the officer may sign in. There is no last day if `to` is nil.
    package var from: Day
    package var to: Day?
    package var isDisabled = false
    /// Id of the password and the TOTP secret, which only keyrings hold; empty if the officer has no password.
    package var credential: [UInt8] = []
    /// SHA-256 of the public key of the officer's client certificate; empty if there is none.
    package var certificateKey: [UInt8] = []
    package var tokens: [AgencyToken] = []
    /// The number of changes to this officer. A change that does not have the next number is outdated.
    package var revision: UInt32 = 1

    package init(
        login: String, name: String, post: String, body: String, role: String, territory: String,
        deputyFor: String = "", from: Day, to: Day? = nil
    ) {
        self.login = login
        self.name = name
        self.post = post
        self.body = body
        self.role = role
        self.territory = territory
        self.deputyFor = deputyFor
        self.from = from
        self.to = to
    }

    /// Name and post, as shown on printouts.
    package var nameWithPost: String { [name, post].filter { !$0.isEmpty }.joined(separator: ", ") }

    /// True if the officer may sign in on this day.
    package func isActive(on day: Day) -> Bool {
        !isDisabled && from <= day && to.map { day <= $0 } ?? true
    }
}

/// A token with which an agency's client calls the API. The client may only submit documents of one sender, and fetch
/// the answers to its requests.
package struct AgencyToken: Hashable, Sendable {
    /// SHA-256 of the token. The token itself is shown once and stored nowhere.
    package var hash: [UInt8]
    /// The only sender whose documents are accepted with this token.
    package var sender: String
    /// The last day on which the token is valid.
    package var to: Day

    package init(hash: [UInt8], sender: String, to: Day) {
        self.hash = hash
        self.sender = sender
        self.to = to
    }
}

/// A change to one officer. It contains the whole officer after the change.
package struct OfficerChange: Hashable, Sendable {
    /// The raw value is part of the entry and of the action in the audit log.
    package enum Verb: String, Hashable, Sendable, CaseIterable {
        case added
        case disabled
        /// The officer has a new password, a new TOTP secret, or both.
        case reset
        /// The officer has a new token.
        case token
    }

    /// Order number that marks a password change by the officer themselves. The TOTP secret stays.
    package static let ownPasswordAct = "own password"

    package var verb: Verb
    package var officer: Officer

    package init(_ verb: Verb, _ officer: Officer) {
        self.verb = verb
        self.officer = officer
    }
}

/// All officers of the cluster, built by applying all decisions in order.
package struct OfficerRegister: Hashable, Sendable {
    /// The officers by login.
    package private(set) var officers: [String: Officer] = [:]
    /// The official order of the last change to each officer, by login.
    package private(set) var acts: [String: Decision.Act] = [:]
    /// Keyed hashes that identify persons, by login. A stored officer can lack one.
    private var persons: [String: String] = [:]
    /// Expiry dates of client certificates, by login.
    private var certificateEnds: [String: Day] = [:]
    /// Logins by their lowercase form.
    private var spellings: [String: String] = [:]
    /// Logins whose password hash or TOTP secret is older than the last replacement of the CA.
    private var exposed: Set<String> = []
    /// True if every caller must be an officer. Until a decision says so, the system account on a node's own socket may
    /// use every operation.
    package private(set) var areRequired = false
    /// True if an officer's own order requires officers, and not only the end of setup.
    package private(set) var areRequiredByOrder = false
    /// True until a decision ends setup. No decision makes it true again.
    package private(set) var isInSetup = true

    package init() {}

    /// The officers in ascending order of logins.
    package var list: [Officer] { officers.values.sorted { $0.login < $1.login } }

    package func officer(_ login: String) -> Officer? { officers[login] }

    package func officer(inAnyCase login: String) -> Officer? { spellings[login.lowercased()].flatMap { officers[$0] } }

    /// True if the thief of a node of the centre may have the officer's password hash and TOTP secret.
    package func isExposed(_ login: String) -> Bool { exposed.contains(login) }

    /// Returns the officer whom the audit log or a card names, such as `officer:a.serikova`.
    package func officer(named name: String) -> Officer? { AuditedOfficer(name).login.flatMap { officers[$0] } }

    /// Returns the officer with this client certificate.
    package func officer(withCertificateKey key: [UInt8]) -> Officer? {
        key.isEmpty ? nil : list.first { $0.certificateKey == key }
    }

    /// Returns the last day of an officer's client certificate. Nil if there is none, or if its expiry date is not
    /// known: a stored decision can have only the key.
    package func certificateEnd(of officer: Officer) -> Day? {
        officer.certificateKey.isEmpty ? nil : certificateEnds[officer.login]
    }

    /// Returns the officer and the token with this hash.
    package func holder(ofToken hash: [UInt8]) -> (officer: Officer, token: AgencyToken)? {
        for officer in list {
            if let token = officer.tokens.first(where: { $0.hash == hash }) { return (officer, token) }
        }
        return nil
    }

    /// True if the two logins are known to belong to one person.
    package func areOnePerson(_ one: String, _ other: String) -> Bool {
        persons[one].map { $0 == persons[other] } ?? false
    }

    /// Returns the logins that are not linked to a person; empty until at least one login is linked. Each unlinked
    /// login may be a second login of another officer.
    package func unknownPersons(among logins: [String]) -> [String] {
        knowsPersons ? logins.filter { persons[$0] == nil } : []
    }

    /// True if one of the officers is the deputy of the other.
    package func areDeputyAndReplaced(_ one: String, _ other: String) -> Bool {
        officers[one]?.deputyFor == other || officers[other]?.deputyFor == one
    }

    /// True if the two logins are known to count as one officer.
    package func areOneOfficer(_ one: String, _ other: String) -> Bool {
        one == other || areOnePerson(one, other) || areDeputyAndReplaced(one, other)
    }

    /// True if at least one login is linked to a person.
    package var knowsPersons: Bool { !persons.isEmpty }

    /// Returns the keyed hash of the person who has a login; nil if the centre does not know the person.
    package func person(_ login: String) -> String? { persons[login] }

    /// Returns the number of officers of a role who can sign in on this day.
    package func active(role: String, on day: Day) -> Int {
        officers.values.count { $0.role == role && $0.isActive(on: day) }
    }

    /// True if a role has had a second officer. Disabled ones count, too, and those whose last day has passed.
    package func hasHadTwoOfficers(role: String, until day: Day) -> Bool {
        // An officer with a later first day may have been active before the day was changed.
        officers.values.count { $0.role == role && ($0.from <= day || $0.revision > 1) } >= 2
    }

    /// Returns the number of provably distinct persons of a role who can sign in on this day. Until the first login is
    /// linked to a person, each login counts as one.
    package func activePersons(role: String, on day: Day) -> Int {
        let active = officers.values.filter { $0.role == role && $0.isActive(on: day) }
        guard knowsPersons else { return active.count }
        return max(Set(active.compactMap { persons[$0.login] }).count, min(1, active.count))
    }

    /// True if the change was made without knowledge of a later change to the same officer.
    package func isOutdated(_ change: OfficerChange) -> Bool {
        change.officer.revision != (officers[change.officer.login]?.revision ?? 0) + 1
    }

    /// Keeps changes that the centre has lost in force at a territory. They do not advance the revision, so the
    /// centre's next change applies.
    package mutating func keep(lost decisions: [Decision]) {
        if decisions.contains(where: \.endsSetup) { isInSetup = false }
        let order = decisions.last { !$0.endsSetup && $0.matter.subject == Decision.Matter.endOfSetup.subject }
        if let order, order.matter.isStrictSetting { apply(order) }
        for decision in decisions {
            guard let lost = decision.officer else { continue }
            let revision = officers[lost.login]?.revision ?? 0
            guard lost.revision > revision else { continue }
            apply(decision)
            officers[lost.login]?.revision = revision
        }
    }

    package mutating func apply(_ decision: Decision) {
        switch decision.matter {
        case .officer(let change):
            officers[change.officer.login] = change.officer
            acts[change.officer.login] = decision.act
            spellings[change.officer.login.lowercased()] = change.officer.login
            if change.verb != .token, decision.act.number != OfficerChange.ownPasswordAct {
                exposed.remove(change.officer.login)
            }
        case .authorityReplaced: exposed = Set(officers.values.filter { !$0.credential.isEmpty }.map(\.login))
        case .officerPerson(let login, let mark): persons[login] = mark
        case .officerCertificate(let login, let until): certificateEnds[login] = until
        case .setting(.requiresOfficers, let isOn):
            areRequired = isOn
            if decision.endsSetup { isInSetup = false } else { areRequiredByOrder = isOn }
        default: return
        }
    }
}
