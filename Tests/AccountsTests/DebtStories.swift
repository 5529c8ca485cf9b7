import Law

private func fine(_ more: (String, Value)...) -> Card {
    Card("AD-1", "A1", (more.isEmpty ? [text("outcome", "FINE")] : more) + [on("in_force", "2026-02-22")])
}

private func payment(_ name: String, _ state: String, _ more: (String, Value)...) -> Card {
    Card(
        "AD-2", name, [text("decision_ref", "S/A1"), text("state", state), on("due", "2026-03-25")] + more,
        parties: [:])
}

private func enforcement(_ day: String, _ more: (String, Value)..., name: String = "N1") -> Card {
    Card("ED-1", name, [text("document_kind", "ORDER"), on("opened", day)] + more)
}

private func enforcementEnds(_ ground: String, _ day: String, of name: String = "N1") -> Card {
    Card(
        "ED-2", "X-\(name)", [text("enforcement_ref", "S/" + name), text("end_ground", ground), on("date", day)],
        parties: [:])
}

private let ofFine = [text("document_kind", "ADM"), text("decision_ref", "S/A1")]

extension LifeStory {
    /// Lives of debtors, and of those who do not pay a fine.
    static let debts = [
        LifeStory("an alimony debtor is wanted and pays", ["14": ["PAID 2026-03-12"], "15": ["WANTED"]]) {
            [
                enforcement("2025-09-10"),
                Card("WN-1", "W1", [text("wanted_ground", "ALIM"), on("started", "2025-12-01")]),
                enforcementEnds("PAID", "2026-03-12"),
            ]
        },
        LifeStory("alimony is not paid; the document goes back to the creditor", ["14": ["RETURNED"]]) {
            [enforcement("2025-09-10"), enforcementEnds("RETURNED", "2026-03-12")]
        },
        LifeStory(
            "the creditor hands the document in again, and the debtor pays",
            ["14": ["PAID 2026-07-01", "REOPENED 2026-05-04"]]
        ) {
            [
                enforcement("2025-09-10"), enforcementEnds("RETURNED", "2026-03-12"),
                enforcement("2026-05-04", text("earlier_ref", "S/N1"), name: "N2"),
                enforcementEnds("PAID", "2026-07-01", of: "N2"),
            ]
        },
        LifeStory(
            "a fine is not paid in time; the agent collects it",
            ["6": ["PENALTY until 2027-05-12"], "14": ["PAID 2026-05-12", "PAID 2026-05-12"]]
        ) {
            [
                fine(), payment("B1", "UNPAID"), Card("ED-1", "N1", ofFine + [on("opened", "2026-04-20")]),
                enforcementEnds("PAID", "2026-05-12"),
            ]
        },
        LifeStory(
            "the agent returns a fine, and the debtor pays",
            ["6": ["PENALTY until 2027-07-01"], "14": ["PAID 2026-07-01", "PAID 2026-07-01"]]
        ) {
            [
                fine(), payment("B1", "UNPAID"), Card("ED-1", "N1", ofFine + [on("opened", "2026-04-20")]),
                enforcementEnds("RETURNED", "2026-05-12"), payment("B2", "PAID", on("paid", "2026-07-01")),
            ]
        },
        LifeStory("a debtor dies", ["14": ["ENDED 2026-03-12"]]) {
            [enforcement("2025-09-10"), enforcementEnds("ENDED", "2026-03-12")]
        },
        LifeStory("a fine is paid late", ["6": ["PENALTY until 2027-05-04"], "14": ["PAID 2026-05-04"]]) {
            [fine(), payment("B1", "UNPAID"), payment("B2", "PAID", on("paid", "2026-05-04"))]
        },
        LifeStory(
            "a fine is not paid; a court annuls it", ["6": ["ANNULLED 2026-05-04"], "14": ["ANNULLED 2026-05-04"]]
        ) {
            [
                fine(text("outcome", "NONE"), on("penalised_on", "2026-02-22"), on("annulled_on", "2026-05-04")),
                payment("B1", "UNPAID"),
            ]
        },
    ]
}
