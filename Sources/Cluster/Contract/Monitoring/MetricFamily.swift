import Basics

/// Values of one name, as Prometheus reads them.
package struct MetricFamily: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
        case counter, gauge, histogram
    }

    package struct Label: Hashable, Sendable {
        package var name: String
        package var value: String

        package init(_ name: String, _ value: String) {
            self.name = name
            self.value = value
        }
    }

    package struct Sample: Hashable, Sendable {
        /// End of the name in a histogram: `_bucket`, `_sum` or `_count`.
        package var ending: String
        package var labels: [Label]
        package var value: Double

        package init(ending: String = "", _ labels: [Label] = [], _ value: Double) {
            self.ending = ending
            self.labels = labels
            self.value = value
        }
    }

    package var name: String
    package var kind: Kind
    package var help: String
    package var samples: [Sample]

    package init(_ name: String, _ kind: Kind, _ help: String, _ samples: [Sample]) {
        self.name = name
        self.kind = kind
        self.help = help
        self.samples = samples
    }

    /// Media type of `text(of:)`.
    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    /// Returns the text format of Prometheus. Families without a value are left out.
    package static func text(of families: [MetricFamily]) -> String {
        var text = ""
        for family in families where !family.samples.isEmpty {
            text += "# HELP \(family.name) \(escaped(family.help, isQuoted: false))\n"
            text += "# TYPE \(family.name) \(family.kind.rawValue)\n"
            for sample in family.samples {
                let labels = sample.labels.map { "\($0.name)=\"\(escaped($0.value, isQuoted: true))\"" }
                let list = labels.isEmpty ? "" : "{\(labels.joined(separator: ","))}"
                text += "\(family.name)\(sample.ending)\(list) \(digits(sample.value))\n"
            }
        }
        return text
    }

    /// Returns a number as Prometheus writes it: whole numbers without a fraction, and `+Inf` for the last bucket.
    package static func digits(_ value: Double) -> String {
        if value.isInfinite { return value > 0 ? "+Inf" : "-Inf" }
        return Int64(exactly: value).map(String.init) ?? "\(value)".replacing("nan", with: "NaN")
    }

    private static func escaped(_ text: String, isQuoted: Bool) -> String {
        let text = text.escaping(["\\": "\\\\", "\r": "", "\n": "\\n"])
        return isQuoted ? text.escaping(["\"": "\\\""]) : text
    }
}
