import Accounts
import Admin
import CentreState
package import Contract
import Law
package import NodeBase
import Records
import Replication
import Storage
import StoreBase
import TerritoryShard
import Vault

/// Certificate of convictions or corruption offences for a person who asks for it (Law 510, Art. 6(12-11)). No node
/// stores it.
///
/// Employers rely on the paper. So it waits while a fact is uncertain, or a conviction can be that of a namesake.
package struct ConvictionCertificate {
    let disclosure: Disclosure

    package init(disclosure: Disclosure) {
        self.disclosure = disclosure
    }

    package func answer(_ call: ServiceCall) async throws(NodeError) -> DisclosureAnswer {
        let request: CertificateRequest = try call.request()
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        let (law, language, today) = (disclosure.law, try Language(query: request.language), SystemClock.today)
        let applicant = try CertificateApplicant(request, law.catalogue.edition(on: today), language)
        // The position is the paper's number. It is taken first, so that the report of a wanted person cannot shift it.
        let (position, term) = try await disclosure.acts.leaderPosition()
        var remarks = ApplicantRemarks()
        do throws(NodeError) {
            let verdict = try await disclosure.persons.wantedChecks.check([applicant.byName], for: caller).results[0]
            let wanted = try verdict.get().answer
            if wanted.state != .noOpenSearch {
                remarks.wanted = WantedWords(law.catalogue, language, on: today).phrased(wanted, withSearches: true)
            }
            try await WantedApplicants(queries: disclosure.queries).report(wanted.searches, by: caller)
            var answer = try await paper(request, for: applicant, at: position, language, caller, &remarks)
            try disclosure.acts.requireLeadership(in: term)
            answer.forOfficer = remarks.isEmpty ? nil : remarks
            return answer
        } catch {
            var refusal = error
            refusal.forOfficer = remarks.isEmpty ? nil : remarks
            throw refusal
        }
    }

    /// Returns the certificate or the interim answer, after its audit log entry.
    private func paper(
        _ request: CertificateRequest, for applicant: CertificateApplicant, at position: UInt64, _ language: Language,
        _ caller: Caller, _ remarks: inout ApplicantRemarks
    ) async throws(NodeError) -> DisclosureAnswer {
        let (persons, acts, catalogue) = (disclosure.persons, disclosure.acts, disclosure.law.catalogue)
        let refused = try acts.refusedTerritories()
        let subject = try applicant.subject(chosen: request.subject, disclosure)
        let decision = CertificateDecision(
            audience: request.kind == .corruption ? .corruptionCertificate : .certificate,
            audiences: catalogue.audiences(on: SystemClock.today))
        // The audit log entry of the wanted check has already put the verdicts of a new day in force.
        let (found, named) = try await CertificateNamesakes(persons: persons, includesEnded: decision.includesEnded)
            .search(for: applicant, subject, caller)
        let day = try NodeError.translated(persons.store.day())
        let check = try CertificateCheck(found: found, named: named, decision, on: day, disclosure)
        try check.add(to: &remarks, in: language)
        remarks.differences = applicant.differences(from: subject?.identities ?? [])

        let official = disclosure.law.current.officers.officer(named: caller.officer)
        var paper = CertificatePaper(
            applicant: applicant, language: language, number: position, day: day,
            moment: AnswerSheet.moment(SystemClock.wallMilliseconds), office: official?.body ?? "",
            official: official?.nameWithPost ?? "", isUnofficial: disclosure.law.current.isInSetup)
        let (edition, silent) = (catalogue.edition(on: day), found.freshness.filter(\.isSilent))
        let reason = try check.reasonToWait()
        let text: String
        if let reason {
            if !check.waiting.isEmpty {
                try await WaitingStandings(queries: disclosure.queries).note(
                    check.waiting, for: decision.audience, at: position, caller)
            }
            guard request.interim else { throw reason }
            text = paper.interim(by: edition.calendar)
        } else {
            if let subject {
                paper.applicant.complete(from: try identities(of: subject, in: decision.listed(in: check.own)))
            }
            var items: [Language: [(number: String, text: String)]] = [:]
            var notices: [Language: [String]] = [:]
            for language in paper.languages {
                items[language] = try check.items(in: language)
                notices[language] =
                    try UnreadNotice.lines(persons.store, refused: refused, in: language)
                    + CertificatePaper.silent(silent, edition, in: language) + check.conflicts.notice(in: language)
            }
            text = paper.certificate(request.kind, items: items, notices: notices)
        }

        var answer = DisclosureAnswer(text: text, digest: Digest.of(Array(text.utf8)).hex)
        (answer.warnings, answer.silentTerritories) = (applicant.warnings, silent)
        answer.isUnofficial = paper.isUnofficial
        (answer.interim, answer.refusal) = (reason != nil, reason?.problem)
        var audited = caller
        audited.purpose += " [sha256:\(answer.digest)]"
        let name = answer.interim ? "interim" : request.kind == .corruption ? "corruption" : "certificate"
        try await acts.journal(
            AccessEntry.disclosure, subject?.members ?? [], at: position, terms: "\(name) iin \(applicant.iin)", audited
        )
        return answer
    }

    /// Returns the descriptions on the cards of the listed entries. A value from any other card would reveal that
    /// such a card exists, so that a clean paper could betray an ended conviction.
    private func identities(of subject: StoredSubject, in listed: [EntryStanding]) throws(NodeError) -> [PartyIdentity]
    {
        let printed = Set(listed.flatMap(\.entry.basis))
        guard !printed.isEmpty else { return [] }
        return try OwnRecords(of: subject, disclosure.queries).records.filter { card in
            card.record.holds.isEmpty && card.record.confirmed.map(printed.contains) == true
        }.flatMap(\.identities)
    }
}
