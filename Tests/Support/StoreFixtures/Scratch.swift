import Foundation
import Law
import Records
import Roles
import Storage
import Synchronization
import TerritoryShard
import Uplink
import Vault
import Wire

/// Directory for one test. It is deleted with this object.
package final class Scratch {
    package let path: String

    package init() throws {
        let url = FileManager.default.temporaryDirectory.appendingPathComponent("esep-storage-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
        path = url.path
    }

    deinit {
        try? FileManager.default.removeItem(atPath: path)
    }

    package func file(_ name: String) -> String { path + "/" + name }

    /// Returns the bytes of all files in the directory.
    package func bytes() throws -> [UInt8] {
        try FileManager.default.contentsOfDirectory(atPath: path).sorted()
            .flatMap { [UInt8](try Data(contentsOf: URL(fileURLWithPath: file($0)))) }
    }
}
