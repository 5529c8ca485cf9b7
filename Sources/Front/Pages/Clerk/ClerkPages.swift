/// Pages for a clerk's work: the desk, records, discrepancies, findings and imports.
enum ClerkPages {
    static let all: [any Page] = [
        Desk(), ImportPage(), ImportPart(), RecordList(), RecordPage(), RecordPaperPage(), TransferRecords(),
        JoinRecords(), DiscrepancyPage(), FindingList(), HeldPage(), SampleOfCards(), BacklogPage(), LimitationPage(),
        ApplicantPage(),
    ]
}
