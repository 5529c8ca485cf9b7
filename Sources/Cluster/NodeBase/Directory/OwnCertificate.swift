import Contract
import Law
package import Logging
import Synchronization
package import Transport

/// Certificate of this node. It can be renewed while the node runs, and warnings are logged before it ends.
package final class OwnCertificate: Sendable {
    private struct State {
        var identity: Transport.Identity
        /// Value of `CertificateWarning.day` in the last logged warnings: about the node's certificate, and about the
        /// authority's.
        var warnedDays: [Int?] = [nil, nil]
    }

    private let state: Mutex<State>
    private let directory: NodeDirectory
    private let logger: Logger

    package init(_ files: OpenedFiles, logger: Logger) throws(NodeError) {
        state = Mutex(State(identity: try NodeCertificates.identity(files)))
        directory = files.directory
        self.logger = logger
    }

    package var identity: Transport.Identity { state.withLock { $0.identity } }

    /// Warnings about the certificates of this node and of the authority, from 60 days before the end.
    package var warnings: [String] { Self.warnings(of: identity).compactMap { $0?.sentence } }

    private static func warnings(of identity: Transport.Identity) -> [CertificateWarning?] {
        let seconds = SystemClock.wallSeconds
        return [
            CertificateWarning(of: identity.name.name, identity.life, at: seconds),
            CertificateWarning(ofAuthority: identity.authorityLife, at: seconds),
        ]
    }

    /// Stores a renewed certificate and uses it for new connections. Open connections keep the old one.
    @discardableResult
    package func renew(by certificate: [UInt8]) throws(NodeError) -> Transport.Identity {
        try replace { held in try held.renewed(by: certificate) }
    }

    /// Stores certificates of a later authority, and uses them for new connections.
    ///
    /// - Parameter chain: certificates as in `Identity.certificates`.
    package func follow(_ chain: [[UInt8]]) throws(NodeError) {
        _ = try replace { held in try held.following(chain) }
    }

    private func replace(
        by next: (Transport.Identity) throws -> Transport.Identity
    ) throws(NodeError) -> Transport.Identity {
        let identity: Transport.Identity
        do {
            let held = self.identity
            identity = try next(held)
            guard identity.life.isValid(at: SystemClock.wallSeconds) else {
                throw TransportError.badCertificate("it is not valid now according to the clock of this machine")
            }
            // The authority first: a node that stops in between gets its certificate again.
            if identity.authorities != held.authorities {
                try directory.write(NodeCertificates.text(of: identity.authorities), to: directory.authority)
            }
            try NodeCertificates.save(directory, chain: identity.certificates)
        } catch {
            throw NodeError(.refused, "The renewed certificate cannot be used, so the old one stays: \(error).")
        }
        state.withLock { ($0.identity, $0.warnedDays[0]) = (identity, nil) }
        logger.notice(
            "the node's certificate is renewed",
            metadata: ["days": "\(identity.life.daysLeft(at: SystemClock.wallSeconds))"])
        return identity
    }

    /// Logs a warning 60, 30 and 7 days before the end of each certificate. Call this at intervals.
    package func watch() {
        let warnings = state.withLock { state in
            let warnings = Self.warnings(of: state.identity)
            defer { state.warnedDays = warnings.map { $0?.day } }
            return zip(warnings, state.warnedDays).compactMap { warning, day in warning?.day == day ? nil : warning }
        }
        for warning in warnings { logger.warning("\(warning.sentence)") }
    }
}

/// Warning about a certificate that ends soon.
package struct CertificateWarning: Sendable {
    package let sentence: String
    /// Value of `CertificateLife.warningDays` that has been reached. Each value is logged once.
    package let day: Int
    /// Last second of the certificate, since 1970 (UTC).
    package let end: UInt64

    /// Returns nil more than 60 days before the end. Nodes renew their certificates earlier.
    package init?(of node: String, _ life: CertificateLife, at seconds: UInt64) {
        guard let day = life.warningDay(at: seconds) else { return nil }
        (self.day, end) = (day, life.end)
        let days = life.daysLeft(at: seconds)
        let state =
            switch days {
            case _ where seconds > life.end: "has ended"
            case 0: "ends today"
            case 1: "ends in a day"
            default: "ends in \(days) days"
            }
        sentence =
            "The certificate of \(node) \(state), and automatic renewal has failed: see `esep cert renew --help`. "
            + "Its last day is \(Day(milliseconds: life.end * 1_000).text)."
    }

    /// Returns nil more than 60 days before the end. Officers replace the authority.
    init?(ofAuthority life: CertificateLife, at seconds: UInt64) {
        guard let day = life.warningDay(at: seconds) else { return nil }
        (self.day, end) = (day, life.end)
        sentence =
            "The certificate of the cluster's authority is valid until \(Day(milliseconds: life.end * 1_000).text). "
            + "HTTPS clients then refuse the nodes: replace it by `esep centre member rekey`."
    }

    /// Returns nil more than 60 days before the end, and before the last quarter of the certificate's life. The
    /// operator replaces the file that `--http-cert` or `--http-clients` names, or a program renews it when a third of
    /// its life is left.
    ///
    /// - Parameters:
    ///   - isOfClients: true for the authority that signs the certificates of clients.
    ///   - begin: first second of its life, since 1970 (UTC).
    ///   - end: last second.
    package init?(ofNetworkAPI file: String, isOfClients: Bool = false, from begin: UInt64, to end: UInt64) {
        let seconds = SystemClock.wallSeconds
        let lastQuarter = end - (end - min(begin, end)) / 4
        guard seconds >= lastQuarter, let day = CertificateLife(signed: begin, end: end).warningDay(at: seconds)
        else { return nil }
        (self.day, self.end) = (day, end)
        let last = Day(milliseconds: end * 1_000).text
        sentence =
            isOfClients
            ? "The authority of the network API's clients is valid until \(last), and then they are refused: "
                + "replace it in \(file)."
            : "The certificate of the network API is valid until \(last): replace \(file)."
    }
}
