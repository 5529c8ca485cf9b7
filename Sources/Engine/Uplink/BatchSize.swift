/// Maximum bytes of the next batch on a line. The size follows the time until the other end acknowledges a batch.
package struct BatchSize: Sendable {
    package private(set) var bytes = UplinkLimits.firstBatchBytes
    private let most: Int

    package init(most: Int = UplinkLimits.batchBytes) { self.most = most }

    package mutating func adapt(to milliseconds: UInt64) {
        if milliseconds < UplinkLimits.quickMilliseconds {
            bytes = min(bytes * 2, most)
        } else if milliseconds > UplinkLimits.slowMilliseconds {
            bytes = max(bytes / 2, UplinkLimits.leastBatchBytes)
        }
    }
}
