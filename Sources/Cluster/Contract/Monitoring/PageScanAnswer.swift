/// Last complete pass of the background scan over a node's databases: member `page_scan` of `GET /v1/node`. A pass
/// that finds damage is not complete.
package struct PageScanAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PageScan", Self.self)

    package var completedAt: String
    /// Files that the pass could not check, because they had no page checksums.
    package var uncheckedFiles: [String]

    package init(completedAt: String, uncheckedFiles: [String]) {
        self.completedAt = completedAt
        self.uncheckedFiles = uncheckedFiles
    }
}
