import Foundation
import TestSupport
import Testing

/// Checks that every build uses the same versions of the Swift libraries.
struct LibraryVersionTests {
    private static let file = "ops/libraries.json"

    /// A commit of a mirror exists nowhere else.
    @Test func theFileNamesAVersionAndNoCommitOfEachLibrary() throws {
        let text = try Repository.text(of: Self.file)
        let libraries = text.matches(of: /"location" : "([^"]+)",\s+"state" : \{\s+"version" : "[0-9.]+"\s+\}/)
        #expect(libraries.count > 20 && libraries.count == text.matches(of: /"identity"/).count)
        #expect(libraries.allSatisfy { $0.1.hasPrefix("https://github.com/") })
        let known = Set(libraries.map { String($0.1) })
        let needed = try Repository.text(of: "Package.swift").matches(of: /\.package\(url: "([^"]+)"/)
        #expect(needed.count > 10)
        #expect(needed.map { String($0.1) }.filter { !known.contains($0) } == [])
    }

    /// Builds with the functions of `ops/lib.sh`. In place of SwiftPM, a function takes the versions in the second
    /// argument.
    private static let build = """
        set -euo pipefail
        unset ESEP_CACHE
        source "$1/ops/lib.sh"
        resolved=$2
        swift() { if [ "$1" = package ]; then cp "$resolved" Package.resolved; else echo built; fi; }
        trap 'cat .build/build.log 2>/dev/null || true' EXIT
        build_program
        """

    @Test func noProgramIsBuiltWithAnotherVersionOrWithALibraryThatTheFileLacks() throws {
        let text = try Repository.text(of: Self.file)
        let first = try #require(
            text.firstMatch(of: /\{\s+"identity" : "([^"]+)"[^}]+"version" : "([0-9.]+)"\s+\}\s+\},/))
        let (pin, name, version) = (String(first.0), String(first.1), String(first.2))
        func build(_ resolved: String) throws -> Tool {
            let folder = try TemporaryFolder()
            try FileManager.default.createDirectory(atPath: folder.path("ops"), withIntermediateDirectories: true)
            for file in ["ops/lib.sh", "ops/cache.sh", Self.file] {
                try TestFile.write(Array(Repository.text(of: file).utf8), to: folder.path(file))
            }
            try TestFile.write([UInt8](), to: folder.path("Package.swift"))
            try TestFile.write(Array(resolved.utf8), to: folder.path("resolved"))
            return try Tool(["bash", "-c", Self.build, "bash", folder.url.path, folder.path("resolved")])
        }
        let same = try build(text)
        #expect(same.status == 0 && same.output == "fetching the libraries\nbuilt\n", "\(same)")
        let other = try build(text.replacing(pin, with: pin.replacing(version, with: "0.0.1")))
        #expect(other.status == 1 && other.output.contains("expected: \(name) \(version)\n"), "\(other)")
        #expect(other.output.contains("found:    \(name) 0.0.1\n"), "\(other)")
        let more = try build(text.replacing(pin, with: pin + pin.replacing(name, with: "unlisted")))
        #expect(more.status == 1 && more.output.contains("found:    unlisted \(version)\n"), "\(more)")
        for refused in [other, more] { #expect(!refused.output.contains("built\n"), "\(refused)") }
    }
}
