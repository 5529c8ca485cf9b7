/// Allowed imports of each module. `Package.swift` has the same dependencies, and `ArrowTests` reads every file.
enum Arrows {
    static let core: [String: Set<String>] = [
        "JSON": [],
        "Law": ["JSON", "LawData"],
        "Records": ["Law"],
        "Accounts": ["Law", "Records"],
        "Reports": ["Law"],
        "Vault": ["Crypto", "CryptoExtras"],
        "Consensus": [],
        "Uplink": ["Vault"],
        "Wire": ["Records", "Law", "Vault", "Consensus", "Uplink"],
        "Roles": ["Law", "Records", "Vault", "Consensus", "Uplink", "Wire"],
        "Generator": ["Law"],
        "Sheets": ["Law", "JSON", "CZlib"],
    ]

    static let everyCore: Set<String> = Set(core.keys).subtracting(["Generator", "Sheets"])

    /// Modules that all of the shell may import: logs, metrics, libraries of the system.
    static let common: Set<String> = [
        "Foundation", "FoundationEssentials", "Glibc", "Musl", "Dispatch", "Synchronization", "Logging", "Metrics",
    ]

    static let shell: [String: Set<String>] = [
        "Storage": everyCore.union(["GRDB", "GRDBSQLite", "SQLite3"]),
        "Transport": [
            "Wire", "Vault", "Uplink", "Records", "Law", "Consensus", "CLZ4", "NIOCore", "NIOPosix", "NIOSSL", "NIOTLS",
            "NIOConcurrencyHelpers", "X509", "SwiftASN1", "Crypto",
        ],
        "Node": everyCore.union(["Storage", "Transport", "Contract", "CFiles", "ServiceLifecycle"]),
        "Contract": ["Law", "JSON", "Sheets", "Vault"],
        "Pages": ["Contract", "Law", "CZlib", "PageData", "Reports", "Sheets"],
        "Portal": [
            "Contract", "Law", "JSON", "Node", "Pages", "Crypto", "Hummingbird", "HummingbirdCore", "HTTPTypes",
            "NIOCore", "NIOHTTPTypes", "NIOPosix", "NIOSSL", "NIOTLS", "ServiceLifecycle",
        ],
        "Terminal": ["Contract"],
        "Client": ["Contract", "Terminal", "AsyncHTTPClient", "NIOCore", "NIOHTTP1", "NIOPosix", "NIOSSL"],
        "Bench": [
            "Accounts", "Client", "Contract", "Generator", "Law", "Node", "Records", "Roles", "Storage", "Terminal",
            "Transport", "Uplink", "Vault", "Wire", "NIOCore", "ServiceLifecycle",
        ],
    ]

    static let programs: [String: Set<String>] = [
        "ClientCommands": ["Client", "Contract", "Law", "Pages", "Sheets", "Terminal", "ArgumentParser", "NIOCore"],
        "esep": [
            "Bench", "CFiles", "Client", "ClientCommands", "Contract", "Generator", "Law", "Node", "Portal", "Terminal",
            "ArgumentParser", "ServiceLifecycle", "UnixSignals",
        ],
    ]

    /// Outside packages, each with the only modules that may import it.
    static let owners: [String: Set<String>] = [
        "GRDB": ["Storage"], "AsyncHTTPClient": ["Client"],
        "ArgumentParser": ["ClientCommands", "esep"],
    ]
}
