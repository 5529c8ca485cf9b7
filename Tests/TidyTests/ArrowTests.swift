import TestSupport
import Testing

/// Checks the imports of all modules against `Arrows`.
struct ArrowTests {
    /// Returns the module of an import: `Law` for `package import struct Law.Day`, nil for any other line.
    static func importedModule(_ line: Substring) -> String? {
        var words = line.split(separator: " ").filter { !$0.hasPrefix("@") }
        if let first = words.first, ["public", "package", "internal", "fileprivate", "private"].contains(first) {
            words.removeFirst()
        }
        guard words.first == "import", words.count > 1 else { return nil }
        let kinds: Set<Substring> = ["struct", "class", "enum", "protocol", "func", "var", "let", "typealias"]
        let name = kinds.contains(words[1]) && words.count > 2 ? words[2] : words[1]
        return String(name.split(separator: ".")[0])
    }

    static func imports(of path: String) throws -> [String] {
        try Repository.text(of: path).split(separator: "\n").compactMap(importedModule)
    }

    /// Returns the imports that a rule refuses. The rule gets the module of a file, and the imported one.
    static func imports(refusedBy isAllowed: (String, String) -> Bool) throws -> [String] {
        try Arrows.files().flatMap { path, module in
            try imports(of: path).filter { !isAllowed(module, $0) }.map { "\(path): may not import \($0)" }
        }
    }

    @Test func eachModuleLiesInItsRow() throws {
        let folders = Set(Arrows.rows.flatMap { row in row.modules.map { "Sources/\(row.folder)/\($0)/" } })
        let files = try Arrows.files().map(\.path)
        #expect(files.count > 900)
        #expect(files.filter { !folders.contains(where: $0.hasPrefix) } == [])
    }

    @Test func aModuleImportsOnlyModulesBeforeIt() throws {
        let order = Arrows.rows.flatMap(\.modules)
        let found = try Self.imports { module, name in !order.drop { $0 != module }.contains(name) }
        #expect(found == [])
    }

    @Test func pureModulesImportNothingThatDoesIO() throws {
        let found = try Self.imports { module, name in
            !Arrows.pure.contains(module) || Arrows.pure.contains(name) || Arrows.pureLibraries.contains(name)
        }
        #expect(found == [])
    }

    @Test func onlyTheirOwnersImportLibraries() throws {
        let found = try Self.imports { module, name in Arrows.owners[name]?.contains(module) ?? true }
        #expect(found == [])
    }

    /// Pages and commands reach a node through the contract, so they work the same with a remote one.
    @Test func clientsImportNoPartOfANode() throws {
        let clients: Set = ["Terminal", "Client", "Pages", "ClientCommands"]
        let parts = Arrows.rows.filter { ["Cluster", "Services"].contains($0.folder) }.flatMap(\.modules)
        let found = try Self.imports { module, name in
            // The client shares the lookup of host names with the nodes.
            if (module, name) == ("Client", "Transport") { return true }
            return !clients.contains(module) || name == "Contract"
                || !(parts + ["Storage", "Transport"]).contains(name)
        }
        #expect(found == [])
    }

    @Test func everyFormOfAnImportIsRecognised() {
        #expect(Self.importedModule("package import Law") == "Law")
        #expect(Self.importedModule("import struct Foundation.URL") == "Foundation")
        #expect(Self.importedModule("@testable import Node") == "Node")
        #expect(Self.importedModule("let important = 1") == nil)
    }
}
