import Glibc
import SwiftASN1
import X509

/// Name by which clients reach a server: a domain name or an IP address. A certificate for HTTPS contains such names.
package enum HostName: Hashable, Sendable, CustomStringConvertible {
    case domain(String)
    /// 4 or 16 bytes.
    case address([UInt8])

    /// Returns nil unless the text is an IP address or a domain name of ASCII characters without `*`.
    package init?(_ text: String) {
        if let address = Self.address(text) {
            self = .address(address)
            return
        }
        let labels = text.split(separator: ".", omittingEmptySubsequences: false)
        // A last label of digits is the end of a misspelled IP address.
        guard text.utf8.count <= 253, labels.allSatisfy(Self.isLabel), labels.last?.allSatisfy(\.isNumber) == false
        else { return nil }
        self = .domain(text.lowercased())
    }

    private static func isLabel(_ label: Substring) -> Bool {
        1...63 ~= label.utf8.count && label.first != "-" && label.last != "-"
            && label.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    }

    private static func address(_ text: String) -> [UInt8]? {
        for (family, length) in [(AF_INET, 4), (AF_INET6, 16)] {
            var bytes = [UInt8](repeating: 0, count: length)
            if inet_pton(family, text, &bytes) == 1 { return bytes }
        }
        return nil
    }

    package var description: String {
        switch self {
        case .domain(let name): return name
        case .address(let bytes):
            var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
            let family = bytes.count == 4 ? AF_INET : AF_INET6
            guard inet_ntop(family, bytes, &text, socklen_t(text.count)) != nil else { return "" }
            return String(decoding: text.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
        }
    }

    /// True if the name always means the machine that uses it.
    package var isLoopback: Bool {
        switch self {
        case .domain(let name): name == "localhost"
        case .address(let bytes):
            bytes.count == 4 ? bytes[0] == 127 : bytes.dropLast().allSatisfy { $0 == 0 } && bytes.last == 1
        }
    }

    /// True for `0.0.0.0` and `::`. A server listens there on all addresses of its machine, but no client can use them.
    package var isWildcard: Bool {
        if case .address(let bytes) = self { bytes.allSatisfy { $0 == 0 } } else { false }
    }

    var generalName: GeneralName {
        switch self {
        case .domain(let name): .dnsName(name)
        case .address(let bytes): .ipAddress(ASN1OctetString(contentBytes: bytes[...]))
        }
    }

    /// Returns nil for names of other kinds, such as the URI of a node.
    init?(_ name: GeneralName) {
        switch name {
        case .dnsName(let name): self = .domain(name)
        case .ipAddress(let bytes): self = .address(Array(bytes.bytes))
        default: return nil
        }
    }
}
