/// Lookups across editions. A later edition has no effect before its first day, and an enacted edition can lack what
/// stored cards contain. So no single edition answers every question.
extension Catalogue {
    /// Returns the edition in force on a day, then the earlier ones, then the later ones, each nearest first.
    private func editions(around day: Day) -> [Edition] {
        let begun = max(1, editions.count { $0.from <= day })
        return editions[..<begun].reversed() + editions[begun...]
    }

    /// Looks something up in the edition in force on a day. If that edition lacks it, the nearest edition answers.
    package func find<Value>(on day: Day, _ lookup: (Edition) -> Value?) -> Value? {
        if let found = lookup(edition(on: day)) { return found }
        for edition in editions(around: day).dropFirst() {
            if let found = lookup(edition) { return found }
        }
        return nil
    }

    /// Returns the key of the form that a person names by its key or by its code, such as `2-Ж`. A name that fits no
    /// form, or several, stays as it is.
    package func formKey(_ name: String) -> String {
        let forms = editions.flatMap(\.forms)
        guard !name.isEmpty, !forms.contains(where: { $0.key == name }) else { return name }
        let keys = Set(forms.filter { $0.code == name || $0.orderCode == name }.map(\.key))
        return keys.count == 1 ? keys.first ?? name : name
    }

    /// Looks something up in the last edition that has it. For facts that no edition changes, and for words.
    package func findLast<Value>(_ lookup: (Edition) -> Value?) -> Value? {
        find(on: newest.from, lookup)
    }

    /// Returns the items of the edition in force on a day, and then those that only other editions have.
    ///
    /// - Parameter day: nil to begin with the last edition.
    package func all<Item>(_ items: (Edition) -> [Item], by code: (Item) -> String, on day: Day? = nil) -> [Item] {
        var found: [Item] = []
        for edition in editions(around: day ?? newest.from) {
            let known = Set(found.map(code))
            found += items(edition).filter { !known.contains(code($0)) }
        }
        return found
    }

    /// Card kinds of all editions.
    package var allKinds: [CardKind] { all(\.kinds, by: \.code) }

    /// Account types of all editions. A code can have several types, each with its own days.
    package var allAccountTypes: [AccountType] { all(\.accountTypes, by: \.code) }

    /// Returns the kind by which a stored record is read: it has every field that the record's documents can contain.
    ///
    /// - Parameter written: first days of the editions under which the documents were registered.
    package func kind(_ code: String, writtenUnder written: [Day]) -> CardKind? {
        let kinds = Set(written).sorted().compactMap { edition(on: $0).kind(code) }
        guard let last = kinds.last else { return nil }
        var dropped: [Field] = []
        // A text stays sealed in the record if one of its editions sealed it.
        var sealed: Set<FieldNumber> = []
        for field in kinds.dropLast().flatMap(\.fields) {
            if last.field(field.number) == nil {
                if !dropped.contains(where: { $0.number == field.number }) { dropped.append(field) }
            } else if field.placement == .text, last.placement(of: field.number) == .clear {
                sealed.insert(field.number)
            }
        }
        guard !dropped.isEmpty || !sealed.isEmpty else { return last }
        let fields = last.fields.map { field in
            var field = field
            if sealed.contains(field.number) { (field.placement, field.isSealedByDefault) = (.text, true) }
            return field
        }
        return CardKind(
            code: code, labels: last.labels, fields: fields + dropped, term: last.term,
            dictionary: last.dictionary, rules: last.rules, example: last.example, termStarts: last.termStarts)
    }

    /// Returns the words of a finding by the rule that was in force on a day.
    package func problem(_ code: String, path: String, on day: Day) -> Problem {
        (find(on: day) { $0.rule(code) == nil ? nil : $0 } ?? newest).problem(code, path: path)
    }
}
