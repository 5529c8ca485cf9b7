import Contract
import CoreFoundation
import Foundation
package import Law
import Terminal

/// Returns the content of a small file that the user named.
package func fileBytes(_ path: String) throws -> [UInt8] {
    guard FileManager.default.fileExists(atPath: path) else {
        throw Failure("There is no file \(path).", remedy: "Name another.")
    }
    guard let data = FileManager.default.contents(atPath: path) else {
        throw Failure(
            "The file \(path) cannot be read.", remedy: "Check its permissions, and that it is not a folder.")
    }
    return [UInt8](data)
}

/// Returns the text of a file in any Unicode encoding.
package func textFile(_ path: String) throws -> String {
    let bytes = try fileBytes(path)
    do throws(TextDecoder.Fault) {
        return String(decoding: try TextDecoder.text(of: bytes), as: UTF8.self)
    } catch {
        throw FileProblem(error)
    }
}

/// Writes a small text file as a whole.
///
/// - Parameter replaces: false to refuse a file with other content, which can be the only evidence of an earlier state.
package func textToFile(_ text: String, _ path: String, replaces: Bool) throws {
    var status = stat()
    if !replaces, stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size > 0 {
        guard FileManager.default.contents(atPath: path) != Data(text.utf8) else { return }
        throw Failure(
            "\(path) exists and has other content. Nothing was written.",
            remedy: "Name a new file, or accept the loss of this one with --replace.")
    }
    do {
        try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
    } catch {
        throw Failure(
            "The file \(path) cannot be written: \(error.localizedDescription)",
            remedy: "Name a file in a folder that exists and that you may change.")
    }
}

/// Returns a certificate or a private key as PEM. The file can be PEM or DER.
///
/// Swift 6.2 ends with signal 11 if it makes this a part of an optimised `async` function.
@inline(never)
package func credentialFile(_ path: String, _ wanted: CredentialFile.Wanted) throws -> String {
    try CredentialFile.pemText(of: try fileBytes(path), wanted)
}
