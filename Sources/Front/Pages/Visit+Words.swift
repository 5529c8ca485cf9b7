package import Law

/// Numbers, days and moments as people of each language write them. Browsers may lack Kazakh, so the node writes them.
extension Visit {
    /// Returns a number in groups of three digits: `12,528`, or `12 528` in Kazakh and Russian.
    package func number(_ number: Int) -> String {
        let separator = language == .en ? "," : "\u{A0}"
        let digits = Array(String(number.magnitude))
        var text = ""
        for (place, digit) in digits.enumerated() {
            if place > 0, (digits.count - place).isMultiple(of: 3) { text += separator }
            text.append(digit)
        }
        return number < 0 ? "\u{2212}" + text : text
    }

    /// Returns a day as `17.12.2026`.
    package func day(_ day: Day) -> String {
        let parts = day.text.split(separator: "-")
        return parts.reversed().joined(separator: ".")
    }

    /// Returns a day of an answer, such as `2026-12-17`, as `17.12.2026`, and any other text as it is.
    package func day(_ text: String) -> String { Day(text: text).map { day($0) } ?? text }

    /// Returns a moment in UTC+5 as `17.12.2026 16:40`.
    package func moment(_ milliseconds: UInt64) -> String {
        let minutes = (milliseconds / 60_000 + 5 * 60) % (24 * 60)
        let (hour, minute) = (minutes / 60, minutes % 60)
        let clock = (hour < 10 ? "0" : "") + "\(hour):" + (minute < 10 ? "0" : "") + "\(minute)"
        return day(Day(milliseconds: milliseconds)) + " " + clock
    }

    /// Returns a form that this session may submit, or the reason why the form would fail at this node.
    ///
    /// - Parameters:
    ///   - path: page that gets the form, after the language.
    ///   - sendsFiles: true if the form has a field for files.
    package func form(to path: String, sendsFiles: Bool = false, _ content: HTML) -> HTML {
        let form: HTML = """
            <form method="post" action="\(link(path))"\(" enctype=\"multipart/form-data\"", if: sendsFiles) novalidate>\
            <input type="hidden" name="form-token" value="\(formToken)">\(content)</form>
            """
        let segments = path.prefix { $0 != "?" && $0 != "#" }.split(separator: "/").map(String.init)
        return offering(form, needing: PageMatch.find(segments)?.page.formOperations ?? [])
    }
}
