package import Law

/// Plans that select the cards behind one figure of a form. For a share, these are the cards of its numerator.
package struct FigureCards: Sendable {
    package var labels: Labels
    package var plans: [(plan: CountPlan, isSubtracted: Bool)]

    package init(labels: Labels, plans: [(plan: CountPlan, isSubtracted: Bool)]) {
        self.labels = labels
        self.plans = plans
    }

    /// Finds a figure by the `indicator`, `cut` and `code` of the form's CSV. Returns nil if no cards are behind it.
    /// Without a cut, a column of a section means its first row.
    package static func of(
        _ indicator: String, cut: String, code: String, in counting: FormCounting
    ) -> FigureCards? {
        for section in counting.form.sections where cut == "row" || cut.isEmpty {
            guard let column = section.columns.firstIndex(where: { "\(section.code).\($0.number)" == indicator })
            else { continue }
            return try? SectionCounting(
                section: section, edition: counting.edition, period: counting.period, today: counting.today
            )
            .cards(inRow: cut.isEmpty ? nil : code, column: column)
        }
        guard let position = counting.heads.firstIndex(where: { $0.code == indicator }) else { return nil }
        let head = counting.heads[position]
        let place = head.cuts.firstIndex { $0.name == cut }
        guard cut.isEmpty || place != nil else { return nil }
        let part = place.map { head.cuts[$0].labels(of: code, in: counting.edition) }
        var cards = FigureCards(labels: part?.prefixed(by: head.labels) ?? head.labels, plans: [])
        for (var plan, use) in zip(counting.plans, counting.uses) where use.indicator == position && use.cut == place {
            guard use.byTerritory, use.part == (head.nature == .share ? .part : .whole), plan.kind != CountPlan.duties,
                use.code == nil || use.code == .text(code)
            else { continue }
            switch plan.groups.dropFirst().first {
            case .sender?: plan.test = plan.test.and(.isOneOf(.sender, [.text(code)]))
            case .column(let column)?, .elements(let column)?:
                let values = [FactValue.text(code)] + (Int64(code).map { [.integer($0)] } ?? [])
                plan.test = plan.test.and(code.isEmpty ? .not(.present(column)) : .isOneOf(column, values))
            default: break
            }
            cards.plans.append((plan, use.sign < 0))
        }
        return cards.plans.isEmpty ? nil : cards
    }

    /// Returns the cards in ascending order. A card that is both added and subtracted does not count.
    ///
    /// - Parameter selected: ascending cards of each plan.
    package func cards(_ selected: [[Int64]]) -> [Int64] {
        guard selected.count != 1 else { return selected[0] }
        var weights: [Int64: Int] = [:]
        for (use, cards) in zip(plans, selected) {
            for card in cards { weights[card, default: 0] += use.isSubtracted ? -1 : 1 }
        }
        return weights.filter { $0.value != 0 }.keys.sorted()
    }
}
