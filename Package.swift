// swift-tools-version: 6.2
import PackageDescription

// The map of the house. `Sources/Core` decides as values, `Sources/Shell` carries out, `Sources/Programs` is the one
// program: its main and its commands.
// The arrows below follow section 4 of `Sources/DESIGN.md`; `Tests/TidyTests` compares every file's imports with them.

let argumentParser = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let asyncHTTPClient = Target.Dependency.product(name: "AsyncHTTPClient", package: "async-http-client")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let cryptoExtras = Target.Dependency.product(name: "CryptoExtras", package: "swift-crypto")
let grdb = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let grdbSQLite = Target.Dependency.product(name: "GRDBSQLite", package: "GRDB.swift")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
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

func core(
    _ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []
) -> Target {
    .target(
        name: name, dependencies: dependencies, path: "Sources/Core/\(name)", exclude: ["DESIGN.md"] + exclude)
}

func shell(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    .target(name: name, dependencies: dependencies, path: "Sources/Shell/\(name)", exclude: ["DESIGN.md"])
}

func tests(
    _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [], resources: [Resource] = []
) -> Target {
    .testTarget(
        name: "\(name)Tests", dependencies: dependencies, path: "Tests/\(name)Tests", exclude: exclude,
        resources: resources)
}

let everyCore: [Target.Dependency] = [
    "JSON", "Law", "Records", "Accounts", "Reports", "Vault", "Consensus", "Uplink", "Wire", "Roles",
]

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
        .package(url: "https://github.com/groue/GRDB.swift", from: "7.10.0"),
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.0"),
        .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    ],
    targets: [
        // Core: values and decisions.
        core("JSON"),
        core("Law", ["JSON", "LawData"]),
        core("Records", ["Law"]),
        core("Accounts", ["Law", "Records"]),
        core("Reports", ["Law"]),
        core("Vault", [crypto, cryptoExtras]),
        core("Consensus"),
        core("Uplink", ["Vault"]),
        core("Wire", ["Law", "Records", "Vault", "Consensus", "Uplink"], exclude: ["Schema"]),
        core("Roles", ["Law", "Records", "Vault", "Consensus", "Uplink", "Wire"]),
        core("Generator", ["Law"]),
        .systemLibrary(name: "CZlib", path: "Sources/Core/CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
        core("Sheets", ["CZlib", "JSON", "Law"]),

        // Shell: disk, network, time, chance, HTTP.
        .target(
            name: "LawData", path: "Sources/Core/LawData", exclude: ["DESIGN.md", "Editions", "Former", "Stories"]),
        .systemLibrary(
            name: "CLZ4", path: "Sources/Shell/CLZ4", pkgConfig: "liblz4", providers: [.apt(["liblz4-dev"])]),
        .systemLibrary(name: "CFiles", path: "Sources/Shell/CFiles"),
        shell("Storage", everyCore + [grdb, grdbSQLite]),
        shell(
            "Transport",
            ["Wire", "Vault", "CLZ4", nioCore, nioPosix, nioSSL, nioTLS, x509, asn1, crypto, logging]),
        shell("Node", everyCore + ["Storage", "Transport", "Contract", "CFiles", lifecycle, logging, metrics]),
        shell("Contract", ["JSON", "Law", "Sheets", "Vault"]),
        .target(
            name: "PageData", path: "Sources/Shell/PageData",
            exclude: ["DESIGN.md", "esep.css", "esep.js", "icon.svg", "names.txt", "sentences.txt", "session.js"]),
        shell("Pages", ["Contract", "CZlib", "Law", "PageData", "Reports", "Sheets"]),
        shell(
            "Portal",
            [
                "Contract", "Law", "Node", "Pages", crypto, hummingbird, nioCore, nioSSL, nioTLS, lifecycle, logging,
            ]),
        shell("Terminal", ["Contract"]),
        shell("Client", ["Contract", "Terminal", asyncHTTPClient, nioCore, nioHTTP1, nioPosix, nioSSL]),
        shell(
            "Bench",
            [
                "Accounts", "Client", "Contract", "Generator", "Law", "Node", "Records", "Roles", "Storage", "Terminal",
                "Transport", "Uplink", "Vault", "Wire", lifecycle, logging, nioCore,
            ]),

        // Programs. What only asks a node does not wait for `Node` to be built.
        .target(
            name: "ClientCommands",
            dependencies: ["Client", "Contract", "Law", "Pages", "Sheets", "Terminal", argumentParser, nioCore],
            path: "Sources/Programs/ClientCommands", exclude: ["DESIGN.md"]),
        .executableTarget(
            name: "esep",
            dependencies: [
                "Bench", "CFiles", "Client", "ClientCommands", "Contract", "Generator", "Law", "Node", "Portal",
                "Terminal", argumentParser, lifecycle, signals, logging,
            ],
            path: "Sources/Programs/esep", exclude: ["DESIGN.md"]),

        // Tests.
        .target(name: "TestSupport", path: "Tests/Support/TestSupport"),
        .target(name: "HandMade", dependencies: ["Law", "Reports"], path: "Tests/Support/HandMade"),
        .target(name: "Simulation", dependencies: ["Consensus"], path: "Tests/Support/Simulation"),
        .target(
            name: "SystemSimulation", dependencies: everyCore + ["Generator", "Storage", "Simulation"],
            path: "Tests/Support/SystemSimulation", exclude: ["README.md"]),
        .executableTarget(
            name: "simulate", dependencies: ["Simulation", "SystemSimulation", "TestSupport"],
            path: "Tests/Support/Simulate"),
        tests("JSON", ["JSON", "TestSupport"]),
        tests("Law", ["Law", "JSON", "TestSupport"]),
        tests("Records", ["Records", "Law", "TestSupport"]),
        tests("Accounts", ["Accounts", "Records", "Law", "TestSupport"]),
        tests("Reports", ["Reports", "Law", "HandMade", "TestSupport"]),
        tests("Vault", ["Vault", "TestSupport", crypto]),
        tests(
            "Consensus", ["Consensus", "Simulation", "TestSupport"], resources: [.copy("Scripts")]),
        tests("Uplink", ["Uplink", "Vault", "TestSupport"]),
        tests(
            "Wire", ["Wire", "Law", "Records", "Vault", "Consensus", "Uplink", "TestSupport"],
            resources: [.copy("Golden")]),
        tests("Roles", everyCore + ["TestSupport"]),
        tests("Generator", ["Generator", "Law", "TestSupport"]),
        tests("Sheets", ["Sheets", "Law", "TestSupport"]),
        tests(
            "Storage",
            everyCore + ["Storage", "Generator", "HandMade", "Simulation", "TestSupport", grdb, grdbSQLite]),
        tests(
            "Transport",
            ["Transport", "Wire", "Uplink", "Vault", "TestSupport", "CLZ4", crypto, nioCore, nioPosix, nioSSL, x509]),
        tests(
            "Node",
            everyCore + [
                "Contract", "Generator", "Node", "Storage", "Transport", "TestSupport", grdb, lifecycle, logging,
                metrics,
            ]),
        tests(
            "Contract",
            [
                "Client", "ClientCommands", "Contract", "Law", "Node", "Pages", "Portal", "Sheets", "Terminal",
                "TestSupport", "esep", argumentParser, asyncHTTPClient, nioCore, nioHTTP1, lifecycle, logging,
            ]),
        tests("Pages", ["Contract", "Law", "Pages", "Sheets", "TestSupport"]),
        tests("System", ["Simulation", "SystemSimulation", "TestSupport"]),
        tests(
            "Process",
            [
                "Contract", "Node", "Records", "Roles", "Storage", "TestSupport", "Transport", "Vault", "Wire", grdb,
                grdbSQLite, nioCore, nioPosix, nioSSL,
            ]),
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
    .treatAllWarnings(as: .error),
]
// A struct of the C library, such as `stat`, belongs to the first system module that the compiler reads. File by file
// that is any of several, so no import satisfies this check. Builds of whole modules make it.
if wantedTests == nil { strictness.append(.enableUpcomingFeature("MemberImportVisibility")) }
for target in package.targets where target.type != .system && !["LawData", "PageData"].contains(target.name) {
    target.swiftSettings = (target.swiftSettings ?? []) + strictness
}

// Tests and simulators spend their time in these: optimised in every build, they run some twenty times faster.
// Others are left out, because they take several times as long to compile if they are optimised: `Storage` alone four
// minutes more, in which no other module can be compiled.
let calculating: Set<String> = [
    "JSON", "Law", "Records", "Accounts", "Reports", "Vault", "Consensus", "Uplink", "Wire", "Roles", "Generator",
    "Sheets", "Transport", "HandMade", "Simulation", "SystemSimulation",
]
for target in package.targets where calculating.contains(target.name) {
    target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
}
