/// Writes values for people: codes and places by their names, days as `31.03.2026`.
extension Edition {
    /// - Parameter card: the values beside it. Their region tells the day of a moment.
    package func words(for value: Value, of field: Field, on card: Values, in language: Language) -> String {
        switch value {
        case .text(let text): return field.codeList.flatMap(codeList)?.code(text)?.labels[language] ?? text
        case .integer(let number):
            let place = field.type == .settlement ? settlement(number) : nil
            return place?.labels[language] ?? String(number)
        case .decimal(let unscaled, let scale): return Decimals.text(unscaled: unscaled, scale: scale)
        case .day(let day): return day.words
        case .time(let milliseconds): return day(of: milliseconds, on: card).words
        case .flag(let flag): return Labels.word(for: flag)[language]
        case .group(let members):
            return members.compactMap { member in
                let known = field.members.first { $0.number == member.field }
                return known.map { words(for: member.value, of: $0, on: card, in: language) }
            }.joined(separator: ", ")
        case .unknown: return "–"
        }
    }
}

extension Day {
    /// The day as `31.03.2026`.
    package var words: String { text.split(separator: "-").reversed().joined(separator: ".") }
}
