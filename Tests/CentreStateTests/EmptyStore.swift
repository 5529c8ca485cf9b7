import Foundation
import Records

/// Closed databases of a new `CentreFixture`. Copying them is faster than running their 300 schema statements.
struct EmptyStore: Sendable {
    let history: [[UInt8]]
    let stamp: Stamp
    private var files: [String: Data] = [:]

    init(in folder: URL, history: [[UInt8]], stamp: Stamp) throws {
        (self.history, self.stamp) = (history, stamp)
        for name in try FileManager.default.subpathsOfDirectory(atPath: folder.path) {
            let file = folder.appendingPathComponent(name)
            if !file.hasDirectoryPath { files[name] = try Data(contentsOf: file) }
        }
    }

    func write(to folder: URL) throws {
        for (name, bytes) in files {
            let file = folder.appendingPathComponent(name)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try bytes.write(to: file)
        }
    }
}
