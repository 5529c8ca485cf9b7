import Law
package import Transport

/// Message about a node of the centre whose certificate is not valid by this machine's clock. Either that clock is
/// wrong, or the certificate has expired.
package struct InvalidCentreCertificate {
    package let sentence: String

    /// - Parameter centreMilliseconds: time of that node's clock; 0 if the node did not send it.
    package init(_ node: String, _ life: CertificateLife, centreMilliseconds: UInt64) {
        let isValidThere = life.isValid(at: centreMilliseconds / 1_000)
        let last = Day(milliseconds: life.end * 1_000).text
        sentence =
            "the certificate of \(node) is "
            + (isValidThere
                ? "valid by the centre's clock, but not by this machine's: set the clock that is wrong"
                : "not valid, its last day is \(last): check this machine's clock, then see `esep cert renew --help`")
    }
}
