package import Contract
import CoreFoundation
import Foundation
import Terminal

/// Folder for keys and passwords. Only the present account can read its files.
package struct SecretFolder {
    package typealias File = (name: String, text: String)

    private let path: String

    /// Makes the folder. Call this before the request, because no node shows its secrets twice.
    ///
    /// - Parameter mustBeEmpty: true if present files may hold passwords that nobody has handed over yet.
    package init(_ path: String, mustBeEmpty: Bool = false) throws {
        self.path = absolute(path)
        let manager = FileManager.default
        try? manager.createDirectory(
            atPath: self.path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        guard let names = try? manager.contentsOfDirectory(atPath: self.path), access(self.path, W_OK) == 0 else {
            throw Failure(
                "The folder \(path) cannot be written. Nothing was done.",
                remedy: "Give --out a folder that this account can write.")
        }
        guard !mustBeEmpty || names.isEmpty else {
            throw Failure(
                "The folder \(path) is not empty. Nothing was done.",
                remedy: "Give --out a new folder, so that the passwords of two lists are not mixed.")
        }
    }

    /// Writes the files and prints their paths. If one cannot be written, prints the contents of all instead.
    package func write(_ files: [File], isQuiet: Bool = false) throws {
        for file in files {
            guard let reason = Self.failure(writing: file.text, to: path + "/" + file.name) else { continue }
            for file in files { Console.say("\(file.name):\n\(file.text)") }
            throw Failure(
                "The request was carried out, but \(path)/\(file.name) cannot be written: \(reason).",
                remedy: "The contents of all files are printed above. Save them: no node shows them again.")
        }
        if !isQuiet { for file in files { Console.say(path + "/" + file.name) } }
    }

    /// Replaces a file as a whole, because a running node may read it. Returns the reason if that fails.
    private static func failure(writing text: String, to path: String) -> String? {
        let temporary = path + ".new"
        unlink(temporary)
        let descriptor = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return String(cString: strerror(errno)) }
        // Certificates are public, and a service must be able to read their copies.
        if ["/cert.pem", "/authority.pem"].contains(where: path.hasSuffix) { fchmod(descriptor, 0o644) }
        defer {
            close(descriptor)
            unlink(temporary)
        }
        do {
            try FileHandle(fileDescriptor: descriptor).write(contentsOf: Data(text.utf8))
        } catch {
            return error.localizedDescription
        }
        return fsync(descriptor) == 0 && rename(temporary, path) == 0 ? nil : String(cString: strerror(errno))
    }

    /// Closes the file to other accounts if the shell has sent the standard output to one.
    static func protectOutput() { protect(STDOUT_FILENO) }

    /// Closes an open file to other accounts. The mode of `open` does not apply to a file that exists.
    static func protect(_ descriptor: Int32) {
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return }
        fchmod(descriptor, status.st_mode & 0o700)
    }
}

extension ServerCertificateAnswer {
    package var files: [SecretFolder.File] {
        [("key.pem", key), ("cert.pem", certificate), ("authority.pem", authority)]
    }
}
