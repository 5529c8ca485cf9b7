import Contract

extension NodeReportAnswer {
    /// True for a stored report of a program before release 5, which made backups and did not report their keys.
    var hidesKeyBackups: Bool { highestLevel < 5 && backup?.succeededAt != nil }
}
