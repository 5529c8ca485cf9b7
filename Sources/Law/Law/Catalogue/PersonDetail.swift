/// A field of the block `PERSON` that finds a person or tells two persons apart, and never joins them.
///
/// The path identifies such a field. A role would be missing in the editions that centres have stored already.
package enum PersonDetail: String, Hashable, Sendable, CaseIterable {
    case documentSurname = "surname_orig"
    case documentName = "name_orig"
    case documentPatronymic = "patronymic_orig"
    case birthFrom = "birth_from"
    case birthTo = "birth_to"
    case birthRegion = "birth_place.region"
    case birthSettlement = "birth_place.settlement"
    case birthText = "birth_place.text"
    case fingerprints = "fingerprint_ref"

    /// - Parameter path: the path of a field, with or without the place of its block: `person.name_orig`.
    init?(path: String) {
        guard let detail = Self.allCases.first(where: { path == $0.rawValue || path.hasSuffix("." + $0.rawValue) })
        else { return nil }
        self = detail
    }
}

extension PartyIdentity {
    /// The name as the identity document writes it, with missing parts from the present name. Nil if the card has none.
    package var documentName: Name? {
        let parts = [PersonDetail.documentSurname, .documentName, .documentPatronymic].map(text)
        guard parts.contains(where: { $0 != nil }) else { return nil }
        return Name(
            surname: parts[0] ?? name?.surname ?? "", name: parts[1] ?? name?.name ?? "",
            patronymic: parts[2] ?? name?.patronymic ?? "")
    }

    /// The days on which a person with an unknown birth date can be born. Nil if the card states no limit.
    package var birthRange: ClosedRange<Day>? {
        func day(_ detail: PersonDetail) -> Day? { if case .day(let day)? = details[detail] { day } else { nil } }
        let (from, to) = (day(.birthFrom), day(.birthTo))
        guard from != nil || to != nil else { return nil }
        let (first, last) = (from ?? Day(.min), to ?? Day(.max))
        return min(first, last)...max(first, last)
    }

    package func text(_ detail: PersonDetail) -> String? {
        if case .text(let text)? = details[detail] { text } else { nil }
    }
}
