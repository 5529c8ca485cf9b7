import Law

private func person(_ status: String, _ day: String) -> Card {
    Card("CR-2", "P-\(status)", [text("case_no", "75-1"), text("status", status), on("doc_date", day)])
}

private func court(_ outcome: String, _ day: String, _ more: [(String, Value)] = []) -> Card {
    Card(
        "CT-1", "C-\(day)",
        [
            text("case_no", "75-1"), text("outcome", outcome), on("court.act_date", day), on("court.in_force", day),
        ] + more)
}

private func search(_ ground: String, _ day: String) -> Card {
    Card("WN-1", "W1", [text("wanted_ground", ground), on("started", day)])
}

private func searchEnds(_ outcome: String, _ day: String) -> Card {
    Card("WN-2", "E1", [text("start_ref", "S/W1"), text("outcome", outcome), on("date", day)], parties: [:])
}

private func abroad(_ name: String, _ day: String, _ more: [(String, Value)] = []) -> Card {
    Card("FC-1", name, [text("stage", "PROS"), on("doc_date", day), text("foreign_case_no", "RU-77-1")] + more)
}

private let prison = [text("sentence_kind", "PRISON"), ("sentence_months", Value.integer(24))]

extension LifeStory {
    /// Lives about which several bodies hand in cards.
    static let mixed = [
        LifeStory("the victim of a fight is accused of it; acquitted", ["1": ["ACQ 2025-06-02"]]) {
            [person("VICT", "2025-02-05"), person("ACCU", "2025-03-05"), court("ACQ", "2025-06-02")]
        },
        LifeStory(
            "convicted in his absence; caught; a new trial acquits",
            ["1": ["ACQ 2026-04-06"], "3": ["DETAINED 2025-11-03"]]
        ) {
            [
                person("DEF", "2025-02-05"), search("COURT", "2025-03-10"),
                court("CONV", "2025-05-05", prison), searchEnds("DETAINED", "2025-11-03"),
                court("RETURN", "2025-12-01"), court("ACQ", "2026-04-06"),
            ]
        },
        LifeStory(
            "tried and cleared abroad; wanted and convicted at home",
            ["1": ["CONV"], "3": ["DETAINED 2025-10-01"], "6-2": ["CLEARED 2025-09-24"]]
        ) {
            [
                person("SUSP", "2025-01-15"), search("INQ", "2025-02-03"),
                abroad("B1", "2025-02-24"), abroad("B2", "2025-09-24", [on("cleared", "2025-09-24")]),
                searchEnds("DETAINED", "2025-10-01"), court("CONV", "2025-12-01", prison),
            ]
        },
        LifeStory(
            "loses the driving licence, drives, and causes an accident",
            [
                "1": ["CONV"], "6": ["PENALTY until 2028-02-22"],
                "8": ["DEPRIVED until 2027-02-22", "DEPRIVED until 2028-07-06"],
            ]
        ) {
            [
                Card(
                    "AD-1", "A1",
                    [
                        text("outcome", "DEPR"), text("deprivation.kind", "DRIVE"), on("in_force", "2026-02-22"),
                        on("deprivation.until", "2027-02-22"),
                    ]), person("SUSP", "2026-05-06"),
                court(
                    "CONV", "2026-07-06",
                    [text("deprivation.kind", "DRIVE"), on("deprivation.until", "2028-07-06")]),
            ]
        },
        LifeStory(
            "a namesake is suspected and sought; the officer takes both back",
            ["1": ["CANCELLED"], "3": ["CANCEL 2025-11-10"]]
        ) {
            [person("SUSP", "2025-10-08").cancelled, search("INQ", "2025-10-20"), searchEnds("CANCEL", "2025-11-10")]
        },
        LifeStory(
            "an incapable woman gets lost; a hospital recognises her",
            ["7": ["INCAP"], "16-2": ["FOUND-A 2026-05-12"], "16-3": ["IDENT 2026-05-12"]]
        ) {
            [
                Card(
                    "CV-1", "V1",
                    [
                        text("capacity", "INCAP"), on("court.act_date", "2024-01-15"),
                        on("court.in_force", "2024-02-16"),
                    ]), Card("MS-1", "M1", [text("missing_kind", "LOST"), on("doc_date", "2026-05-04")]),
                Card("UP-1", "U1", [on("found_at", "2026-05-05")], parties: [:]),
                Card(
                    "UP-2", "U2", [text("start_ref", "S/U1"), text("missing_ref", "S/M1"), on("date", "2026-05-12")]),
            ]
        },
        LifeStory(
            "the child grows up, and the alimony ends; the search for the father is called off",
            ["14": ["ENDED 2026-03-12"], "15": ["CANCEL 2026-03-13"]]
        ) {
            [
                Card("ED-1", "N1", [text("document_kind", "ORDER"), on("opened", "2025-09-10")]),
                search("ALIM", "2025-12-01"),
                Card(
                    "ED-2", "X1",
                    [text("enforcement_ref", "S/N1"), text("end_ground", "ENDED"), on("date", "2026-03-12")],
                    parties: [:]), searchEnds("CANCEL", "2026-03-13"),
            ]
        },
        LifeStory(
            "an official is punished, then dismissed; a court annuls both",
            ["11-1": ["ANNULLED 2026-02-02"], "12": ["ANNULLED 2026-02-02"]]
        ) {
            ["DS-1", "DS-2"].map {
                Card($0, "O-" + $0, [on("order_date", "2025-04-28"), on("annulled.on", "2026-02-02")])
            }
        },
    ]
}
