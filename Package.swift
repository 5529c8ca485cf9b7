// swift-tools-version: 6.3
import PackageDescription

// Each folder of `Sources` is a row of the map in `Sources/DESIGN.md`. A module imports only modules that stand before
// it here: the compiler refuses others, and `Tests/TidyTests` checks the order.

let argumentParser = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let asyncHTTPClient = Target.Dependency.product(name: "AsyncHTTPClient", package: "async-http-client")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let cryptoExtras = Target.Dependency.product(name: "CryptoExtras", package: "swift-crypto")
let hummingbird = Target.Dependency.product(name: "HummingbirdCore", package: "hummingbird")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let signals = Target.Dependency.product(name: "UnixSignals", package: "swift-service-lifecycle")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let nioTLS = Target.Dependency.product(name: "NIOTLS", package: "swift-nio")
let x509 = Target.Dependency.product(name: "X509", package: "swift-certificates")
let asn1 = Target.Dependency.product(name: "SwiftASN1", package: "swift-asn1")

/// Returns the module in a folder of `Sources`, such as `Engine/Wire`.
func module(_ path: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .target(
        name: String(path.drop { $0 != "/" }.dropFirst()), dependencies: dependencies, path: "Sources/\(path)",
        exclude: ["DESIGN.md"] + exclude)
}

func tests(
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [], resources: [Resource] = []
) -> Target {
    .testTarget(
        name: "\(name)Tests", dependencies: dependencies, path: "Tests/\(name)Tests", exclude: exclude,
        resources: resources)
}

// Groups of modules. Each one contains the group before it.
let engine: [Target.Dependency] = ["Basics", "Vault", "Consensus", "Uplink", "Records", "Wire", "Roles"]
let rules: [Target.Dependency] = engine + ["JSON", "Law", "Accounts", "Reports"]
let stores: [Target.Dependency] = rules + ["Storage", "StoreBase", "TerritoryShard", "CentreState"]
let cluster: [Target.Dependency] = stores + ["Transport", "Contract", "NodeBase", "Replication"]
let services: [Target.Dependency] = cluster + ["Admin", "LegalServices", "Node"]

let package = Package(
    name: "esep",
    products: [
        .executable(name: "esep", targets: ["esep"])
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"),
        .package(url: "https://github.com/apple/swift-asn1", from: "1.7.0"),
        .package(url: "https://github.com/apple/swift-certificates", from: "1.21.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.0"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.0"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.0"),
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.0"),
        .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    ],
    targets: [
        // Engine: log, merge, Raft, link, TLS and LZ4, SQLite files. It knows no card.
        .systemLibrary(name: "CFiles", path: "Sources/Engine/CFiles"),
        .systemLibrary(
            name: "CLZ4", path: "Sources/Engine/CLZ4", pkgConfig: "liblz4", providers: [.apt(["liblz4-dev"])]),
        .systemLibrary(
            name: "CSQLite", path: "Sources/Engine/CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]
        ),
        .systemLibrary(
            name: "CZlib", path: "Sources/Engine/CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
        module("Engine/Basics"),
        module("Engine/Vault", [crypto, cryptoExtras]),
        module("Engine/Consensus"),
        module("Engine/Uplink", ["Vault"]),
        module("Engine/Records", ["Basics"]),
        module("Engine/Wire", ["Basics", "Records", "Vault", "Consensus", "Uplink"], exclude: ["Schema"]),
        module("Engine/Roles", ["Basics", "Records", "Vault", "Consensus", "Uplink", "Wire"]),
        module(
            "Engine/Transport",
            ["Wire", "Vault", "CLZ4", nioCore, nioPosix, nioSSL, nioTLS, x509, asn1, crypto, logging]),
        module("Engine/Storage", engine + ["CSQLite", "CZlib"]),

        // Law: the law as data and pure rules.
        module("Law/JSON"),
        module("Law/LawData", exclude: ["Editions", "Released", "Stories"]),
        module("Law/Alphabets"),
        module("Law/Law", ["Alphabets", "Basics", "JSON", "LawData"]),
        module("Law/Accounts", ["Alphabets", "Law", "Records"]),
        module("Law/Reports", ["Law"]),
        module("Law/Sheets", ["CZlib", "JSON", "Law"]),
        module("Law/Generator", ["Law"]),

        // Cluster: the shard, the state machine, and the nodes that replicate them.
        module("Cluster/Contract", ["Basics", "JSON", "Law", "Sheets", "Vault"]),
        module("Cluster/StoreBase", rules),
        module("Cluster/TerritoryShard", rules + ["Storage", "StoreBase"]),
        module("Cluster/CentreState", rules + ["Storage", "StoreBase"]),
        module("Cluster/NodeBase", stores + ["CFiles", "Transport", "Contract", logging, metrics]),
        module("Cluster/Replication", stores + ["Transport", "Contract", "NodeBase", logging]),

        // Services: the operations of officers. `Node` wires them to the cluster.
        module("Services/Admin", cluster + ["Alphabets", logging]),
        module(
            "Services/LegalServices",
            cluster + ["Admin", asyncHTTPClient, logging, nioCore, nioHTTP1, nioPosix, nioSSL]
        ),
        module("Services/Node", cluster + ["Admin", "LegalServices", lifecycle, logging]),

        // Front: terminal, HTTP and web pages. `Portal` reaches a node through the protocols of `NodeBase`.
        module("Front/Terminal", ["Contract"]),
        module(
            "Front/Client",
            ["Contract", "Terminal", "Transport", asyncHTTPClient, nioCore, nioHTTP1, nioPosix, nioSSL]),
        module(
            "Front/PageData", exclude: ["esep.css", "esep.js", "icon.svg", "names.txt", "sentences.txt", "session.js"]),
        module("Front/Pages", ["Contract", "CZlib", "Law", "PageData", "Reports", "Sheets"]),
        module(
            "Front/Portal",
            [
                "Contract", "Law", "NodeBase", "Pages", "Transport", crypto, hummingbird, nioCore, nioHTTP1, nioPosix,
                nioSSL,
                nioTLS, lifecycle, logging,
            ]),

        // Programs. Commands that only ask a node do not wait for `Node` to be built.
        module(
            "Programs/ClientCommands",
            ["Client", "Contract", "Law", "Pages", "Reports", "Sheets", "Terminal", argumentParser, nioCore]),
        module(
            "Programs/Bench",
            services + ["Client", "Generator", "Terminal", lifecycle, logging, nioCore]),
        .executableTarget(
            name: "esep",
            dependencies: [
                "Admin", "Bench", "CFiles", "Client", "ClientCommands", "Contract", "Generator", "Law", "Node",
                "NodeBase", "Portal", "Replication", "Terminal", argumentParser, lifecycle, signals, logging,
            ],
            path: "Sources/Programs/esep", exclude: ["DESIGN.md"]),

        // Tests.
        .target(name: "TestSupport", path: "Tests/Support/TestSupport"),
        .target(name: "HandMade", dependencies: ["Law", "Reports"], path: "Tests/Support/HandMade"),
        .target(
            name: "StoreFixtures", dependencies: rules + ["Storage", "StoreBase", "TerritoryShard"],
            path: "Tests/Support/StoreFixtures"),
        .target(name: "Simulation", dependencies: ["Consensus"], path: "Tests/Support/Simulation"),
        .target(
            name: "SystemSimulation", dependencies: cluster + ["Node", "Generator", "Simulation", logging],
            path: "Tests/Support/SystemSimulation", exclude: ["README.md"]),
        .executableTarget(
            name: "simulate", dependencies: ["Simulation", "SystemSimulation", "TestSupport"],
            path: "Tests/Support/Simulate"),
        tests("Basics", ["Basics"]),
        tests("JSON", ["JSON", "TestSupport"]),
        tests("Law", ["Alphabets", "Law", "JSON", "TestSupport"]),
        tests("Records", ["Records", "Basics", "TestSupport"]),
        tests("Accounts", ["Accounts", "Alphabets", "Records", "Law", "TestSupport"]),
        tests("Reports", ["Reports", "Law", "HandMade", "TestSupport"]),
        tests("Vault", ["Vault", "TestSupport", crypto]),
        tests(
            "Consensus", ["Consensus", "Simulation", "TestSupport"], resources: [.copy("Scripts")]),
        tests("Uplink", ["Uplink", "Vault", "TestSupport"]),
        tests(
            "Wire", ["Wire", "Basics", "Records", "Vault", "Consensus", "Uplink", "TestSupport"],
            resources: [.copy("Golden")]),
        tests("Roles", ["Roles", "Basics", "Records", "Vault", "Consensus", "Uplink", "Wire", "TestSupport"]),
        tests("Generator", ["Generator", "Law", "TestSupport"]),
        tests("Sheets", ["Sheets", "Law", "TestSupport"]),
        tests(
            "Transport",
            ["Transport", "Wire", "Uplink", "Vault", "TestSupport", "CLZ4", crypto, nioCore, nioPosix, nioSSL, x509]),
        tests(
            "Storage", rules + ["Storage", "StoreBase", "TerritoryShard", "CSQLite", "StoreFixtures", "TestSupport"]),
        tests("TerritoryShard", rules + ["Storage", "StoreBase", "TerritoryShard", "StoreFixtures", "TestSupport"]),
        tests("CentreState", stores + ["Generator", "HandMade", "Simulation", "StoreFixtures", "TestSupport"]),
        tests("NodeBase", stores + ["Transport", "Contract", "NodeBase", "TestSupport", logging, metrics]),
        tests("Replication", cluster + ["TestSupport", logging]),
        tests("Admin", cluster + ["Admin", "TestSupport", logging]),
        tests("LegalServices", cluster + ["Admin", "LegalServices", "Generator", "TestSupport"]),
        tests("Node", services + ["Generator", "Pages", "Portal", "TestSupport", lifecycle, logging]),
        tests(
            "Contract",
            services + [
                "Client", "ClientCommands", "Pages", "Portal", "Sheets", "Terminal", "TestSupport", "esep",
                argumentParser, asyncHTTPClient, nioCore, nioHTTP1, lifecycle, logging,
            ]),
        tests("Pages", ["Contract", "Law", "Pages", "Sheets", "TestSupport"]),
        tests("System", ["Simulation", "SystemSimulation", "TestSupport"]),
        tests("Process", services + ["TestSupport", nioCore, nioPosix, nioSSL]),
        tests("Tidy", ["TestSupport"]),
    ],
    swiftLanguageModes: [.v6]
)

// `ops/test --filter` names the test modules that it needs, so that no others are compiled and linked.
let wantedTests = Context.environment["ESEP_TESTS"]?.split(separator: " ").map { "\($0)Tests" }
if let wantedTests { package.targets.removeAll { $0.type == .test && !wantedTests.contains($0.name) } }

var strictness: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
]
// The test scripts set this. In a user's build, a new warning of a later compiler is no error.
let isChecked = Context.environment["ESEP_CHECKS"] != nil
if isChecked { strictness.append(.treatAllWarnings(as: .error)) }
// Plain `swift test` must not see our entry point, because SwiftPM would then pass no `--filter` to Swift Testing.
if isChecked { package.targets.append(.testTarget(name: "EntryPoint", path: "Tests/Support/EntryPoint")) }
// A struct of the C library, such as `stat`, belongs to the first system module that the compiler reads. File by file
// that is any of several, so no import satisfies this check. Builds of whole modules make it.
strictness.append(.enableUpcomingFeature("MemberImportVisibility", .when(configuration: .release)))
for target in package.targets where target.type != .system && !["LawData", "PageData"].contains(target.name) {
    target.swiftSettings = (target.swiftSettings ?? []) + strictness
}

// Tests and simulators spend their time in these: optimised in builds for tests, they run several times faster.
// The others would lose more time in the compiler than they gain in the tests, and so would the edit loop.
let calculating: Set<String> = [
    "Basics", "JSON", "Alphabets", "Law", "Records", "Accounts", "Reports", "Vault", "Consensus", "Uplink", "Wire",
    "Roles",
    "Generator", "Storage", "StoreBase", "TerritoryShard", "CentreState", "HandMade", "Simulation", "SystemSimulation",
]
for target in package.targets where isChecked && calculating.contains(target.name) {
    // The scripts pass `-Onone` for all modules, which only a flag of the frontend overrides.
    target.swiftSettings?.append(.unsafeFlags(["-Xfrontend", "-O"], .when(configuration: .release)))
}
