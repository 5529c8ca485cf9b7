import Contract
import Foundation
import Law
import Records
import StoreBase
import Vault

/// Check of a document's sender and signature against the register of senders that this node has (V002, V003).
struct SenderChecking: Sendable {
    let senders: SenderRegister
    /// Code of this node's body, which is the sender of corrections made here.
    let own: String
    /// Law that has this register; nil to check as during setup.
    var law: NationLaw?

    func standing(_ code: String) -> CheckContext.Standing {
        if senders.isCertified(code) { return .certified }
        let isTaken = senders.takesUnregistered || code == own || senders.sender(code)?.isRefused == false
        // The refusal of a twin comes later (`twinProblem`), and names the registered code.
        return isTaken || senders.twin(of: code) != nil ? .named : .unknown
    }

    /// Returns the warning for a new card that the centre will hold until its sender is registered.
    func holdWarning(of document: CheckedDocument) -> Problem? {
        guard let law, document.sender != own, let hold = law.senderHold(of: document.sender, on: document.kind)
        else { return nil }
        var warning = law.catalogue.problem(hold.code, path: hold.path, on: document.documentDay)
        (warning.severity, warning.holds) = (.warning, .card)
        return warning
    }

    /// Returns the error for a sender's code that only resembles a registered one.
    ///
    /// - Parameter record: record that the document corrects or cancels. A sender can mend the cards that it has sent
    ///   under the wrong code.
    func twinProblem(of document: CheckedDocument, amending record: ShownRecord? = nil) -> Problem? {
        guard document.sender != own, let registered = senders.twin(of: document.sender) else { return nil }
        let isOwnCard = record?.documents.contains { $0.entry.act.opens && $0.entry.sender == document.sender } ?? false
        return isOwnCard && senders.takesUnregistered ? nil : .twinSender(document.sender, of: registered)
    }

    /// Names the registered code if a document was refused for a blank, a dash or a foreign letter in a twin of it.
    func namingTwin(in problems: [Problem], of line: UnsafeBufferPointer<UInt8>) -> [Problem] {
        problems.map { problem in
            guard problem.path == "sender_subject",
                case .string(let code)? = (try? JSONReader.read(Array(line)))?["sender_subject"],
                problem.code == "D003", let registered = senders.twin(of: code)
            else { return problem }
            return .twinSender(code, of: registered)
        }
    }

    /// Returns true if the sender has a certificate and owes cards of this kind for the month.
    func owes(_ code: String, _ kind: String, _ day: Day) -> Bool {
        let civil = day.civil
        let last = Day(year: civil.year, month: civil.month, day: 1).adding(months: 1).adding(days: -1)
        return senders.isCertified(code) && senders.owed(by: code, monthEnding: last).contains(kind)
    }

    func isOfEarlierRegister(_ code: String, _ day: Day) -> Bool { senders.earlierDay(day, of: code) != nil }

    func verdict(_ signed: CheckContext.Signed) -> CheckContext.Verdict {
        let standing = senders.standing(
            of: signed.certificate, sender: signed.sender, on: signed.day, received: signed.received)
        switch standing {
        case .unknownCertificate, .revoked: return .certificateNotValid
        case .outOfTime(let certificate):
            return certificate.to < signed.day
                ? .certificateEnded(certificate.to, isRefused: true) : .certificateNotValid
        case .ended(let certificate):
            // The holder of an old key can write an old date. So an ended certificate is refused once only the cards of
            // registered senders count.
            guard senders.takesUnregistered, law?.isInSetup != false else {
                return .certificateEnded(certificate.to, isRefused: true)
            }
            return Self.isSigned(signed, by: certificate)
                ? .certificateEnded(certificate.to, isRefused: false) : .wrong
        case .good(let certificate): return Self.isSigned(signed, by: certificate) ? .good : .wrong
        }
    }

    private static func isSigned(_ signed: CheckContext.Signed, by certificate: SenderCertificate) -> Bool {
        guard let key = try? SenderKey(subjectPublicKeyInfo: certificate.key),
            let signature = Base64.decode(signed.signature)
        else { return false }
        return key.verifies(signature, over: signed.canonical)
    }
}

extension SenderChecking {
    init(law: NationLaw, own: String) { self.init(senders: law.senders, own: own, law: law) }
}

/// Base64 with padding (RFC 4648 §4), the form of signatures in documents.
enum Base64 {
    static func encode(_ bytes: [UInt8]) -> String { Data(bytes).base64EncodedString() }

    /// Returns nil if the text is not base64.
    static func decode(_ text: String) -> [UInt8]? { Data(base64Encoded: text).map { [UInt8]($0) } }
}

extension Problem {
    fileprivate static func twinSender(_ found: String, of registered: String) -> Problem {
        Problem(
            code: "V002", path: "sender_subject",
            message: Labels(
                en: "the sender \(found) is not registered, and only resembles the registered sender \(registered)",
                kk: "\(found) жіберушісі тіркелмеген, ол тіркелген \(registered) жіберушісіне тек ұқсайды",
                ru: "отправитель \(found) не зарегистрирован и лишь похож на зарегистрированного \(registered)"),
            remedy: Labels(
                en: "write exactly \(registered), in Latin letters; another body needs a different code",
                kk: "латын әріптерімен дәл \(registered) деп жазыңыз; басқа органға өзге код қажет",
                ru: "напишите в точности \(registered) латинскими буквами; другому органу нужен иной код"))
    }

    /// Problem of a document that names another sender than its caller may submit for.
    static func otherSender(_ found: String, than own: String) -> Problem {
        Problem(
            code: "V002", path: "sender_subject",
            message: Labels(
                en: "the document is from \(found), but this token is only for documents of \(own)",
                kk: "құжат \(found) атынан берілген, ал бұл токен тек \(own) құжаттарына арналған",
                ru: "документ подан от \(found), а этот токен действует только для документов \(own)"),
            remedy: Labels(
                en: "submit it with the token of \(found), or correct the sender",
                kk: "оны \(found) токенімен тапсырыңыз не жіберушіні түзетіңіз",
                ru: "передайте его с токеном \(found) или исправьте отправителя"))
    }
}
