import Contract
import Law

/// Search for a registered card with the same number, before a second one is registered.
extension CardDraft {
    /// Name of the hidden field with the number of the record that the officer was asked about.
    static let askedDuplicate = "asked~duplicate"

    /// Returns the number of a record that the officer must compare first; nil if there is none.
    func findDuplicate() async -> String? {
        for field in ownNumbers where typed.hasValue(field) {
            let query = ["number": typed[field.path], "kind": kind.code, "newest": "true", "limit": "5"]
            let found: RecordListAnswer? = try? await visit.node.ask(.listRecords, query: query)
            // A double click sends the same document again.
            let other = found?.records.first { $0.state != "cancelled" && $0.document != documentID }
            if let number = other?.provisional { return number == typed[Self.askedDuplicate] ? nil : number }
        }
        return nil
    }

    /// Returns the same while the officer is typing. A search reads thousands of records, so only another number than
    /// before leads to one.
    func duplicateWhileTyping() async -> String? {
        let former = visit.unsent.form(of: self)
        let isSame = ownNumbers.allSatisfy { typed[$0.path] == former?.typed[$0.path] ?? "" }
        return isSame ? former?.duplicate : await findDuplicate()
    }

    /// Numbers that the law allows on one card only, such as the registration number.
    var ownNumbers: [Field] {
        edition.nationPlan(of: kind.code).presence.compactMap { test in
            guard case .found(let search) = test.probe, search.kind == kind.code, let key = search.key,
                key.own == key.other, search.subject == nil, !search.isOfOtherSender, !search.isEarlier,
                search.equal.isEmpty, search.differing.isEmpty
            else { return nil }
            return kind.field(key.own)
        }
    }
}
