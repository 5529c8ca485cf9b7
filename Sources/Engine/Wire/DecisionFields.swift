import Basics
package import Records
import Vault

// Fields of decisions, which are part of control entries (`Schema/entry.proto`).
//
// The matter is a byte string of its own. So a node that does not know its kind can store the decision, send it on and
// verify its signature.

package enum DecisionCodec {
    /// Returns the bytes that the authority signs: a label for this use, the cluster id and the decision without
    /// signature.
    package static func signed(_ decision: Decision, cluster: [UInt8]) -> [UInt8] {
        var unsigned = decision
        unsigned.signature = []
        return Array("esep decision 1\n".utf8) + cluster + unsigned.encodedFields
    }
}

extension PersonalAct.Verb: NumberValue {}

extension PersonalAct.Scope: NumberValue {
    var coded: UInt64 { UInt64(packed) }

    init?(coded: UInt64) {
        guard let packed = Int64(exactly: coded) else { return nil }
        self.init(packed: packed)
    }
}

extension Decision: StrictMessage {
    static var blank: Decision { Decision(act: .blank, matter: .unknown(kind: 0, bytes: [])) }

    init(reading reader: inout ProtoReader) throws(WireError) {
        self = try reader.message(.blank)
        let (kind, bytes) = matter.coded
        matter = try Matter(kind: kind, bytes: bytes)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try act.fields(&coder)
        var (kind, bytes) = matter.coded
        try coder.value(5, &kind, "kind")
        try coder.value(6, &bytes, "matter", limit: Limits.decisionBytes)
        matter = .unknown(kind: kind, bytes: bytes)
        try coder.value(7, &signature, "signature")
    }
}

extension Decision.Act: StrictMessage {
    static var blank: Self { Self(number: "", date: Day(0), basis: "", officer: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "act")
        try coder.value(2, &date, "act date")
        try coder.value(3, &basis, "basis")
        try coder.value(4, &officer, "officer")
    }
}

extension Decision.Matter {
    fileprivate var coded: (kind: UInt32, bytes: [UInt8]) {
        switch self {
        case .senderRegistered(let registration): (1, registration.encodedFields)
        case .senderRevoked(let code, let id): (2, TwoTexts(first: code, second: id).encodedFields)
        case .senderOwes(let duty): (3, duty.encodedFields)
        case .editionEnacted(let edition): (4, edition.encodedFields)
        case .reportPlaced(let report): (5, report.encodedFields)
        case .setting(let setting, let isOn): (setting.rawValue, Choice(number: isOn ? 1 : 2).encodedFields)
        case .succession(let closed, let successor): (7, TwoTexts(first: closed, second: successor).encodedFields)
        case .officer(let change): (9, change.encodedFields)
        case .approval(let step): (11, NumberedStep(step).encodedFields)
        case .personal(let act): (12, act.encodedFields)
        case .officerPerson(let login, let mark): (13, TwoTexts(first: login, second: mark).encodedFields)
        case .authorityReplaced(let change): (14, change.encodedFields)
        case .certificateRenewed(let node, let key): (15, TwoTexts(first: node, second: key).encodedFields)
        case .earlierRegister(let sender, let until): (16, NameUntil(name: sender, until: until).encodedFields)
        case .officerCertificate(let login, let until): (17, NameUntil(name: login, until: until).encodedFields)
        case .loadOpened(let sender): (18, OneText(text: sender).encodedFields)
        case .loadClosed(let load): (19, load.encodedFields)
        case .seatClosed(let seat): (22, seat.encodedFields)
        case .officeClosed(let code, let successor): (23, TwoTexts(first: code, second: successor).encodedFields)
        case .resourceConnected(let resource): (24, resource.encodedFields)
        case .resourceDisconnected(let code): (25, OneText(text: code).encodedFields)
        case .unknown(let kind, let bytes): (kind, bytes)
        }
    }

    fileprivate init(kind: UInt32, bytes: [UInt8]) throws(WireError) {
        func read<Message: WireMessage>() throws(WireError) -> Message {
            try ProtoReader.reading(bytes, Message.init(reading:))
        }
        switch kind {
        case 1: self = .senderRegistered(try read())
        case 2:
            let texts: TwoTexts = try read()
            self = .senderRevoked(code: texts.first, certificateID: texts.second)
        case 3: self = .senderOwes(try read())
        case 4: self = .editionEnacted(try read())
        case 5: self = .reportPlaced(try read())
        case 7:
            let texts: TwoTexts = try read()
            self = .succession(closed: texts.first, successor: texts.second)
        case 9: self = .officer(try read())
        case 11:
            let step: NumberedStep = try read()
            self = .approval(step.step)
        case 12: self = .personal(try read())
        case 13:
            let texts: TwoTexts = try read()
            self = .officerPerson(login: texts.first, mark: texts.second)
        case 14: self = .authorityReplaced(try read())
        case 15:
            let texts: TwoTexts = try read()
            self = .certificateRenewed(node: texts.first, key: texts.second)
        case 16:
            let sender: NameUntil = try read()
            self = .earlierRegister(sender: sender.name, until: sender.until)
        case 17:
            let officer: NameUntil = try read()
            self = .officerCertificate(login: officer.name, until: officer.until)
        case 18: self = .loadOpened(sender: (try read() as OneText).text)
        case 19: self = .loadClosed(try read())
        case 22: self = .seatClosed(try read())
        case 23:
            let texts: TwoTexts = try read()
            self = .officeClosed(territory: texts.first, successor: texts.second)
        case 24: self = .resourceConnected(try read())
        case 25: self = .resourceDisconnected(code: (try read() as OneText).text)
        default:
            guard let setting = Setting(rawValue: kind) else {
                self = .unknown(kind: kind, bytes: bytes)
                return
            }
            let choice: Choice = try read()
            self = .setting(setting, isOn: choice.number == 1)
        }
    }
}

extension ClosedSeat: StrictMessage {
    static var blank: Self { Self(territory: "", author: 0, key: [], reason: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &territory, "territory")
        try coder.value(2, &author, "author")
        try coder.value(3, &key, "key")
        try coder.value(4, &reason, "reason")
    }
}

private struct OneText: StrictMessage {
    var text = ""

    static var blank: OneText { OneText() }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) { try coder.value(1, &text, "text") }
}

private struct TwoTexts: StrictMessage {
    var first = ""
    var second = ""

    static var blank: TwoTexts { TwoTexts() }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &first, "text")
        try coder.value(2, &second, "text")
    }
}

private struct NameUntil: StrictMessage {
    var name = ""
    var until = Day(0)

    static var blank: NameUntil { NameUntil() }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &name, "name")
        try coder.value(2, &until, "until")
    }
}

/// 1 means yes, 2 means no.
private struct Choice: StrictMessage {
    var number: UInt32 = 0

    static var blank: Choice { Choice() }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "choice")
        try coder.check(number == 1 || number == 2, .outOfRange("choice"))
    }
}

extension SenderRegistration: StrictMessage {
    static var blank: SenderRegistration { SenderRegistration(code: "", name: "", certificate: nil) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &code, "code")
        try coder.value(2, &name, "name")
        try coder.value(3, &certificate, "certificate")
    }
}

extension SenderCertificate: StrictMessage {
    static var blank: SenderCertificate { SenderCertificate(id: "", key: [], bytes: [], from: Day(0), to: Day(0)) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &id, "id")
        try coder.value(2, &key, "key", limit: Limits.decisionBytes)
        try coder.value(3, &bytes, "certificate", limit: Limits.decisionBytes)
        try coder.value(4, &from, "from")
        try coder.value(5, &to, "to")
    }
}

extension ResourceConnection: StrictMessage {
    static var blank: Self { Self(code: "", record: "", url: "", authority: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &code, "code")
        try coder.value(2, &record, "record")
        try coder.value(3, &url, "url")
        try coder.value(4, &authority, "authority", limit: Limits.decisionBytes)
    }
}

extension SenderDuty: StrictMessage {
    static var blank: SenderDuty { SenderDuty(code: "", kinds: [], from: Day(0)) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &code, "code")
        try coder.list(2, &kinds, "kinds")
        try coder.value(3, &from, "from")
        try coder.value(4, &territory, "territory")
    }
}

extension ClosedLoad: StrictMessage {
    static var blank: ClosedLoad {
        ClosedLoad(sender: "", until: Day(0), territories: [], cards: 0, completeFrom: nil, closedOn: Day(0))
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &sender, "sender")
        try coder.value(2, &until, "until")
        try coder.list(3, &territories, "territories")
        try coder.value(4, &cards, "cards")
        try coder.value(5, &completeFrom, "complete from")
        try coder.value(6, &closedOn, "closed on")
    }
}

extension EditionText: StrictMessage {
    static var blank: EditionText { EditionText(from: Day(0), files: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &from, "from")
        try coder.list(2, &files, "files")
    }
}

extension EditionText.File: StrictMessage {
    static var blank: Self { Self(name: "", bytes: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &name, "name")
        try coder.value(2, &bytes, "file", limit: Limits.decisionBytes)
    }
}

extension FiledReport: StrictMessage {
    static var blank: FiledReport { FiledReport(form: "", period: "", note: "", position: 0, figures: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &form, "form")
        try coder.value(2, &period, "period")
        try coder.value(3, &note, "note")
        try coder.value(4, &position, "position")
        try coder.list(5, &figures, "figures", most: Limits.figures)
    }
}

extension FiledReport.Figure: StrictMessage {
    static var blank: Self { Self(indicator: "", territory: "", value: nil) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &indicator, "indicator")
        try coder.value(2, &territory, "territory")
        try coder.value(3, &value, "value")
    }
}

extension OfficerChange: StrictMessage {
    static var blank: OfficerChange {
        var officer = Officer(login: "", name: "", post: "", body: "", role: "", territory: "", from: Day(0))
        officer.revision = 0
        return OfficerChange(.added, officer)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        var word = verb.rawValue
        try coder.required(1, &word, "verb")
        guard let known = Verb(rawValue: word) else { throw .outOfRange("verb") }
        verb = known
        try coder.value(2, &officer.login, "login")
        try coder.value(3, &officer.name, "name")
        try coder.value(4, &officer.post, "post")
        try coder.value(5, &officer.body, "body")
        try coder.value(6, &officer.role, "role")
        try coder.value(7, &officer.territory, "territory")
        try coder.value(8, &officer.deputyFor, "deputy")
        try coder.value(9, &officer.from, "from")
        try coder.value(10, &officer.to, "to")
        try coder.value(11, &officer.isDisabled, "disabled")
        try coder.value(12, &officer.credential, "credential")
        try coder.value(13, &officer.certificateKey, "certificate key")
        try coder.list(14, &officer.tokens, "tokens")
        try coder.value(15, &officer.revision, "revision")
    }
}

extension AgencyToken: StrictMessage {
    static var blank: AgencyToken { AgencyToken(hash: [], sender: "", to: Day(0)) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &hash, "hash")
        try coder.value(2, &sender, "sender")
        try coder.value(3, &to, "to")
    }
}

/// Step of an approval: 1 asked, 2 given, 3 withdrawn. Only the first names more than the number.
private struct NumberedStep: StrictMessage {
    var number: UInt32 = 0
    var approval = Approval(number: 0, operation: "", role: "", officer: "", request: [], until: Day(0))

    static var blank: NumberedStep { NumberedStep() }

    private init() {}

    init(_ step: ApprovalStep) {
        switch step {
        case .asked(let approval): (number, self.approval) = (1, approval)
        case .given(let asked): (number, approval.number) = (2, asked)
        case .withdrawn(let asked): (number, approval.number) = (3, asked)
        }
    }

    var step: ApprovalStep {
        switch number {
        case 1: .asked(approval)
        case 2: .given(number: approval.number)
        default: .withdrawn(number: approval.number)
        }
    }

    func refusal(of field: Int) -> WireError? { .unknownField(field, of: "Approval") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "step")
        try coder.check((1...3).contains(number), .outOfRange("step"))
        try coder.value(2, &approval.number, "number")
        try coder.value(3, &approval.operation, "operation")
        try coder.value(4, &approval.role, "role")
        try coder.value(5, &approval.officer, "officer")
        try coder.value(6, &approval.request, "request")
        try coder.value(7, &approval.until, "until")
    }
}

extension AuthorityChange: StrictMessage {
    static var blank: AuthorityChange { AuthorityChange(number: 0, key: [], refused: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "number")
        try coder.value(2, &key, "key")
        try coder.list(3, &refused, "keys")
    }
}

extension PersonalAct: StrictMessage {
    static var blank: PersonalAct { PersonalAct(.block, number: 0, ground: "", day: Day(0)) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &verb, "verb")
        try coder.value(2, &number, "number")
        try coder.list(3, &parts, "parts", most: Limits.personalParts)
        try coder.value(4, &ground, "ground")
        try coder.value(5, &day, "day")
        try coder.value(6, &until, "until")
        try coder.code(7, packed: &looks, "looks", most: Limits.personalParts)
        try coder.check(looks.allSatisfy { $0 > 0 && $0 < 1 << 40 }, .outOfRange("index"))
    }
}

extension PersonalAct.Part: StrictMessage {
    static var blank: Self { Self(record: RecordID(high: 0, low: 0), slot: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &record, "record")
        try coder.value(2, &slot, "slot")
        try coder.value(3, &scope, "scope")
        try coder.value(4, &former, "former")
    }
}
