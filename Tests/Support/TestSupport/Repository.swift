package import Foundation

/// Checkout that these tests were built from. Some tests read the sources in it.
package enum Repository {
    package static let root: URL = {
        // The scripts can compile a copy (`ops/cache.sh`).
        if let checkout = ProcessInfo.processInfo.environment["ESEP_CHECKOUT"] { return URL(fileURLWithPath: checkout) }
        var folder = URL(fileURLWithPath: #filePath)
        while !FileManager.default.fileExists(atPath: folder.appendingPathComponent("Package.swift").path) {
            precondition(folder.path != "/", "no Package.swift above \(#filePath)")
            folder.deleteLastPathComponent()
        }
        return folder
    }()

    /// Returns the files under `folder` that end with `suffix`: sorted paths relative to the root.
    package static func files(under folder: String, suffix: String) throws -> [String] {
        let base = root.appendingPathComponent(folder)
        guard let walk = FileManager.default.enumerator(atPath: base.path) else { return [] }
        return walk.compactMap { $0 as? String }
            .filter { $0.hasSuffix(suffix) }
            .map { folder + "/" + $0 }
            .sorted()
    }

    package static func text(of path: String) throws -> String {
        try String(contentsOf: root.appendingPathComponent(path), encoding: .utf8)
    }
}

extension Repository {
    /// Returns the names at the top of the checkout.
    package static func topLevel() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: root.path).sorted()
    }
}
