import LawData

/// The program's own editions as earlier releases apply them. A group at level 6 has voters of release 6.0.0, which
/// must derive equal rows. A territory works at level 3 while its centre does.
///
/// `LawData/Released` has the files that differ from those of the next level.
package enum ReleasedLaw {
    /// The cards with which a cluster began (`NodeConfiguration.catalogueLevel`). They matter below level 4 only.
    package enum Beginning: Sendable, CaseIterable {
        /// Release 0.1.0.
        case first
        /// Any later release.
        case later

        package init(catalogueLevel: UInt8?) {
            self = catalogueLevel ?? 1 > 1 ? .later : .first
        }
    }

    /// Level of the text in `LawData/Editions`.
    package static let presentLevel = 7

    /// Returns the files of a release that differ from those of the next one. A file without content did not exist.
    private static func files(ofRelease release: String) -> [String: [UInt8]] {
        var files: [String: [UInt8]] = [:]
        for position in 0..<esep_released_file_count() {
            let file = esep_released_file_at(position)
            guard String(cString: file.edition) == release else { continue }
            files[String(cString: file.name)] = Array(UnsafeBufferPointer(start: file.bytes, count: file.length))
        }
        return files
    }

    /// Returns the law from which an edition of level 3 with these files was made.
    static func beginning(of own: [String: [UInt8]]) -> Beginning {
        let later = files(ofRelease: "3").merging(files(ofRelease: "1")) { $1 }
        return later.contains { $0.value.isEmpty && own[$0.key] != nil } ? .later : .first
    }

    /// Returns the files of the editions at a level.
    package static func sources(at level: Int, of beginning: Beginning = .later) -> [EditionSource] {
        var releases = stride(from: presentLevel - 1, through: max(3, level), by: -1).map { String($0) }
        if level < 4, beginning == .first { releases.append("1") }
        return EditionSource.embedded().map { source in
            var former = source
            for release in releases { former.files.merge(files(ofRelease: release)) { $1 } }
            former.files = former.files.filter { !$0.value.isEmpty }
            return former
        }
    }

    /// Returns the editions at a level below the present one, before an enacted edition is added.
    package static func catalogue(at level: Int, of beginning: Beginning = .later) throws(CatalogueDefect) -> Catalogue
    {
        switch level {
        case 6...: try sixth.get()
        case 5: try fifth.get()
        case 4: try fourth.get()
        default: try (beginning == .first ? first : third).get()
        }
    }

    // Each is loaded once in a process, and only if it is needed.
    private static let first = load(sources(at: 3, of: .first))
    private static let third = load(sources(at: 3))
    private static let fourth = load(sources(at: 4))
    private static let fifth = load(sources(at: 5))
    private static let sixth = load(sources(at: 6))

    private static func load(_ sources: [EditionSource]) -> Result<Catalogue, CatalogueDefect> {
        do throws(CatalogueDefect) {
            var editions: [Edition] = []
            for source in sources { editions.append(try source.load()) }
            return .success(Catalogue(editions: editions))
        } catch {
            return .failure(error)
        }
    }
}

extension Catalogue {
    /// Level of the program's own editions in this catalogue.
    package var level: Int { editions[0].level }
}
