/// A certificate or a private key, read from the file formats of common programs.
package enum CredentialFile: Hashable, Sendable {
    /// PEM block with its first and last line, without blanks around the lines.
    case pem(String)
    case der([UInt8])

    package enum Wanted: Hashable, Sendable {
        case certificate, privateKey
    }

    /// - Throws: a problem if the file has something else, or several certificates.
    package init(_ bytes: [UInt8], _ wanted: Wanted) throws(FileProblem) {
        if bytes.isEmpty { throw .credential(wanted, Labels(en: "it is empty", kk: "ол бос", ru: "он пуст")) }
        if bytes[0] == 0x30 {
            guard Self.wanted(inDER: bytes) == wanted else { throw .credential(wanted, .otherKind) }
            self = .der(bytes)
            return
        }
        let text: [UInt8]
        do throws(TextDecoder.Fault) {
            text = try TextDecoder.text(of: bytes)
        } catch {
            throw .credential(wanted, .otherKind)
        }
        let blocks = Self.blocks(in: String(decoding: text, as: UTF8.self))
        let found = blocks.filter { block in
            wanted == .certificate ? block.name.hasSuffix("CERTIFICATE") : block.name.hasSuffix("PRIVATE KEY")
        }
        guard let first = found.first else { throw .credential(wanted, .otherKind) }
        guard found.count == 1 else { throw .severalCertificates }
        guard !first.name.hasPrefix("ENCRYPTED"), !first.lines.contains(where: { $0.hasPrefix("Proc-Type") }) else {
            let reason = Labels(
                en: "it is protected by a password", kk: "ол құпиясөзбен қорғалған", ru: "он защищён паролем")
            throw .credential(wanted, reason)
        }
        let name = first.name.hasSuffix("CERTIFICATE") ? "CERTIFICATE" : first.name
        self = .pem(
            (["-----BEGIN \(name)-----"] + first.lines + ["-----END \(name)-----"]).joined(separator: "\n") + "\n")
    }

    /// Recognises certificates and private keys by the first element of the outer sequence.
    private static func wanted(inDER bytes: [UInt8]) -> Wanted? {
        guard bytes.count > 16 else { return nil }
        let start = bytes[1] < 0x80 ? 2 : 2 + Int(bytes[1] & 0x7F)
        guard start + 3 < bytes.count else { return nil }
        switch (bytes[start], bytes[start + 2]) {
        case (0x30, _): return .certificate
        // Version 0 is PKCS #8, version 1 SEC 1; version 3 would be a PKCS #12 container.
        case (0x02, 0), (0x02, 1): return .privateKey
        default: return nil
        }
    }

    private struct Block {
        var name: String
        var lines: [String]
    }

    private static func blocks(in text: String) -> [Block] {
        var blocks: [Block] = []
        var open: Block?
        for line in text.split(whereSeparator: \.isNewline).map({ Blanks.trimmed(String($0)) }) where !line.isEmpty {
            if line.hasPrefix("-----BEGIN "), line.hasSuffix("-----") {
                open = Block(name: String(line.dropFirst(11).dropLast(5)), lines: [])
            } else if line.hasPrefix("-----END ") {
                if let block = open { blocks.append(block) }
                open = nil
            } else {
                open?.lines.append(line)
            }
        }
        return blocks
    }
}

extension Labels {
    fileprivate static let otherKind = Labels(
        en: "it holds something else", kk: "онда басқа нәрсе бар", ru: "в нём что-то другое")
}

extension FileProblem {
    fileprivate static func credential(_ wanted: CredentialFile.Wanted, _ reason: Labels) -> FileProblem {
        switch wanted {
        case .certificate:
            FileProblem(
                Labels(
                    en: "No certificate can be read from the file: \(reason.en).",
                    kk: "Файлдан сертификат оқылмайды: \(reason.kk).",
                    ru: "Из файла не прочитать сертификат: \(reason.ru)."),
                remedy: Labels(
                    en: "Give one X.509 certificate (.cer, .crt, .pem).",
                    kk: "Бір X.509 сертификатын (.cer, .crt, .pem) беріңіз.",
                    ru: "Укажите один сертификат X.509 (.cer, .crt, .pem)."))
        case .privateKey:
            FileProblem(
                Labels(
                    en: "No private key can be read from the file: \(reason.en).",
                    kk: "Файлдан жеке кілт оқылмайды: \(reason.kk).",
                    ru: "Из файла не прочитать закрытый ключ: \(reason.ru)."),
                remedy: Labels(
                    en: "Give a private key in PEM, without a password.",
                    kk: "Жеке кілтті PEM түрінде, құпиясөзсіз беріңіз.",
                    ru: "Укажите закрытый ключ в PEM без пароля."))
        }
    }

    fileprivate static let severalCertificates = FileProblem(
        Labels(
            en: "The file holds several certificates: perhaps a chain.",
            kk: "Файлда бірнеше сертификат бар: мүмкін тізбек.",
            ru: "В файле несколько сертификатов: возможно, цепочка."),
        remedy: Labels(
            en: "Give the sender's own certificate alone, or for a resource its root CA.",
            kk: "Жіберушінің өз сертификатын ғана, ал ресурс үшін оның түбірлік сертификатын беріңіз.",
            ru: "Укажите только собственный сертификат отправителя, а для ресурса — его корневой сертификат."))
}
