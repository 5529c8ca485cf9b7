import LawData

/// The texts of the program's own editions in earlier releases: the base from which `EditionRenewal` tells the nation's
/// changes from those of a release. No node applies them.
///
/// `LawData/Released` has the files that differ from those of the next level.
package enum ReleasedLaw {
    /// The release with which a cluster began. Its text differs at level 3 only.
    package enum Beginning: Sendable, CaseIterable {
        /// Release 0.1.0.
        case first
        /// Any later release.
        case later
    }

    /// Level of the text in `LawData/Editions`.
    package static let presentLevel = 8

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

    /// Loads the editions at a level.
    package static func catalogue(at level: Int, of beginning: Beginning = .later) throws(CatalogueDefect) -> Catalogue
    {
        var editions: [Edition] = []
        for source in sources(at: level, of: beginning) { editions.append(try source.load()) }
        return Catalogue(editions: editions)
    }
}
