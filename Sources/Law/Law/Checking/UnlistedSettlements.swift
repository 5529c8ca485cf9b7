/// The list of settlements has only the larger ones, so a settlement that it lacks is a warning (V019).
extension Edition {
    static let unlistedSettlementCode = "V019"

    /// False for an edition without the rule. It refuses such settlements.
    var acceptsUnlistedSettlements: Bool { ruleTable.position(of: Self.unlistedSettlementCode) != nil }
}

extension DocumentReader {
    /// Moves the name of a settlement that the list lacks to the text of its place (`Field.textOfPlace`), and turns its
    /// refusal into a warning. A correction is still refused, because it would replace a text that it does not know.
    mutating func keepUnlistedSettlements() {
        guard !found.isEmpty, !isCorrection, reader.edition.acceptsUnlistedSettlements else { return }
        for place in found.indices {
            guard let refused = found[place].value, refused.doubt == nil, refused.isWhole,
                let number = plan.kind.field(path: found[place].path)?.textOfPlace,
                let position = plan.kind.fields.firstIndex(where: { $0.number == number })
            else { continue }
            let name = Blanks.trimmed(refused.seen)
            guard found[place].code == "D002", name.contains(where: \.isLetter), !["true", "false"].contains(name),
                name.first != "{", name.first != "[", reader.edition.settlements(named: name).isEmpty
            else { continue }
            var text = name
            if case .text(let own)? = values.first(where: { $0.field == number })?.value {
                text = own.contains(name) ? own : name + ", " + own
            }
            guard let value = try? reader.value(written: text, plan.entries[position]) else { continue }
            values.removeAll { $0.field == number }
            values.append(FieldValue(field: number, value: value))
            found[place].code = Edition.unlistedSettlementCode
        }
    }
}

extension DocumentCheck {
    /// V019: the number of a settlement is not in the list.
    func unlistedSettlements(_ values: Values, _ problems: inout [Problem]) {
        for (number, path) in plan.settlements {
            guard let id = values.integer(number), !edition.hasSettlement(id), edition.acceptsUnlistedSettlements else {
                continue
            }
            problems.append(edition.problem(Edition.unlistedSettlementCode, path: path))
        }
    }
}
