/// Limit for a territory's data on its line. It is the member `line_cap` of a territory in `GET /v1/status` and
/// `/v1/territories`, and of `GET /v1/node`. The member is absent if there is no limit.
package struct LineCapAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("LineCap", Self.self)

    /// Limit in bytes a second; null for no limit.
    package var bytesPerSecond: UInt64?
    /// Times of day (UTC+5) between which data is sent, such as `20:00` and `06:00`; null for the whole day.
    package var from: String?
    package var to: String?
    /// True if data may be sent at this time of day. Otherwise registered entries wait.
    package var isOpen: Bool

    package init(bytesPerSecond: UInt64?, from: String?, to: String?, isOpen: Bool) {
        self.bytesPerSecond = bytesPerSecond
        self.from = from
        self.to = to
        self.isOpen = isOpen
    }
}
