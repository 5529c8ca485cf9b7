import Foundation
import TestSupport

extension Program {
    /// Returns a folder in which the program is named `esep`. A shell would otherwise miss a file of another name, or
    /// run an installed release instead.
    static func folderForPath(in home: TemporaryFolder) throws -> String {
        let folder = home.path("bin")
        if !FileManager.default.fileExists(atPath: folder) {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try FileManager.default.createSymbolicLink(
                atPath: folder + "/esep", withDestinationPath: URL(fileURLWithPath: path).path)
        }
        return folder
    }
}
