import Contract
import Foundation
import Logging
import NIOCore
import NIOSSL
import NodeBase
import Synchronization

/// Certificate of the network API and the rule for certificates of clients. New connections use a changed file without
/// a restart of the node.
final class NetworkTLS: Sendable {
    /// First and last second in which a certificate is valid, since 1970 (UTC).
    private typealias Life = (begin: UInt64, end: UInt64)

    /// Settings for connections on which the client is asked for a certificate, and for all others.
    private typealias Contexts = (asking: NIOSSLContext, silent: NIOSSLContext)

    /// Content of the files.
    private struct Loaded {
        var contexts: Contexts
        /// Certificate of the server, in DER.
        var certificate: [UInt8]
        var life: Life
        /// Life of the clients' authority that ends first; nil if clients need no certificate.
        var clientsLife: Life?
    }

    private struct State {
        var loaded: Loaded
        /// Files as they were when `loaded` was read, or when this failed.
        var used: [String]
        /// Files at the last look.
        var seen: [String]
        /// Values of `CertificateWarning.day` in the last logged warnings.
        var warnedDays: [Int?] = [nil, nil]
    }

    private let files: CertificateFiles
    private let clientAuthority: String?
    private let officers: any OfficerService
    private let state: Mutex<State>

    /// Time between two looks at the files. A change is used after two looks, when both files are written.
    static let interval = Duration.seconds(2)

    /// - Parameter clientAuthority: PEM file of the authority whose certificates clients must have. With nil, clients
    ///   need no certificate.
    init(
        _ files: CertificateFiles, clientAuthority: String?, officers: any OfficerService
    ) throws(NodeError) {
        self.files = files
        self.officers = officers
        self.clientAuthority = clientAuthority
        for path in [files.chain, files.key.file, clientAuthority].compactMap(\.self) where access(path, R_OK) != 0 {
            throw NodeError(
                .invalid, "The network API cannot use the certificate \(path): \(String(cString: strerror(errno))).",
                remedy: "Check the path, and that the node's OS user can read the file.", field: "http-cert")
        }
        let stamps = Self.stamps(files, clientAuthority)
        do {
            let loaded = try Self.load(files, clientAuthority)
            state = Mutex(State(loaded: loaded, used: stamps, seen: stamps))
        } catch {
            throw NodeError(
                .invalid, "The network API cannot use the certificate \(files.chain): \(Self.reason(error)).",
                remedy: "Give PEM files of a certificate and of its own private key.", field: "http-cert")
        }
    }

    /// Returns the handler that encrypts a new connection.
    func handler() -> NIOSSLServerHandler {
        let asks = officers.haveCertificates
        let context = state.withLock { asks ? $0.loaded.contexts.asking : $0.loaded.contexts.silent }
        guard clientAuthority == nil else { return NIOSSLServerHandler(context: context) }
        // The register of officers contains the public keys of certificates, so no authority has to sign them. TLS has
        // proved that the client has the private key.
        return NIOSSLServerHandler(
            context: context, customVerificationCallback: { _, verdict in verdict.succeed(.certificateVerified) })
    }

    /// Looks at the files at intervals until the task is cancelled.
    func watch(_ logger: Logger) async {
        while true {
            do {
                try await Task.sleep(for: Self.interval)
            } catch {
                return
            }
            reload(logger)
            warn(logger)
        }
    }

    /// Uses changed files. Keeps the present certificate if the files cannot be used.
    func reload(_ logger: Logger) {
        let stamps = Self.stamps(files, clientAuthority)
        let isChanged = state.withLock { state in
            defer { state.seen = stamps }
            return stamps == state.seen && stamps != state.used
        }
        guard isChanged else { return }
        do {
            let loaded = try Self.load(files, clientAuthority)
            guard TimeInterval(loaded.life.end) > Date().timeIntervalSince1970 else { throw Ended() }
            state.withLock { state in
                (state.loaded, state.used, state.warnedDays) = (loaded, stamps, [nil, nil])
            }
            logger.notice("the network API uses the changed certificate \(files.chain)")
        } catch {
            state.withLock { $0.used = stamps }
            logger.error(
                """
                the changed certificate \(files.chain) cannot be used, so the network API keeps the old one: \
                \(Self.reason(error))
                """)
        }
    }

    /// Warnings about the certificate and about the clients' authority; nil if the end is far away. The node itself
    /// warns about a certificate that it has signed.
    private var ends: [CertificateWarning?] {
        let (life, clientsLife) = state.withLock { ($0.loaded.life, $0.loaded.clientsLife) }
        let given = files.key.file == nil ? nil : life
        return [
            given.flatMap { CertificateWarning(ofNetworkAPI: files.chain, from: $0.begin, to: $0.end) },
            clientsLife.flatMap {
                CertificateWarning(ofNetworkAPI: clientAuthority ?? "", isOfClients: true, from: $0.begin, to: $0.end)
            },
        ]
    }

    /// Warnings for the operators.
    var warnings: [CertificateWarning] { ends.compactMap(\.self) }

    /// First end in the warnings, in Unix seconds. It is 0 without a warning.
    var nearEnd: UInt64 { warnings.map(\.end).min() ?? 0 }

    /// Certificate in use, in DER.
    var served: [UInt8] { state.withLock { $0.loaded.certificate } }

    /// Certificate in use, if the operator gave it and two thirds of its life are over.
    var due: [UInt8]? {
        let (certificate, life) = state.withLock { ($0.loaded.certificate, $0.loaded.life) }
        let isDue = SystemClock.wallSeconds >= life.end - (life.end - min(life.begin, life.end)) / 3
        return files.key.file != nil && isDue ? certificate : nil
    }

    private func warn(_ logger: Logger) {
        let ends = ends
        let new = state.withLock { state in
            defer { state.warnedDays = ends.map { $0?.day } }
            return zip(ends, state.warnedDays).compactMap { warning, day in warning?.day == day ? nil : warning }
        }
        for warning in new { logger.warning("\(warning.sentence)") }
    }

    private struct Ended: Error {}

    private static func reason(_ error: any Error) -> String {
        switch error {
        case is Ended: "it has ended"
        case NIOSSLError.failedToLoadCertificate: "the file contains no certificate that can be read"
        case NIOSSLError.failedToLoadPrivateKey: "the private key is missing or belongs to another certificate"
        default: "\(error)"
        }
    }

    private static func life(of certificate: NIOSSLCertificate) -> Life {
        (UInt64(max(0, certificate.notValidBefore)), UInt64(max(0, certificate.notValidAfter)))
    }

    /// Returns the chain that the operator gave, or its renewal. A renewal has the same key and a later end, so a newly
    /// issued certificate replaces it.
    private static func chain(_ files: CertificateFiles) throws -> [NIOSSLCertificate] {
        let given = try NIOSSLCertificate.fromPEMFile(files.chain)
        guard let own = given.first, let renewed = try? files.renewed.map(NIOSSLCertificate.fromPEMFile),
            let next = renewed.first, next.notValidAfter > own.notValidAfter,
            try next.extractPublicKey().toSPKIBytes() == own.extractPublicKey().toSPKIBytes()
        else { return given }
        return renewed
    }

    private static func load(_ files: CertificateFiles, _ clientAuthority: String?) throws -> Loaded {
        let chain = try chain(files)
        guard let own = chain.first else { throw NIOSSLError.failedToLoadCertificate }
        var tls = TLSConfiguration.makeServerConfiguration(
            certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(try files.key.load()))
        tls.minimumTLSVersion = .tlsv13
        var clientsLife: Life?
        if let clientAuthority {
            let authorities = try NIOSSLCertificate.fromPEMFile(clientAuthority)
            clientsLife = authorities.map(life).min { $0.end < $1.end }
            tls.trustRoots = .certificates(authorities)
            // The certificates of clients belong to people and programs, and contain no host name.
            tls.certificateVerification = .noHostnameVerification
        } else {
            tls.trustRoots = .certificates([])
            tls.certificateVerification = .optionalVerification
        }
        let asking = try NIOSSLContext(configuration: tls)
        var loaded = Loaded(
            contexts: (asking, asking), certificate: try own.toDERBytes(), life: life(of: own), clientsLife: clientsLife
        )
        // If certificates are required, each client is asked.
        guard clientAuthority == nil else { return loaded }
        tls.certificateVerification = .none
        loaded.contexts.silent = try NIOSSLContext(configuration: tls)
        return loaded
    }

    /// Returns a text for each file that differs after any change of the file. It is empty if the file cannot be read.
    private static func stamps(_ files: CertificateFiles, _ clientAuthority: String?) -> [String] {
        [files.chain, files.renewed, files.key.file, clientAuthority].compactMap(\.self).map { path in
            // The attributes of a symbolic link say nothing about its target.
            let file = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
            guard let found = try? FileManager.default.attributesOfItem(atPath: file) else { return "" }
            let changed = (found[.modificationDate] as? Date)?.timeIntervalSince1970
            return [found[.systemFileNumber], found[.size], changed].map { $0.map { "\($0)" } ?? "" }
                .joined(separator: " ")
        }
    }
}

extension CertificateFiles.Key {
    fileprivate var file: String? { if case .file(let path) = self { path } else { nil } }

    fileprivate func load() throws -> NIOSSLPrivateKey {
        switch self {
        case .file(let path): try NIOSSLPrivateKey(file: path, format: .pem)
        case .own(let text): try NIOSSLPrivateKey(bytes: Array(text.utf8), format: .pem)
        }
    }
}

/// Certificates that the operator has given for the network API. The node does not know them, so the portal adds the
/// warnings about their ends to the node's answers.
final class GivenCertificate: Sendable {
    private let tls = Mutex<NetworkTLS?>(nil)

    /// Fault of the network API that lasts until the next start.
    private let fault = Mutex<[String]>([])

    func report(_ warning: String) { fault.withLock { $0 = [warning] } }

    private var warnings: [String] { fault.withLock { $0 } + expiryWarnings.map(\.sentence) }

    func serve(_ tls: NetworkTLS) {
        self.tls.withLock { $0 = tls }
        HTTPSCertificate.shared.watch { (tls.nearEnd, tls.due, tls.served) }
    }

    /// Warnings about certificates that end soon.
    var expiryWarnings: [ExpiryWarning] {
        let warnings = tls.withLock({ $0 })?.warnings ?? []
        return warnings.map { ExpiryWarning(kind: .web, sentence: $0.sentence) }
    }

    func completing(_ status: NodeStatusAnswer) -> NodeStatusAnswer {
        var status = status
        status.warnings = warnings + status.warnings
        return status
    }

    func completing(_ check: ClusterCheckAnswer) -> ClusterCheckAnswer {
        var check = check
        check.warnings = warnings + check.warnings
        return check
    }

    /// Counts the same warnings as the cluster check.
    func completing(_ desk: DeskAnswer) -> DeskAnswer {
        var desk = desk
        desk.lines = desk.lines.map { line in
            guard line.work == DeskAnswer.Work.warnings.rawValue else { return line }
            let count = Int(clamping: line.count) + (line.isMore ? 1 : 0) + warnings.count
            return DeskAnswer.Line(.warnings, count: count, since: line.since)
        }
        return desk
    }
}
