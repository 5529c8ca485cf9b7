/// Times of a node's recent restarts because of damage (`repairs`). They limit how often it restarts by itself.
struct RepairHistory: Equatable {
    static let restartsMost = 5
    static let periodSeconds: UInt64 = 3_600

    /// Seconds since 1970.
    private var times: [UInt64]

    init(text: String) { times = text.split(whereSeparator: \.isWhitespace).compactMap { UInt64($0) } }

    var text: String { times.map { "\($0)\n" }.joined() }

    /// Records a restart. Returns false if the last period had too many.
    mutating func admit(at now: UInt64) -> Bool {
        // Times in the future stem from a wrong clock.
        times.removeAll { $0 > now || now - $0 >= Self.periodSeconds }
        guard times.count < Self.restartsMost else { return false }
        times.append(now)
        return true
    }
}
