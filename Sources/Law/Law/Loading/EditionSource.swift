import LawData

/// The files of one edition, from any source.
package struct EditionSource: Sendable {
    /// The first day on which the edition is in force.
    package var from: Day
    /// The content of the files, by name.
    package var files: [String: [UInt8]]

    package init(from: Day, files: [String: [UInt8]]) {
        self.from = from
        self.files = files
    }

    /// Loads the edition and resolves all its references.
    ///
    /// - Throws: the first defect.
    package func load() throws(CatalogueDefect) -> Edition {
        try reading { loader throws(CatalogueDefect) in try loader.load() }
    }

    /// Calls `body` with a loader for the scanned files. They are valid only during the call, so the result must not
    /// point into them.
    func reading<Answer>(_ body: (EditionLoader) throws(CatalogueDefect) -> Answer) throws(CatalogueDefect) -> Answer {
        try DataFiles(files: files).reading { files throws(CatalogueDefect) in
            try body(EditionLoader(from: from, files: files))
        }
    }

    /// Returns the files of the editions that are compiled into the program.
    package static func embedded() -> [EditionSource] {
        var files: [String: [String: [UInt8]]] = [:]
        for position in 0..<esep_law_file_count() {
            let file = esep_law_file_at(position)
            files[String(cString: file.edition), default: [:]][String(cString: file.name)] =
                Array(UnsafeBufferPointer(start: file.bytes, count: file.length))
        }
        return files.keys.sorted().compactMap { name in
            Day(text: name).map { EditionSource(from: $0, files: files[name] ?? [:]) }
        }
    }
}
