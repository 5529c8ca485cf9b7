import Law
import Reports

/// Names of periods and months in three languages.
enum PeriodWords {
    static let months = [
        Labels(en: "January", kk: "қаңтар", ru: "январь"), Labels(en: "February", kk: "ақпан", ru: "февраль"),
        Labels(en: "March", kk: "наурыз", ru: "март"), Labels(en: "April", kk: "сәуір", ru: "апрель"),
        Labels(en: "May", kk: "мамыр", ru: "май"), Labels(en: "June", kk: "маусым", ru: "июнь"),
        Labels(en: "July", kk: "шілде", ru: "июль"), Labels(en: "August", kk: "тамыз", ru: "август"),
        Labels(en: "September", kk: "қыркүйек", ru: "сентябрь"), Labels(en: "October", kk: "қазан", ru: "октябрь"),
        Labels(en: "November", kk: "қараша", ru: "ноябрь"), Labels(en: "December", kk: "желтоқсан", ru: "декабрь"),
    ]

    private static let shortMonths = Labels(
        en: "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec", kk: "қаң ақп нау сәу мам мау шіл там қыр қаз қар жел",
        ru: "янв фев мар апр май июн июл авг сен окт ноя дек")

    private static let roman = ["I", "II", "III", "IV"]

    /// Returns the number of months, the place of the period among those of its length, and both end months.
    private static func parts(_ period: ReportPeriod) -> (months: Int, ordinal: Int, first: Int, last: Int) {
        let first = period.firstDay.civil.month
        let last = period.lastDay.civil.month
        let months = last - first + 1
        return (months, (first - 1) / months + 1, first, last)
    }

    /// Returns the usual name, such as `November 2026` or `3rd quarter of 2026`.
    static func name(_ period: ReportPeriod) -> Labels {
        let year = period.year
        let (count, ordinal, first, last) = parts(period)
        switch count {
        case 1: return month(months[first - 1], year: year)
        case 3:
            let english = ["1st", "2nd", "3rd", "4th"][ordinal - 1]
            return Labels(
                en: "\(english) quarter of \(year)", kk: "\(year) жылғы \(roman[ordinal - 1]) тоқсан",
                ru: "\(ordinal) квартал \(year)")
        case 6:
            return Labels(
                en: "\(ordinal == 1 ? "First" : "Second") half of \(year)",
                kk: "\(year) жылғы \(roman[ordinal - 1]) жартыжылдық",
                ru: "\(ordinal) полугодие \(year)")
        case 12: return Labels(en: "\(year)", kk: "\(year) жыл", ru: "\(year) год")
        default: return name(months: first...last, of: year)
        }
    }

    /// Returns a name such as `March to November 2026`.
    static func name(months range: ClosedRange<Int>, of year: Int) -> Labels {
        month(name(months: range), year: year)
    }

    /// Returns a name such as `March to November`.
    static func name(months range: ClosedRange<Int>) -> Labels {
        let (from, to) = (months[range.lowerBound - 1], months[range.upperBound - 1])
        let both = Labels(en: "\(from.en) to \(to.en)", kk: "\(from.kk)–\(to.kk)", ru: "\(from.ru)–\(to.ru)")
        return range.count == 1 ? from : both
    }

    private static func month(_ month: Labels, year: Int) -> Labels {
        Labels(en: "\(month.en) \(year)", kk: "\(year) жылғы \(month.kk)", ru: "\(month.ru) \(year)")
    }

    /// Returns the name of a month, quarter or half-year without its year.
    static func placeName(_ period: ReportPeriod) -> Labels {
        let (count, ordinal, first, _) = parts(period)
        switch count {
        case 1: return months[first - 1]
        case 3: return Labels(en: "quarter \(ordinal)", kk: "\(roman[ordinal - 1]) тоқсан", ru: "\(ordinal) квартал")
        case 6:
            return Labels(en: "half \(ordinal)", kk: "\(roman[ordinal - 1]) жартыжылдық", ru: "\(ordinal) полугодие")
        default: return name(period)
        }
    }

    /// Returns the name under the axis of a chart, without the year where a year has several such periods.
    static func mark(_ period: ReportPeriod, _ language: Language) -> String {
        let (count, ordinal, first, _) = parts(period)
        switch count {
        case 1: return String(shortMonths[language].split(separator: " ")[first - 1])
        case 3, 6: return roman[ordinal - 1]
        default: return String(period.year)
        }
    }

    /// Returns the form's own length of a period; nil for the first months of a year.
    static func length(_ period: ReportPeriod) -> ReportPeriod.Length? {
        ReportPeriod.Length(rawValue: parts(period).months)
    }
}

extension Visit {
    /// Returns the name of a period in the language of the page, with a capital letter.
    func period(_ period: ReportPeriod) -> String { self(PeriodWords.name(period)).capitalizedFirst }

    /// Returns the name of a period that the node has written as text.
    func period(_ text: String) -> String { ReportPeriod(text).map { period($0) } ?? text }
}
