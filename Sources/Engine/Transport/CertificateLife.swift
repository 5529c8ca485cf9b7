import Foundation
import X509

/// Validity of a node's certificate, in seconds since 1970 (UTC).
package struct CertificateLife: Hashable, Sendable {
    package var signed: UInt64
    package var end: UInt64

    /// Days before the end at which operators are warned, once for each number.
    package static let warningDays = [60, 30, 7]

    package init(signed: UInt64, end: UInt64) {
        self.signed = signed
        self.end = end
    }

    init(_ certificate: Certificate) {
        let begin = UInt64(max(0, certificate.notValidBefore.timeIntervalSince1970))
        self.init(
            signed: begin + Authority.backdateSeconds,
            end: UInt64(max(0, certificate.notValidAfter.timeIntervalSince1970)))
    }

    package func isValid(at seconds: UInt64) -> Bool {
        signed <= seconds + Authority.backdateSeconds && seconds <= end
    }

    /// Returns true if the certificate should be renewed: two thirds of its validity are over, or it is not valid at
    /// this time because a wrong clock dated it.
    package func isDue(at seconds: UInt64) -> Bool {
        !isValid(at: seconds) || seconds >= signed + (end - min(end, signed)) * 2 / 3
    }

    /// Returns the whole days until the end; a negative number after the end.
    package func daysLeft(at seconds: UInt64) -> Int {
        Int((Int64(clamping: end) - Int64(clamping: seconds)) / 86_400)
    }

    /// Returns the last of `warningDays` that has been reached, or nil if the end is further away.
    package func warningDay(at seconds: UInt64) -> Int? {
        Self.warningDays.last { daysLeft(at: seconds) <= $0 }
    }
}
