import Law

extension Catalogue {
    /// Returns the key of a form whose key or code is typed in any letter case. A key can also be typed in Cyrillic
    /// letters. A name that fits no form, or several, stays as it is.
    func formKey(typed name: String) -> String {
        let (forms, exact) = (editions.flatMap(\.forms), formKey(name))
        guard !name.isEmpty, !forms.contains(where: { $0.key == exact }) else { return exact }
        func latin(_ text: String) -> String { text.map { $0.isLetter ? Names.fold(String($0)) : String($0) }.joined() }
        let capitals = name.uppercased()
        var found = forms.filter { [$0.key, $0.code, $0.orderCode ?? ""].map { $0.uppercased() }.contains(capitals) }
        if found.isEmpty { found = forms.filter { latin($0.key) == latin(name) } }
        let keys = Set(found.map(\.key))
        return keys.count == 1 ? keys.first ?? name : name
    }
}
