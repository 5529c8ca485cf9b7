/// Colours and numbers of drawings. A drawing has only attributes and no style, so the strictest policy allows it.
enum Ink {
    static let text = "#14232d"
    static let second = "#475963"
    static let rule = "#d8e1e5"
    static let strong = "#005b73"
    static let pale = "#9fb1b9"
    static let land = "#e3eaec"

    /// Attributes of a text that stays readable on any fill.
    static let halo: HTML = "paint-order=\"stroke\" stroke=\"#fff\" stroke-width=\"3\" stroke-linejoin=\"round\""

    /// Returns a coordinate with at most one decimal digit, to keep pages small.
    static func at(_ value: Double) -> String {
        let tenths = Int((value * 10).rounded())
        let (whole, part) = (tenths.magnitude / 10, tenths.magnitude % 10)
        return (tenths < 0 ? "-" : "") + "\(whole)" + (part == 0 ? "" : ".\(part)")
    }

    /// Returns a factor with four decimal digits.
    static func factor(_ value: Double) -> String {
        let parts = Int((value * 10_000).rounded()).magnitude
        let digits = String(parts % 10_000)
        return (value < 0 ? "-" : "") + "\(parts / 10_000)." + String(repeating: "0", count: 4 - digits.count) + digits
    }

    /// Returns a bar for a cell of a table. The number beside it says the same.
    static func bar(_ share: Double) -> HTML {
        """
        <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">\
        <path d="M0 0H\(at(min(max(share, 0), 1) * 100))V10H0z" fill="\(strong)"/></svg>
        """
    }
}
