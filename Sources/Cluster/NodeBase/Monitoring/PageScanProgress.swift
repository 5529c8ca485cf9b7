/// Progress of the background scan. It survives restarts in the file `page-scan.json`.
struct PageScanProgress: Codable, Hashable, Sendable {
    struct Place: Codable, Hashable, Sendable {
        var file: String
        var page = 1
    }

    struct Pass: Codable, Hashable, Sendable {
        /// End of the pass, in Unix milliseconds.
        var moment: UInt64
        var uncheckedFiles: [String]
    }

    /// Result of checking the next pages of a file.
    enum Outcome {
        /// The pages are intact. `next` is nil after the last page.
        case intact(next: Int?)
        case noChecksums
        case damaged
        case failed
    }

    private(set) var lastPass: Pass?
    /// Next pages of the running pass; nil between passes.
    private(set) var next: Place?
    /// Places at which the scan has found damage. A start checks them first, so that a restart hides no finding.
    var suspects: [Place] = []
    private var uncheckedFiles: [String] = []
    /// Steps without progress. A check waits for a checkpoint before it calls a page damaged.
    private var repeats = 0
    private static let repeatsMost = 480
    /// True if the running or last pass has skipped the rest of a file.
    private(set) var hasFault = false

    /// Returns the place to check now. Begins a pass unless one runs.
    mutating func place(among files: [String]) -> Place? {
        if let next, files.contains(next.file), (1...Int(UInt32.max)).contains(next.page) { return next }
        (next, uncheckedFiles, hasFault) = (files.first.map { Place(file: $0) }, [], false)
        return next
    }

    /// Records the result for the place that `place(among:)` has returned.
    mutating func advance(_ outcome: Outcome, among files: [String], now: UInt64) {
        guard let place = next else { return }
        switch outcome {
        case .intact(let page?):
            repeats = page == place.page ? repeats + 1 : 0
            next = Place(file: place.file, page: page)
            if repeats < Self.repeatsMost { return }
            (repeats, hasFault) = (0, true)
        case .intact(nil): break
        case .noChecksums: uncheckedFiles.append(place.file)
        case .damaged:
            suspects = suspects.filter { $0.file != place.file } + [place]
            hasFault = true
        case .failed: hasFault = true
        }
        next = files.drop { $0 != place.file }.dropFirst().first.map { Place(file: $0) }
        if next == nil, !hasFault { lastPass = Pass(moment: now, uncheckedFiles: uncheckedFiles) }
    }

    /// Value to save. A pass with a fault cannot complete, so the next start begins a new one.
    var saved: PageScanProgress {
        var saved = self
        if hasFault { saved.next = nil }
        return saved
    }
}
