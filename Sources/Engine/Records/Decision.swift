package import Basics

/// An order of the centre that applies on every node. It is an entry of the centre's own log. The centre applies it and
/// sends it to every territory, in the order of the decisions. A territory that joins later gets all earlier decisions.
package struct Decision: Hashable, Sendable {
    package var act: Act
    package var matter: Matter
    /// The signature of the cluster's CA over `DecisionCodec.signed`, in X9.62 DER.
    package var signature: [UInt8]

    package init(act: Act, matter: Matter, signature: [UInt8] = []) {
        self.act = act
        self.matter = matter
        self.signature = signature
    }

    /// The official order that justifies the decision, and the officer who entered it.
    package struct Act: Hashable, Sendable {
        package var number: String
        package var date: Day
        package var basis: String
        package var officer: String

        package init(number: String, date: Day, basis: String, officer: String) {
            self.number = number
            self.date = date
            self.basis = basis
            self.officer = officer
        }
    }

    package enum Matter: Hashable, Sendable {
        case senderRegistered(SenderRegistration)
        /// Revokes a certificate by its id, or all certificates of the sender if the id is empty.
        case senderRevoked(code: String, certificateID: String)
        case senderOwes(SenderDuty)
        case editionEnacted(EditionText)
        /// Declares that the cards of a sender that are dated before a day come from a legacy register.
        case earlierRegister(sender: String, until: Day)
        /// Marks the sender's legacy register as incomplete. A stored register can lack this decision.
        case loadOpened(sender: String)
        case loadClosed(ClosedLoad)
        case reportPlaced(FiledReport)
        /// Switches a rule on or off.
        case setting(Setting, isOn: Bool)
        /// Lets another territory register late documents from the region of a closed office.
        case succession(closed: String, successor: String)
        case seatClosed(ClosedSeat)
        /// Signed copy of the closure of an office. The successor is empty if there is none.
        case officeClosed(territory: String, successor: String)
        /// Adds an officer, or changes one.
        case officer(OfficerChange)
        /// Links a login to a person by `mark`, a keyed hash of the individual identification number (IIN). Two logins
        /// of one person have the same hash.
        case officerPerson(login: String, mark: String)
        /// Records the expiry date of an officer's client certificate.
        case officerCertificate(login: String, until: Day)
        /// Requests, grants or withdraws a two-person approval.
        case approval(ApprovalStep)
        /// Restricts or destroys personal data.
        case personal(PersonalAct)
        /// Replaces the CA that signs certificates and decisions.
        case authorityReplaced(AuthorityChange)
        /// Notes that a territory's node uses a certificate of the present CA. Its earlier one is refused from then on.
        /// The key is a digest in hexadecimal.
        case certificateRenewed(node: String, key: String)
        case resourceConnected(ResourceConnection)
        case resourceDisconnected(code: String)
        /// A decision that this version does not know. It is stored and forwarded unchanged, and has no effect until a
        /// later version knows it.
        case unknown(kind: UInt32, bytes: [UInt8])

        /// The name of the decision in the audit log.
        package var action: String {
            switch self {
            case .senderRegistered: "sender.registered"
            case .senderRevoked: "sender.revoked"
            case .senderOwes: "sender.owes"
            case .editionEnacted: "edition.enacted"
            case .earlierRegister: "sender.earlier"
            case .loadOpened: "load.opened"
            case .loadClosed: "load.closed"
            case .reportPlaced: "report.placed"
            case .setting(let setting, _): setting.action
            case .seatClosed: "closure.seat"
            case .officeClosed: "closure.office"
            case .succession: "territory.succeeded"
            case .officer(let change): "officer." + change.verb.rawValue
            case .officerPerson: "officer.identified"
            case .officerCertificate: "officer.certified"
            case .approval(.asked): "approval.asked"
            case .approval(.given): "approval.given"
            case .approval(.withdrawn): "approval.withdrawn"
            case .personal(let act): act.verb.action
            case .authorityReplaced: "authority.replaced"
            case .certificateRenewed: "certificate.renewed"
            case .resourceConnected: "resource.connected"
            case .resourceDisconnected: "resource.disconnected"
            case .unknown(let kind, _): "decision.\(kind)"
            }
        }
    }
}

/// The registration of a sender, or a further certificate for a registered one.
package struct SenderRegistration: Hashable, Sendable {
    package var code: String
    package var name: String
    package var certificate: SenderCertificate?

    package init(code: String, name: String, certificate: SenderCertificate?) {
        self.code = code
        self.name = name
        self.certificate = certificate
    }
}

/// A certificate that verifies the signatures of a sender.
package struct SenderCertificate: Hashable, Sendable {
    /// The first 16 hexadecimal digits of the certificate's SHA-256. Documents name them in `cert_id`.
    package var id: String
    /// The public key, SubjectPublicKeyInfo in DER.
    package var key: [UInt8]
    /// The certificate itself, X.509 in DER.
    package var bytes: [UInt8]
    /// The first and last day on which the certificate is valid.
    package var from: Day
    package var to: Day

    package init(id: String, key: [UInt8], bytes: [UInt8], from: Day, to: Day) {
        self.id = id
        self.key = key
        self.bytes = bytes
        self.from = from
        self.to = to
    }
}

/// The card kinds that a sender must submit every month or quarter; without cases it sends a zero report (V015). A new
/// duty replaces the earlier one from its first day on. A duty without kinds ends the obligation.
package struct SenderDuty: Hashable, Sendable {
    package var code: String
    /// The card kinds, in the form that `OwedKind` reads.
    package var kinds: [String]
    package var from: Day
    /// The territory in whose statistics the duty counts; empty if the order names none.
    package var territory: String

    package init(code: String, kinds: [String], from: Day, territory: String = "") {
        self.code = code
        self.kinds = kinds
        self.from = from
        self.territory = territory
    }
}

/// The files of a whole edition of the catalogue. It does not depend on the editions compiled into the program.
package struct EditionText: Hashable, Sendable {
    package struct File: Hashable, Sendable {
        package var name: String
        package var bytes: [UInt8]

        package init(name: String, bytes: [UInt8]) {
            self.name = name
            self.bytes = bytes
        }
    }

    /// The first day on which the edition is in force.
    package var from: Day
    /// The files in ascending order of names, without duplicates.
    package var files: [File]

    package init(from: Day, files: [File]) {
        self.from = from
        self.files = files
    }
}
