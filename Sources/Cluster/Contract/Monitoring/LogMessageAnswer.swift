/// Element of `GET /v1/node/log`.
package struct LogMessageAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("LogMessage", Self.self)

    package var at: String
    /// `notice`, `warning`, `error` and others, as swift-log names them.
    package var level: String
    package var text: String

    package init(at: String, level: String, text: String) {
        self.at = at
        self.level = level
        self.text = text
    }
}
