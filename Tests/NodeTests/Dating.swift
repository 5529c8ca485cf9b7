import Foundation
import NodeBase
import TestSupport
import Testing
import Transport

/// Reader and writer of PEM files with certificates.
enum PEM {
    static func certificates(_ path: String) throws -> [[UInt8]] {
        try String(decoding: TestFile.bytes(path), as: UTF8.self).components(separatedBy: "-----BEGIN CERTIFICATE-----")
            .dropFirst()
            .map { part in
                let base64 = part.components(separatedBy: "-----END")[0].split(separator: "\n").joined()
                return [UInt8](try #require(Data(base64Encoded: base64)))
            }
    }

    static func write(_ certificates: [[UInt8]], to path: String) throws {
        let text = certificates.map { certificate in
            let base64 = Data(certificate).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
            return "-----BEGIN CERTIFICATE-----\n\(base64)\n-----END CERTIFICATE-----\n"
        }
        try TestFile.write(Array(text.joined().utf8), to: path)
    }
}

extension CertificateLife {
    static let now = UInt64(Date().timeIntervalSince1970)

    /// Returns the life of a certificate that was signed `ago` days ago and is valid for `life` days.
    static func days(ago: UInt64, of life: UInt64) -> CertificateLife {
        CertificateLife(signed: now - ago * 86_400, end: now - ago * 86_400 + life * 86_400)
    }
}

extension Authority {
    /// Replaces the certificate of a stopped node by one with this life.
    func date(_ directory: NodeDirectory, cluster: [UInt8], _ life: CertificateLife) throws {
        let chain = try PEM.certificates(directory.certificate)
        let held = try PeerCertificate(der: chain[0], cluster: cluster, authorities: [certificate])
        let dated = try renewed(held, nowSeconds: life.signed, lifeSeconds: life.end - life.signed)
        try PEM.write([dated] + chain.dropFirst(), to: directory.certificate)
    }
}
