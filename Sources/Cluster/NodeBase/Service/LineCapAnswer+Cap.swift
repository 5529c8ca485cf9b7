import Contract
package import Uplink

extension LineCapAnswer {
    /// Describes a cap at a given time. Returns nil if the line has no cap.
    package init?(_ cap: BandwidthCap, wallMilliseconds: UInt64) {
        let hasHours = cap.from != cap.to
        guard cap.bytesPerSecond > 0 || hasHours else { return nil }
        self.init(
            bytesPerSecond: cap.bytesPerSecond > 0 ? UInt64(cap.bytesPerSecond) : nil,
            from: hasHours ? Self.time(cap.from) : nil, to: hasHours ? Self.time(cap.to) : nil,
            isOpen: cap.isOpen(wallMilliseconds: wallMilliseconds))
    }

    /// Formats minutes of the day: `06:00`.
    private static func time(_ minutes: UInt16) -> String {
        [minutes / 60, minutes % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
    }
}
