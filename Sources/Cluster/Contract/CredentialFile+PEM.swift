import Foundation
package import Law

extension CredentialFile {
    /// Returns the certificate or the private key of a file as PEM. The file can be PEM or DER.
    ///
    /// Swift 6.2 ends with signal 11 if it makes this a part of an optimised `async` function.
    @inline(never)
    package static func pemText(of file: [UInt8], _ wanted: Wanted) throws(FileProblem) -> String {
        switch try CredentialFile(file, wanted) {
        case .pem(let text): return text
        case .der(let bytes):
            let name = wanted == .certificate ? "CERTIFICATE" : "PRIVATE KEY"
            let text = Data(bytes).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
            return "-----BEGIN \(name)-----\n\(text)\n-----END \(name)-----\n"
        }
    }
}
