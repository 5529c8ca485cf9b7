/// Pages for national officers: persons, special accounts, the journal and requests for a second officer.
enum NationPages {
    static let all: [any Page] = [
        PersonPage(), AccountsPage(), AccountListPage(), AccountEntryPage(), ConflictsPage(),
        ComparePage(), DisclosurePage(), CertificatePage(), RestrictionCasesPage(), RestrictionCasePage(),
        RestrictionPage(), PersonalExpiredPage(),
        PublicListPage(), AuditLogPage(), ProofsPage(), EvidencePage(), ApprovalsPage(), OutboxPage(), SendersPage(),
        OfficersPage(), PersonListPage(), PlatePage(), ResourcesPage(), StandingPage(),
    ]
}
