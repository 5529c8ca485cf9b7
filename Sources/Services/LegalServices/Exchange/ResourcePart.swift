import Contract
import Law

/// Reason why a resource gave no result. None of these says anything about the person.
enum ResourceFailure: Error, Hashable {
    case notVerified, notConnected, notInForce, busy, unreachable, certificate, timeout, invalidResponse, tooLarge
    case status(Int)

    var text: (code: String, labels: Labels) {
        switch self {
        case .notVerified:
            (
                "not_verified",
                Labels(
                    en: "not asked, because the person did not pass the verification",
                    kk: "адам тексеруден өтпегендіктен сұралмады", ru: "не запрошен, так как лицо не прошло проверку")
            )
        case .notConnected:
            (
                "not_connected",
                Labels(
                    en: "no resource with this code is connected", kk: "мұндай коды бар ресурс қосылмаған",
                    ru: "ресурс с таким кодом не подключён")
            )
        case .notInForce:
            (
                "not_in_force",
                Labels(
                    en: "its RS-1 is not in force", kk: "оның RS-1 карточкасы қолданыста емес",
                    ru: "его карточка RS-1 не действует")
            )
        case .busy: ("busy", Labels(en: "too many calls", kk: "сұрау тым көп", ru: "слишком много запросов"))
        case .unreachable: ("unreachable", Labels(en: "no connection", kk: "байланыс жоқ", ru: "нет соединения"))
        case .certificate:
            (
                "certificate",
                Labels(en: "a certificate was refused", kk: "сертификат қабылданбады", ru: "сертификат отклонён")
            )
        case .timeout:
            ("timeout", Labels(en: "no response in time", kk: "уақытында жауап жоқ", ru: "не ответил вовремя"))
        case .invalidResponse:
            ("invalid_response", Labels(en: "invalid response", kk: "жауап жарамсыз", ru: "неверный ответ"))
        case .tooLarge:
            ("too_large", Labels(en: "the response is too large", kk: "жауап тым үлкен", ru: "ответ слишком велик"))
        case .status(let code):
            ("http_\(code)", Labels(en: "HTTP status \(code)", kk: "HTTP коды \(code)", ru: "код HTTP \(code)"))
        }
    }
}

/// One resource's part of a response. It exists only in memory.
struct ResourcePart {
    typealias Outcome = Result<[[JSONValue.Member]], ResourceFailure>

    var code: String
    var name = ""
    /// The records; empty if the resource has stated that it has none.
    var outcome: Outcome
    /// Keyed digest of the received body.
    var digest: String?

    /// Reads a response. Only an explicit `no_record` for this very request means that there is no record.
    static func outcome(of body: [UInt8], request number: String) -> Outcome {
        let text = body.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(body.dropFirst(3)) : body
        guard let json = try? JSONReader.read(text), case .object(let members) = json, depth(of: json) <= maxDepth,
            members.allSatisfy({ ["request", "status", "records"].contains($0.name) }),
            json["request"] == .string(number), case .array(let elements) = json["records"] ?? .array([]),
            json["status"] == .string(elements.isEmpty ? "no_record" : "found")
        else { return .failure(.invalidResponse) }
        let records = elements.compactMap {
            if case .object(let members) = $0, !members.isEmpty { members } else { nil }
        }
        return records.count == elements.count ? .success(records) : .failure(.invalidResponse)
    }

    /// Clients read JSON to a depth of 32, and our response adds levels of its own.
    private static let maxDepth = 16

    private static func depth(of json: JSONValue) -> Int {
        switch json {
        case .array(let elements): 1 + (elements.map(depth).max() ?? 0)
        case .object(let members): 1 + (members.map { depth(of: $0.value) }.max() ?? 0)
        default: 0
        }
    }

    var failure: ResourceFailure? { if case .failure(let failure) = outcome { failure } else { nil } }

    var status: String { (try? outcome.get()).map { $0.isEmpty ? "no_record" : "found" } ?? "unavailable" }

    var json: JSONValue {
        let texts = [
            ("resource", code), ("name", name), ("status", status), ("cause", failure?.text.code), ("digest", digest),
        ]
        var members = texts.compactMap { name, text in text.map { JSONValue.Member(name, .string($0)) } }
        if let records = try? outcome.get() { members.append(.init("records", .array(records.map { .object($0) }))) }
        return .object(members)
    }

    /// Each foreign value is one quoted line, so it cannot pose as a part of the paper or as another resource.
    func lines(in language: Language) -> [String] {
        let title = "\(Self.resource[language]) \(code)" + (name.isEmpty ? "" : " (\(name))")
        switch outcome {
        case .failure(let failure):
            return [
                "\(title): \(Self.unavailable[language]), \(failure.text.labels[language]). \(Self.unknown[language])"
            ]
        case .success([]): return ["\(title): \(Self.noRecord[language])."]
        case .success(let records):
            var lines = ["\(title): \(Self.found[language]) \(records.count)."]
            for (place, record) in records.enumerated() {
                for member in record {
                    let value = if case .string(let text) = member.value { text } else { member.value.line }
                    lines.append(OfficialPaper.quoted("\(place + 1). \(member.name): \(value)"))
                }
            }
            return lines
        }
    }

    private static let resource = Labels(en: "Resource", kk: "Ресурс", ru: "Ресурс")
    private static let found = Labels(en: "records found:", kk: "табылған жазбалар:", ru: "найдено записей:")
    private static let noRecord = Labels(en: "no record", kk: "жазба жоқ", ru: "записей нет")
    private static let unavailable = Labels(en: "UNAVAILABLE", kk: "ҚОЛЖЕТІМСІЗ", ru: "НЕДОСТУПЕН")
    private static let unknown = Labels(
        en: "It may have data about the person.", kk: "Онда бұл адам туралы деректер болуы мүмкін.",
        ru: "Сведения о лице в нём могут быть.")
}

extension [ResourcePart] {
    /// Drops the data of the largest parts until the rest fits, so that one resource cannot withhold the others.
    func fitting(into limit: Int, _ language: Language) -> [ResourcePart] {
        let sizes = map { $0.json.bytes().count + JSONValue.texts($0.lines(in: language)).bytes().count }
        var (parts, total) = (self, 0)
        for place in indices.sorted(by: { sizes[$0] < sizes[$1] }) {
            total += sizes[place]
            if total > limit { parts[place].outcome = .failure(.tooLarge) }
        }
        return parts
    }
}
