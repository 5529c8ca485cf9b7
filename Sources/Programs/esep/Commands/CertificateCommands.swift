import ArgumentParser
import Client
import ClientCommands
import Contract
import Node
import NodeBase
import Terminal

struct CertificateCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cert", abstract: "Renew the certificates of nodes, and issue certificates for HTTPS.",
        subcommands: [CertificateRenew.self, CertificateIssue.self])
}

struct CertificateIssue: Command {
    static let configuration = CommandConfiguration(
        commandName: "issue", abstract: "Issue a certificate for the network API of a territory node.",
        discussion: """
            Only the centre has the cluster's CA key. Issue the certificate at one of its nodes, with the names by \
            which clients reach the territory's node:

              esep cert issue --name kz-75.example.kz --name 10.0.75.1 --out /media/stick \\
                --data /var/lib/esep/centre-1

            The node can run or be stopped. If officers are required, a second operator must approve at a running \
            node, and `esep approve N --out FOLDER` writes the files.

            Copy the folder to the territory and start its node with the files. The centre renews the certificate over \
            the network or in a bundle receipt. If neither reaches the node, repeat the command within 403 days and \
            copy the new files over the old ones. The node uses them without a restart.

              esep node start --http-cert cert.pem --http-key key.pem \\
                --data /var/lib/esep/kz-75-1

            A centre node signs its own certificate: see --http-name in `esep node start --help`.
            """)

    @Option(
        help: ArgumentHelp("Name or IP address by which clients reach the node. Can be repeated.", valueName: "host"))
    var name: [String]
    @Option(help: ArgumentHelp("Folder for cert.pem, key.pem and authority.pem.", valueName: "dir")) var out: String
    @Option(
        help: ArgumentHelp(
            "The operator's secret, if the node is stopped and the secret's file has moved.", valueName: "file"))
    var secretFile: String?
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        guard !name.isEmpty else { throw ValidationError("Give at least one --name.") }
    }

    func execute() async throws {
        Secrecy.begin()
        let issued = if let signed = try await signedOffline() { signed } else { try await signedByNode() }
        try SecretFolder(out).write(issued.files, isQuiet: true)
        let folder = absolute(out)
        Console.say(
            """
            The certificate for \(name.joined(separator: ", ")) is valid for \(issued.days) days: \(folder)/cert.pem
            Its private key, which only the node may have: \(folder)/key.pem
            The authority that clients must trust: \(folder)/authority.pem
            """)
    }

    /// Signs with the keys of a stopped node. Returns nil if the node runs, or is on another machine.
    private func signedOffline() async throws -> ServerCertificateAnswer? {
        guard let data = connection.data else { return nil }
        do throws(NodeError) {
            return try await Wiring.house.issueCertificate(
                OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute)), names: name)
        } catch {
            guard error.code == .conflict else { throw error }
            return nil
        }
    }

    private func signedByNode() async throws -> ServerCertificateAnswer {
        do {
            return try await connection.withClient {
                try await $0.ask(.issueCertificate, CertificateIssueRequest(names: name))
            }
        } catch var problem as ProblemAnswer where problem.code == NodeError.Code.needsSecondOfficer.rawValue {
            problem.remedy += " With --out \(out), it writes the three files."
            throw problem
        }
    }
}

struct CertificateRenew: Command {
    static let configuration = CommandConfiguration(
        commandName: "renew", abstract: "Renew a certificate manually, even after it has expired.",
        discussion: """
            Nodes renew their certificates automatically after two thirds of their 403-day lifetime. A centre node \
            also does so when it starts. A territory node needs a connection to the centre or the receipt of a bundle. \
            It can also renew an expired certificate. Use this command only if that is not possible. Stop a centre \
            node, and renew its certificate:

              esep cert renew --data /var/lib/esep/centre-1

            For a territory without a connection, copy the file tls/cert.pem from its directory to the centre, renew \
            it there, copy it back, and restart the territory's node:

              esep cert renew --file /media/stick/cert.pem --data /var/lib/esep/centre-1
            """)

    @Option(help: ArgumentHelp("The directory of a stopped centre node.", valueName: "dir")) var data: String
    @Option(help: ArgumentHelp("Renew this certificate of another node. Replaces the file.", valueName: "file"))
    var file: String?
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?

    func execute() async throws {
        Secrecy.begin()
        let renewed = try await Wiring.house.renewCertificate(
            OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute)), file: file.map(absolute))
        Console.say("The certificate of \(renewed.node) is valid for \(renewed.daysLeft) days: \(renewed.file)")
    }
}
