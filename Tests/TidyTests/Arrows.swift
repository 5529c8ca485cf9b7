import TestSupport

/// The map of the modules. `Package.swift` names the imports of each one, and `ArrowTests` compares all files with this
/// order.
enum Arrows {
    /// Folders of `Sources` with their modules. A module imports only modules before it.
    static let rows: [(folder: String, modules: [String])] = [
        (
            "Engine",
            [
                "CFiles", "CLZ4", "CSQLite", "CZlib", "Basics", "Vault", "Consensus", "Uplink", "Records", "Wire",
                "Roles",
                "Transport", "Storage",
            ]
        ),
        ("Law", ["JSON", "LawData", "Alphabets", "Law", "Accounts", "Reports", "Sheets", "Generator"]),
        ("Cluster", ["Contract", "StoreBase", "TerritoryShard", "CentreState", "NodeBase", "Replication"]),
        ("Services", ["Admin", "LegalServices", "Node"]),
        ("Front", ["Terminal", "Client", "PageData", "Pages", "Portal"]),
        ("Programs", ["ClientCommands", "Bench", "esep"]),
    ]

    /// Modules that only compute: no disk, network, clock or chance.
    static let pure: Set<String> = [
        "Basics", "Vault", "Consensus", "Uplink", "Records", "Wire", "Roles", "JSON", "Law", "Accounts", "Reports",
        "Sheets", "Generator",
    ]

    /// Libraries that compute, too. A pure module imports no others. `Alphabets` wraps the Unicode part of Foundation.
    static let pureLibraries: Set<String> = [
        "Alphabets", "Crypto", "CryptoExtras", "CZlib", "LawData", "Synchronization",
    ]

    /// Libraries, each with the only modules that may import it.
    static let owners: [String: Set<String>] = [
        "CSQLite": ["Storage"], "AsyncHTTPClient": ["Client", "LegalServices"], "HummingbirdCore": ["Portal"],
        "ArgumentParser": ["ClientCommands", "esep"],
    ]

    /// Returns each Swift file of the program with its module.
    static func files() throws -> [(path: String, module: String)] {
        try Repository.files(under: "Sources", suffix: ".swift").map { ($0, String($0.split(separator: "/")[2])) }
    }
}
