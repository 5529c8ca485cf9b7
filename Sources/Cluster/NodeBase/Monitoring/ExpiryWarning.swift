package import Contract
package import Law
package import Records
package import StoreBase

/// Warning about something that ends soon or has ended, with its owner and its last day. The centre makes one list of
/// them: for `esep cluster check`, and without names for the metrics.
package struct ExpiryWarning: Hashable, Sendable {
    /// The raw value is a label in the metrics.
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// Certificate of a node or of the cluster's authority.
        case node
        /// Certificate, or authority of the clients, that the operator gave for the network API of a node.
        case web
        /// Token of an agency's program.
        case token
        /// Login or client certificate of an officer.
        case login
        /// Certificate with which a sender signs its documents.
        case sender
        /// Public holidays, by which terms in working days are counted.
        case holidays
        /// Code list whose codes all end, such as the monthly calculation index for fines.
        case list
        /// Electronic collection for which a recipient waits.
        case collection
        /// Card that is valid until a day, such as the registration of a user of the information exchange.
        case card
    }

    package var kind: Kind
    package var sentence: String

    package init(kind: Kind, sentence: String) {
        self.kind = kind
        self.sentence = sentence
    }

    /// Days before the last day from which a warning is given. Tokens and senders' certificates are also reported for
    /// this time afterwards, because their documents stay away.
    package static let days = 30
    /// New holidays need an act of the Government and an edition, so their end is reported earlier.
    private static let daysOfHolidays = 60

    /// Returns the warnings about everything to which the nation's decisions give a last day.
    package static func all(in law: NationLaw, on today: Day) -> [ExpiryWarning] {
        var warnings: [ExpiryWarning] = []
        for officer in law.officers.list where officer.isActive(on: today) {
            warnings += tokens(of: officer, today) + login(of: officer, today)
            if let last = law.officers.certificateEnd(of: officer), isNear(last, today) {
                warnings.append(certificate(of: officer, endingOn: last))
            }
        }
        for sender in law.senders.list { warnings += certificate(of: sender, today) }
        return warnings + holidays(of: law.catalogue.newest, today) + lists(of: law.catalogue.newest, today)
    }

    private static func isNear(_ last: Day, _ today: Day) -> Bool {
        last.adding(days: -days) <= today && today <= last.adding(days: days)
    }

    private static func tokens(of officer: Officer, _ today: Day) -> [ExpiryWarning] {
        // A program changes to its newest token, so an earlier one for the same sender may end.
        let newest = Dictionary(officer.tokens.map { ($0.sender, $0.to) }) { max($0, $1) }
        return newest.filter { isNear($0.value, today) }.sorted { $0.key < $1.key }.map { sender, last in
            let use = sender.isEmpty ? "`esep feed`" : sender
            return ExpiryWarning(
                kind: .token,
                sentence: """
                    The last day of the token of \(officer.login) for \(use) is \(last.text): \
                    `esep officer token` issues the next one.
                    """)
        }
    }

    /// Returns the last day of a login; nil if there is none, or if it is not near.
    package static func lastDay(of officer: Officer, on today: Day) -> Day? {
        guard let last = officer.to else { return nil }
        // A deputy of two weeks is no reason for a warning on the first day.
        let notice = min(days, Int(last.number - officer.from.number) / 4)
        return last.adding(days: -notice) <= today ? last : nil
    }

    private static func login(of officer: Officer, _ today: Day) -> [ExpiryWarning] {
        guard let last = lastDay(of: officer, on: today) else { return [] }
        return [
            ExpiryWarning(
                kind: .login,
                sentence: """
                    The last day of the login \(officer.login) is \(last.text): `esep officer reset --to` gives it a \
                    later one.
                    """)
        ]
    }

    private static func certificate(of officer: Officer, endingOn last: Day) -> ExpiryWarning {
        ExpiryWarning(
            kind: .login,
            sentence: """
                The last day of the client certificate of \(officer.login) is \(last.text): `esep officer reset \
                --cert` registers the next one.
                """)
    }

    /// Returns the last day of a sender's last certificate; nil if there is none, or if the day is not near.
    package static func certificateEnd(of sender: SenderRegister.Sender, on today: Day) -> Day? {
        let held = sender.certificates.filter { $0.revoked == nil }
        return held.map(\.certificate.to).max().flatMap { isNear($0, today) ? $0 : nil }
    }

    private static func certificate(of sender: SenderRegister.Sender, _ today: Day) -> [ExpiryWarning] {
        guard let last = certificateEnd(of: sender, on: today) else { return [] }
        return [
            ExpiryWarning(
                kind: .sender,
                sentence: """
                    The last day of the certificate of the sender \(sender.code) is \(last.text): \
                    `esep sender register --cert` registers the next one.
                    """)
        ]
    }

    /// Returns the day since which an edition with later public holidays is needed; nil if it is not needed yet.
    package static func dueDayOfHolidays(in edition: Edition, on today: Day) -> Day? {
        let due = edition.calendar.lastKnownDay?.adding(days: -daysOfHolidays)
        return due.flatMap { $0 <= today ? $0 : nil }
    }

    private static func holidays(of edition: Edition, _ today: Day) -> [ExpiryWarning] {
        guard let last = edition.calendar.lastKnownDay, dueDayOfHolidays(in: edition, on: today) != nil else {
            return []
        }
        return [
            ExpiryWarning(
                kind: .holidays,
                sentence: """
                    The last day of the known public holidays is \(last.text), and later ones count as working days: \
                    `esep catalogue enact` brings an edition with the next ones.
                    """)
        ]
    }

    /// Returns the code lists that end soon or have ended, with their last days.
    package static func endingLists(in edition: Edition, on today: Day) -> [(name: String, last: Day)] {
        edition.codeLists.compactMap { list in
            list.lastDay.flatMap { $0.adding(days: -days) <= today ? (list.name, $0) : nil }
        }
    }

    private static func lists(of edition: Edition, _ today: Day) -> [ExpiryWarning] {
        endingLists(in: edition, on: today).map { name, last in
            let ofFines: Sentence = """
                Fines after \(last.text) are not compared with their limits until the next monthly calculation index \
                is enacted.
                """
            let end: Sentence = """
                The last day of the rates or codes in the list \(name) is \(last.text). Run `esep catalogue export`, \
                add the next ones, and run `esep catalogue enact`, as “New Year” in the manual describes.
                """
            return ExpiryWarning(kind: .list, sentence: (name == "mci" ? ofFines.text + " " : "") + end.text)
        }
    }

    /// Returns the number of warnings of each kind.
    package static func family(of warnings: [ExpiryWarning]) -> MetricFamily {
        MetricFamily(
            "esep_expiring", .gauge,
            "Certificates, tokens, logins and other items that expire soon or have expired, by kind.",
            Kind.allCases.map { kind in
                .init([.init("kind", kind.rawValue)], Double(warnings.count { $0.kind == kind }))
            })
    }
}
