/// Plausible ranges of amounts and times. Values beyond them are typing errors or placeholders.
enum ValueRanges {
    /// Digits of an amount, with those after the point. Money stays below ten trillion, so that forms can add it up.
    static let amountDigits = 15
    static let amounts: Range<Int64> = 0..<1_000_000_000_000_000
    /// The years 1970 to 2099 in UTC. A legacy card can have earlier times.
    static let times: Range<Int64> = 0..<4_102_444_800_000

    /// Returns the written fields and list members that have such a range.
    static func fields(of kind: CardKind) -> [(field: FieldPath, path: String)] {
        func hasRange(_ field: Field) -> Bool {
            guard field.computed == nil, !field.isOfAct else { return false }
            if case .decimal = field.type { return field.role != .latitude && field.role != .longitude }
            return field.type == .time
        }
        var found: [(field: FieldPath, path: String)] = []
        for field in kind.fields {
            if hasRange(field) { found.append((FieldPath(field: field.number), field.path)) }
            for member in field.members where hasRange(member) {
                found.append((FieldPath(field: field.number, member: member.number), field.path + "." + member.path))
            }
        }
        return found
    }

    /// Describes the range; nil if the value is within it.
    static func remedy(for value: Value, isLegacy: Bool) -> Labels? {
        switch value {
        case .decimal(let unscaled, let scale) where !amounts.contains(unscaled):
            let digits = amountDigits - Int(scale)
            return Labels(
                en: "write a number that is not negative and has at most \(digits) digits before the point",
                kk: "теріс емес, үтірге дейін ең көбі \(digits) цифры бар сан жазыңыз",
                ru: "напишите неотрицательное число, до запятой не больше \(digits) цифр")
        case .time(let milliseconds) where !times.contains(milliseconds) && !(isLegacy && milliseconds < 0):
            return Labels(
                en: "write a time in the years 1970 to 2099", kk: "1970–2099 жылдар аралығындағы уақытты жазыңыз",
                ru: "напишите время с 1970 по 2099 год")
        default: return nil
        }
    }
}

extension DocumentCheck {
    /// D003: an amount or a time is outside its range. A correction is checked together with its record.
    func ranges(_ values: Values, isLegacy: Bool, _ problems: inout [Problem]) {
        guard act == .new else { return }
        for (field, path) in plan.rangedFields {
            var remedy: Labels?
            _ = field.contains(in: values) { value in
                remedy = ValueRanges.remedy(for: value, isLegacy: isLegacy)
                return remedy != nil
            }
            guard let remedy, !problems.contains(where: { $0.path == path && $0.severity == .error }) else { continue }
            var problem = edition.problem("D003", path: path)
            problem.remedy = remedy
            problems.append(problem)
        }
    }
}
