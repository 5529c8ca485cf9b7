import ArgumentParser
package import Contract
import Foundation
package import Law
import Terminal

/// Options that describe the official act behind a decision of the centre.
package struct ActOptions: ParsableArguments {
    @Option(help: "The number of the official order that authorises this action.") var act: String
    @Option(help: "The date of the order, such as 2026-03-31. Default: today.") var date: String?
    @Option(
        help: "The legal basis: an article, an order or a request. Do not name a person: this text is kept permanently."
    )
    var basis: String

    package init() {}

    package mutating func validate() throws {
        try DayOption.check([("--date", date)])
    }

    package var fields: ActFields {
        let day = date.flatMap { Day(written: $0) } ?? today
        return ActFields(number: act, date: day.text, basis: basis)
    }
}

/// Check of options that are days.
package enum DayOption {
    package static func check(_ options: [(name: String, value: String?)]) throws {
        for option in options {
            guard let value = option.value, Day(written: value) == nil else { continue }
            throw ValidationError("\(option.name) is a date: 2026-03-31.")
        }
    }
}

/// Today in UTC+5, the time of the law.
package var today: Day { Day(milliseconds: UInt64(Date().timeIntervalSince1970 * 1000)) }
