package import Basics

/// All senders (agencies that submit cards), built by applying all decisions in order.
package struct SenderRegister: Hashable, Sendable {
    package struct Sender: Hashable, Sendable {
        package var code: String
        package var name: String
        package var certificates: [RegisteredCertificate]
        /// The duties of the sender, in the order of the decisions. For a month, the last duty that begins before the
        /// end of the month applies.
        package var duties: [SenderDuty]
        /// Cards that are dated before this day come from a legacy register; nil if none do.
        package var earlierUntil: Day?
        /// True if a decision has opened the load. A stored legacy register can lack that decision.
        package var hasOpenedLoad = false
        package var closedLoad: ClosedLoad?
        /// The official order of the sender's first registration.
        package var act: Decision.Act
        /// True if the end of setup has registered the sender while its documents were refused. They stay refused until
        /// the review, because the end of setup loosens no setting.
        package var isRefused = false

        /// True if the end of setup has registered the sender, and no officer's order has named it since.
        package var needsReview: Bool { act.number == Decision.Act.endOfSetup }

        /// True if nothing but the sender's cards rests on the registration.
        package var canBeWithdrawn: Bool { certificates.isEmpty && duties.isEmpty && earlierUntil == nil }
    }

    /// A certificate, and the official order that revoked it.
    package struct RegisteredCertificate: Hashable, Sendable {
        package var certificate: SenderCertificate
        package var revoked: Decision.Act?
    }

    /// The status of the certificate that a signature names.
    package enum Standing: Hashable, Sendable {
        case unknownCertificate
        case revoked
        /// The certificate was in force neither on the document's day nor on the day of receipt.
        case outOfTime(SenderCertificate)
        /// The certificate was in force only on the day of the document, which the sender states without proof.
        case ended(SenderCertificate)
        case good(SenderCertificate)
    }

    /// The senders by code.
    package private(set) var senders: [String: Sender] = [:]
    /// The first registered code for each result of `Self.key`.
    private var codes: [String: String] = [:]
    /// Codes whose registration an order has ever withdrawn.
    private var withdrawn: Set<String> = []
    /// Codes of the senders with a legacy register, in ascending order.
    package private(set) var sendersOfEarlierRegisters: [String] = []
    /// True if documents of unregistered senders are accepted, as they are until a decision refuses them.
    package private(set) var takesUnregistered = true
    /// Number of decisions about legacy registers.
    package private(set) var earlierRegisters = 0
    package private(set) var requiresLoadApproval = false
    package private(set) var requiresArticlePrefix = false

    package init() {}

    /// The senders in ascending order of codes.
    package var list: [Sender] { senders.values.sorted { $0.code < $1.code } }

    package func sender(_ code: String) -> Sender? { senders[code] }

    /// True if an order has withdrawn the registration, and no later order has renewed it.
    package func isWithdrawn(_ code: String) -> Bool { senders[code] == nil && withdrawn.contains(code) }

    /// Returns the registered code from which an unregistered one differs only by case, punctuation or look-alike
    /// letters; nil if there is none.
    package func twin(of code: String) -> String? {
        codes.isEmpty || senders[code] != nil ? nil : codes[Self.key(of: code)]
    }

    /// Returns the codes that the end of setup registers, those with the most cards first. It omits offices, withdrawn
    /// senders, and the twins of an office, of a registered sender or of a code with more cards.
    ///
    /// - Parameter seen: the number of stored cards of each sender.
    package func codesToRegister(seen: [String: Int], offices: some Sequence<String>) -> [String] {
        var taken = Set(codes.keys).union(offices.map(Self.key))
        return seen.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key).filter { code in
            guard senders[code] == nil, !withdrawn.contains(code) else { return false }
            let key = Self.key(of: code)
            return key.isEmpty || taken.insert(key).inserted
        }
    }

    /// Returns the letters and digits of a code in upper case, and in Latin where they look the same. O counts as 0,
    /// and I and L as 1.
    package static func key(of code: String) -> String {
        var key = ""
        for scalar in code.uppercased().unicodeScalars {
            let properties = scalar.properties
            guard properties.isAlphabetic || properties.numericType != nil, !properties.isDefaultIgnorableCodePoint
            else { continue }
            let isFullWidth = (0xFF10...0xFF3A).contains(scalar.value)
            let narrow = isFullWidth ? Unicode.Scalar(scalar.value - 0xFEE0) : nil
            let latin = narrow ?? lookAlikes[scalar] ?? scalar
            key.unicodeScalars.append(latin == "O" ? "0" : latin == "I" || latin == "L" ? "1" : latin)
        }
        return key
    }

    /// Cyrillic and Greek capitals, each with the Latin letter or the digit that looks the same.
    private static let lookAlikes = Dictionary(
        uniqueKeysWithValues: zip(
            "АВЕКМНОРСТУХІЈЅҮҺЗΑΒΕΖΗΙΚΜΝΟΡΤΥΧ".unicodeScalars, "ABEKMHOPCTYXIJSYH3ABEZHIKMNOPTYX".unicodeScalars))

    /// Codes of the senders whose legacy register is not closed, in ascending order.
    package var openRegisters: [String] { sendersOfEarlierRegisters.filter { senders[$0]?.closedLoad == nil } }

    /// Open registers that are known to be incomplete.
    package var openLoads: [String] { openRegisters.filter { senders[$0]?.hasOpenedLoad == true } }

    /// Open registers whose load no decision has opened. They count as loaded, although no decision confirms this.
    package var unconfirmedRegisters: [String] { openRegisters.filter { senders[$0]?.hasOpenedLoad == false } }

    package var closedLoads: [ClosedLoad] { sendersOfEarlierRegisters.compactMap { senders[$0]?.closedLoad } }

    /// True if the sender's documents must be signed, because the sender has or had a certificate.
    package func isCertified(_ code: String) -> Bool {
        senders[code]?.certificates.isEmpty == false
    }

    /// - Parameters:
    ///   - day: the day of the document.
    ///   - received: the day on which the document was received. A certificate that is in force then is also valid for
    ///     older documents.
    package func standing(of id: String, sender: String, on day: Day, received: Day) -> Standing {
        guard let held = senders[sender]?.certificates.last(where: { $0.certificate.id == id }) else {
            return .unknownCertificate
        }
        if held.revoked != nil { return .revoked }
        let certificate = held.certificate
        func isInForce(on day: Day) -> Bool { certificate.from <= day && day <= certificate.to }
        if isInForce(on: received) { return .good(certificate) }
        return isInForce(on: day) ? .ended(certificate) : .outOfTime(certificate)
    }

    /// Returns the duty of a sender for the month that ends with this day.
    package func duty(of code: String, monthEnding last: Day) -> SenderDuty? {
        senders[code]?.duties.last { $0.from <= last }
    }

    /// Returns the card kinds that a sender must submit in the month that ends with this day, monthly or quarterly.
    package func owed(by code: String, monthEnding last: Day) -> [String] {
        duty(of: code, monthEnding: last)?.kinds.map { OwedKind($0).kind } ?? []
    }

    /// Returns the day of a card if the card comes from a legacy register; otherwise nil. Reports count the card on
    /// this day, and its deadlines passed long ago.
    package func earlierDay(_ day: Day?, of code: String) -> Day? {
        guard earlierRegisters > 0, let day, let until = senders[code]?.earlierUntil, day < until else { return nil }
        return day
    }

    /// Returns the same for a stored card. An offline node can accept a card after the load has closed, and that card
    /// must not change the past.
    package func earlierDay(_ day: Day?, of code: String, accepted: Day) -> Day? {
        guard let day = earlierDay(day, of: code) else { return nil }
        return accepted <= senders[code]?.closedLoad?.closedOn ?? accepted ? day : nil
    }

    package mutating func apply(_ decision: Decision) {
        switch decision.matter {
        case .senderRegistered(let registration): register(registration, decision.act)
        case .senderRevoked(let code, let id): revoke(code, id, decision.act)
        case .senderOwes(let duty):
            addIfNew(duty.code, decision.act)
            senders[duty.code]?.duties.append(duty)
        case .earlierRegister(let code, let until):
            guard senders[code]?.closedLoad == nil else { return }
            addIfNew(code, decision.act)
            endEarlierRegister(of: code, before: until)
        case .loadOpened(let code):
            addIfNew(code, decision.act)
            senders[code]?.hasOpenedLoad = true
        case .loadClosed(var load):
            addIfNew(load.sender, decision.act)
            // A repeated closing corrects the coverage, and admits no further cards.
            load.closedOn = min(load.closedOn, senders[load.sender]?.closedLoad?.closedOn ?? load.closedOn)
            senders[load.sender]?.closedLoad = load
            endEarlierRegister(of: load.sender, before: load.until)
        case .setting(.takesUnregisteredSenders, let isOn): takesUnregistered = isOn
        case .setting(.requiresLoadApproval, let isOn): requiresLoadApproval = isOn
        case .setting(.requiresArticlePrefix, let isOn): requiresArticlePrefix = isOn
        default: return
        }
    }

    private mutating func endEarlierRegister(of code: String, before day: Day?) {
        senders[code]?.earlierUntil = day
        sendersOfEarlierRegisters = (sendersOfEarlierRegisters.filter { $0 != code } + (day == nil ? [] : [code]))
            .sorted()
        earlierRegisters += 1
    }

    /// Adds a sender. An officer's order also replaces an automatic registration.
    private mutating func addIfNew(_ code: String, _ act: Decision.Act) {
        guard senders[code]?.needsReview != false else { return }
        var sender = Sender(code: code, name: "", certificates: [], duties: [], act: act)
        sender.isRefused = sender.needsReview && !takesUnregistered
        senders[code] = sender
        let key = Self.key(of: code)
        if !key.isEmpty, codes[key] == nil { codes[key] = code }
    }

    private mutating func register(_ registration: SenderRegistration, _ act: Decision.Act) {
        let code = registration.code
        addIfNew(code, act)
        if !registration.name.isEmpty { senders[code]?.name = registration.name }
        guard let certificate = registration.certificate else { return }
        // Registering a certificate again sets the validity period of the new order, and ends an earlier revocation.
        senders[code]?.certificates.removeAll { $0.certificate.id == certificate.id }
        senders[code]?.certificates.append(RegisteredCertificate(certificate: certificate, revoked: nil))
    }

    private mutating func revoke(_ code: String, _ id: String, _ act: Decision.Act) {
        guard var sender = senders[code] else { return }
        if id.isEmpty, sender.canBeWithdrawn { return withdraw(code) }
        for place in sender.certificates.indices
        where sender.certificates[place].revoked == nil
            && (id.isEmpty || sender.certificates[place].certificate.id == id)
        {
            sender.certificates[place].revoked = act
        }
        senders[code] = sender
    }

    private mutating func withdraw(_ code: String) {
        senders[code] = nil
        withdrawn.insert(code)
        let key = Self.key(of: code)
        if codes[key] == code { codes[key] = senders.keys.filter { Self.key(of: $0) == key }.min() }
    }
}
