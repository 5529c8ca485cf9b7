/// Groups the persons of a matter by the registers that name them. `CasePersons` treats the persons of a group alike,
/// and even a large matter has few groups. Questions about candidates therefore do not read every person.
struct CaseRoles {
    /// Account types on which a person has events that are not cancelled.
    struct Role: Hashable {
        var all: Set<String> = []
        /// Types on which a card of the inquiry or the search has opened the entry.
        var named: Set<String> = []
        /// Types on which a decision has opened the entry.
        var decided: Set<String> = []

        /// True if `CasePersons.candidates` counts a person with the other role against its limit.
        fileprivate func considers(_ other: Role, type: String) -> Bool {
            other.named.contains(type) || !decided.contains(type) && other.decided.contains(type)
        }
    }

    private var roles: [SubjectNumber: Role] = [:]
    private var groups: [Role: Set<SubjectNumber>] = [:]

    subscript(_ person: SubjectNumber) -> Role {
        get { roles[person] ?? Role() }
        set {
            let former = self[person]
            guard newValue != former else { return }
            groups[former]?.remove(person)
            if groups[former]?.isEmpty ?? false { groups[former] = nil }
            roles[person] = newValue.all.isEmpty ? nil : newValue
            if !newValue.all.isEmpty { groups[newValue, default: []].insert(person) }
        }
    }

    /// True if `CasePersons.candidates` returns anybody for a person with this role.
    func hasCandidates(for role: Role, type: String) -> Bool {
        groups.keys.contains { role.considers($0, type: type) && role.named.isDisjoint(with: $0.named) }
            && count { role.considers($0, type: type) } <= CasePersons.maxPersons
    }

    /// Returns the persons with an event on this type whom no card of the inquiry or the search names there.
    func strangers(type: String) -> [SubjectNumber] {
        groups.filter { $0.key.all.contains(type) && !$0.key.named.contains(type) }.flatMap(\.value).sorted()
    }

    /// The lists of candidates that exceed `CasePersons.maxPersons`. A change can affect all decisions.
    var exceededLimits: Set<[String]> {
        guard roles.count > CasePersons.maxPersons else { return [] }
        var exceeded: Set<[String]> = []
        for type in Set(groups.keys.flatMap(\.all)) {
            if count(where: { $0.named.contains(type) }) > CasePersons.maxPersons { exceeded.insert([type]) }
            if count(where: { Role().considers($0, type: type) }) > CasePersons.maxPersons {
                exceeded.insert([type, "decided"])
            }
        }
        return exceeded
    }

    /// True if `CasePersons.meaning` looks for namesakes among only some of the named persons.
    var hasTooManyNamed: Bool { count { !$0.named.isEmpty } > CasePersons.maxPersons }

    /// Returns the groups with which `CasePersons.meaning` compares each person, as the person of a decision or as a
    /// candidate. Persons who are compared with nobody are left out.
    func partners(of persons: Set<SubjectNumber>) -> [SubjectNumber: [Set<SubjectNumber>]] {
        var asking: [Role: Set<String>] = [:]
        for role in groups.keys {
            let types = role.all.subtracting(role.named).filter { hasCandidates(for: role, type: $0) }
            if !types.isEmpty { asking[role] = types }
        }
        guard !asking.isEmpty else { return [:] }
        func compares(_ role: Role, _ other: Role) -> Bool {
            guard let types = asking[role], role.named.isDisjoint(with: other.named) else { return false }
            return !other.named.isEmpty || types.contains { role.considers(other, type: $0) }
        }
        var found: [SubjectNumber: [Set<SubjectNumber>]] = [:]
        for person in persons {
            let own = self[person]
            let partners = groups.filter { compares(own, $0.key) || compares($0.key, own) }
            if !partners.isEmpty { found[person] = Array(partners.values) }
        }
        return found
    }

    private func count(where includes: (Role) -> Bool) -> Int {
        groups.reduce(0) { includes($1.key) ? $0 + $1.value.count : $0 }
    }
}
