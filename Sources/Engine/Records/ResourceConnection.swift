/// Address at which the centre calls another agency's system for the information exchange (Law 510, Art. 16-1).
package struct ResourceConnection: Hashable, Sendable {
    /// Name of the resource in requests, metrics and the audit log.
    package var code: String
    /// Provisional number of the card that lists the resource.
    package var record: String
    package var url: String
    /// CA certificates of the server, in PEM.
    package var authority: String

    package init(code: String, record: String, url: String, authority: String) {
        (self.code, self.record, self.url, self.authority) = (code, record, url, authority)
    }
}
