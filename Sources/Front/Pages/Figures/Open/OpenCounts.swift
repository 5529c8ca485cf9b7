import Contract
import Law
import Reports

/// Decision which counts the public pages hide. It looks at all pages together, because readers have all of them.
///
/// Each filing makes a page of its own. Pages are judged in the order of their days, and only once: a new page hides
/// more instead of changing what is out.
package struct OpenCounts: Sendable {
    /// File of the site with what its pages have hidden, for the next command. Readers see the same on the pages.
    package static let file = "hidden.json"

    private let solver: (@Sendable (String) -> String?)?
    private(set) var pages = CountedPages()
    /// Time that the decision for the present site has taken.
    package internal(set) var duration = Duration.zero
    /// Position of the centre's log at which the site was written last, and the day.
    private var written: (position: UInt64, day: Day)?
    /// Counts that the pages hide, also pages from before this command.
    private var hidden: [CountedPage.Version: Set<FormFigures.Place>]
    /// Pages of a site without a record, by form and period.
    private var published: [[String]: ReportRunAnswer] = [:]

    /// - Parameter solver: returns the solution of a problem in the format of GLPK, or nil. Without it, more is hidden.
    package init(solver: (@Sendable (String) -> String?)? = nil) {
        self.solver = solver
        hidden = [:]
    }

    /// Continues a site that readers have.
    ///
    /// - Parameter record: `record` of that site.
    /// - Returns: nil if the record is damaged.
    package init?(record: [UInt8], solver: (@Sendable (String) -> String?)? = nil) {
        guard let hidden = Self.hidden(in: record) else { return nil }
        self.solver = solver
        self.hidden = hidden
    }

    /// Continues a site that has lost its record. The pages tell what they hide.
    ///
    /// - Parameter files: the JSON file of each page in one language.
    package init(pages files: [[UInt8]], solver: (@Sendable (String) -> String?)? = nil) {
        self.init(solver: solver)
        for file in files {
            guard let json = try? JSONReader.read(file), let page = try? ReportRunAnswer(json: json) else { continue }
            published[[page.form, page.period]] = page
        }
    }

    /// Number of counts on all pages, of the hidden ones, and of the small ones among these.
    package var extent: (all: Int, hidden: Int, small: Int) { pages.extent }

    /// Notes that all files of the site are written.
    ///
    /// - Parameters:
    ///   - position: position of the centre's log before the figures were read; nil if the node did not tell it.
    ///   - now: time of the site, in Unix milliseconds.
    package mutating func noteWritten(at position: UInt64?, _ now: UInt64) {
        written = position.map { ($0, Day(milliseconds: now)) }
    }

    /// Returns true if the site would be the same again. Figures, filed forms and editions change only with the log of
    /// the centre, and the published periods with the day.
    package func isWritten(at position: UInt64?, _ now: UInt64) -> Bool {
        guard let written, let position else { return false }
        return written == (position, Day(milliseconds: now))
    }

    /// Judges the new pages.
    mutating func read(_ figures: [FormFigures]) {
        let begun = ContinuousClock.now
        defer { duration += ContinuousClock.now - begun }
        let versions = figures.flatMap(\.versions)
        for page in versions { takeOver(page) }
        published = [:]
        let new = versions.filter { !pages.versions.contains($0.version) || !isKnown($0) }.sorted {
            ($0.placed, $0.revision, $0.period, $0.form.key) < ($1.placed, $1.revision, $1.period, $1.form.key)
        }
        for page in new where isKnown(page) { pages.add(page, hiding: hidden[page.version] ?? []) }
        var rest = new.filter { !isKnown($0) }[...]
        while let first = rest.first {
            let day = rest.prefix { $0.placed == first.placed }
            pages.add(day, after: hidden, solver: solver)
            for page in day {
                hidden[page.version] = pages.hidden(on: page.form.key, page.period, revision: page.revision)
            }
            rest = rest.dropFirst(day.count)
        }
    }

    /// Returns true if the page was judged with its present small counts. Acts of earlier releases do not say when
    /// breakdowns have changed.
    private func isKnown(_ page: CountedPage) -> Bool {
        guard let hidden = hidden[page.version] else { return false }
        return !page.isPresent || page.small.isSubset(of: hidden)
    }

    /// Notes what a page of a site without a record hides. Nobody knows what it hid before a revision, so all counts
    /// that have changed since are taken as hidden there.
    private mutating func takeOver(_ page: CountedPage) {
        guard let site = published[[page.form.key, page.period.text]], let last = site.placed.last,
            page.revision <= last.revision
        else { return }
        var values: [FormFigures.Place: JSONValue] = [:]
        for figure in site.figures { values[FormFigures.Place(figure)] = figure.value }
        for part in site.parts { values[FormFigures.Place(part)] = part.value }
        let counts = page.counts.filter { values[$0.key] != nil }
        var version = page.version
        // Pages of earlier releases name a position in the log, and hide too little. They are judged again, and so are
        // pages that lack a figure.
        if site.position > 0 || counts.count < page.counts.count { version.size = 0 }
        let changed = counts.filter { values[$0.key] != .integer($0.value) }
        hidden[version] = Set(values.filter { $0.value == .null }.keys).union(changed.keys)
    }

    // MARK: Record

    /// Content of the file `hidden.json`.
    var record: [UInt8] {
        let pages = hidden.sorted { one, other in
            (one.key.form, one.key.period, one.key.revision, one.key.size)
                < (other.key.form, other.key.period, other.key.revision, other.key.size)
        }
        let lines = pages.map { page -> JSONValue in
            .members([
                "form": .string(page.key.form), "period": .string(page.key.period),
                "revision": .integer(Int64(clamping: page.key.revision)), "size": .integer(Int64(page.key.size)),
                "hidden": .texts(page.value.map(\.line).sorted()),
            ])
        }
        return JSONValue.array(lines).bytes()
    }

    private static func hidden(in record: [UInt8]) -> [CountedPage.Version: Set<FormFigures.Place>]? {
        guard let json = try? JSONReader.read(record), case .array(let pages) = json else { return nil }
        var hidden: [CountedPage.Version: Set<FormFigures.Place>] = [:]
        for page in pages {
            guard case .string(let form)? = page["form"], case .string(let period)? = page["period"],
                case .integer(let revision)? = page["revision"], case .integer(let size)? = page["size"],
                case .array(let places)? = page["hidden"]
            else { return nil }
            let version = CountedPage.Version(
                form: form, period: period, revision: UInt64(clamping: revision), size: Int(size))
            hidden[version] = Set(
                places.compactMap { place -> FormFigures.Place? in
                    if case .string(let line) = place { FormFigures.Place(line: line) } else { nil }
                })
        }
        return hidden
    }
}

extension FormFigures.Place {
    /// Indicator, territory, breakdown and value, separated by tabs.
    fileprivate var line: String { [indicator, territory, cut, code].joined(separator: "\t") }

    fileprivate init?(line: String) {
        let parts = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 4 else { return nil }
        self.init(indicator: parts[0], territory: parts[1], cut: parts[2], code: parts[3])
    }
}
