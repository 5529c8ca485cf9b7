/// Maximum bytes of the next batch on a link. The size adapts to the acknowledgement latency.
///
/// Each connection needs a new value. A batch counts only if all of it arrives, so a size from a good connection can
/// keep a flapping link from delivering anything.
package struct BatchSize: Sendable {
    package private(set) var bytes = UplinkLimits.firstBatchBytes
    private let most: Int

    package init(most: Int = UplinkLimits.batchBytes) { self.most = most }

    package mutating func grow() { bytes = min(bytes * 2, most) }

    package mutating func adapt(to milliseconds: UInt64) {
        if milliseconds < UplinkLimits.quickMilliseconds {
            grow()
        } else if milliseconds > UplinkLimits.slowMilliseconds {
            bytes = max(bytes / 2, UplinkLimits.leastBatchBytes)
        }
    }
}
