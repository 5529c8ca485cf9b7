import Accounts
import Law

/// Something stored on which a watched person, or the description of a notice, can depend.
enum WatchInput: Hashable {
    /// The cards, the person and the register entries of a subject.
    case subject(SubjectNumber)
    /// The entries, holds and findings of the record with this anchor.
    case record(Int64)
    /// The events and holds of all scopes with this sealed key.
    case scope(String)
    /// The cards with this case number.
    case caseNumber(String)
}

/// Changes of one transaction that can concern the watch list.
///
/// A note holds no values, because the list rereads what depends on it. A redundant note therefore costs only a read.
struct WatchChanges {
    /// Hashes of the changed inputs.
    private(set) var inputs: [Int] = []
    /// Derived scopes with an open search.
    private(set) var searches: Set<AccountScope> = []
    /// Subjects whose cards, persons or searches have changed.
    private(set) var subjects: Set<SubjectNumber> = []
    /// True if the description of any notice can have changed.
    var renewsVersions = false
    /// True if other tables hold the persons or the registers now.
    var isEverything = false
    var hasDestroyed = false

    var isEmpty: Bool { inputs.isEmpty && !renewsVersions && !isEverything && !hasDestroyed }

    mutating func note(_ input: WatchInput) { inputs.append(input.hashValue) }

    mutating func note(subjects changed: some Sequence<SubjectNumber>) {
        for subject in changed where subjects.insert(subject).inserted { note(.subject(subject)) }
    }

    /// Notes a record with the case that it names.
    mutating func note(_ record: DescribedRecord, anchor: Int64) {
        note(.record(anchor))
        if let number = record.caseNumber { note(.caseNumber(number)) }
    }

    /// Notes a record whose holds have changed. An end card without articles tells no offence, so the other wanted
    /// persons of its case are not reread. The caller notes the scopes that the holds concern.
    mutating func note(holdsOf record: DescribedRecord, anchor: Int64) {
        let isEnd = !record.judgingEdition.nationPlan(of: record.kind.code).evidenceByEnds.isEmpty
        if isEnd, record.kind.field(path: "articles") == nil { return note(.record(anchor)) }
        note(record, anchor: anchor)
    }

    /// Notes a record with its present and former subjects. A card about one person does not tell the offence of
    /// another, so the other wanted persons of its case are not reread.
    mutating func note(_ record: DescribedRecord, previous: DescribedRecord?, anchor: Int64, subjects: [SubjectNumber])
    {
        note(subjects: subjects)
        guard record.kind.field(path: "person.surname") == nil else { return note(.record(anchor)) }
        note(record, anchor: anchor)
        if let previous { note(previous, anchor: anchor) }
    }

    /// Notes a sealed scope whose entries were derived from these events.
    mutating func note(_ scope: AccountScope, events: [AccountEvent], entries: [AccountEntry]) {
        let isSearch = events.contains { $0.state == StoredAccount.wanted }
        note(scope, subjects: events.compactMap(\.concerns.subject), isSearch: isSearch, entries: entries)
    }

    /// Notes a sealed scope in which the entries of these subjects were derived.
    mutating func note(_ scope: AccountScope, subjects: [SubjectNumber], isSearch: Bool, entries: [AccountEntry]) {
        note(.scope(scope.key))
        for subject in subjects {
            if isSearch { note(subjects: [subject]) } else { note(.subject(subject)) }
        }
        guard entries.contains(where: { StoredAccount($0).isOpenSearch }) else { return }
        searches.insert(scope)
    }
}

extension DescribedRecord {
    var caseNumber: String? { kind.field(role: .caseNumber).flatMap { values.text($0.number) } }
}
