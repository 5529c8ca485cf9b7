extension EditionLoader {
    /// Checks what the centre relies on: records that wait for each other can be found by a key in both directions, and
    /// each finding of absence belongs to exactly one test.
    func proveNation(_ edition: Edition) throws(CatalogueDefect) {
        for test in edition.nationalTests {
            func defect(_ reason: String) -> CatalogueDefect {
                unresolved("\(test.code) on \(test.kind): \(reason)", test.path, near: test.code)
            }
            guard let kind = edition.kind(test.kind) else { throw defect("no card kind \(test.kind)") }
            guard edition.kind(test.kind)?.fields.contains(where: { test.names($0) }) ?? false else {
                throw defect("no field \(test.path)")
            }
            guard test.isOfAbsence else { continue }
            let same = edition.nationalTests.filter {
                $0.kind == test.kind && $0.code == test.code && $0.path == test.path
            }
            guard same.count == 1 else { throw defect("another test of the rule names \(test.path), too") }
            for (kind, field) in test.keys(of: kind, in: edition) where !(field?.isKey ?? false) {
                throw defect("\(kind): the test searches by \(field?.path ?? "a field"), which is no key")
            }
        }
    }
}

extension NationalTest {
    fileprivate func names(_ field: Field) -> Bool {
        field.path == path || field.path.hasPrefix(path + ".")
    }

    /// Returns the fields by which the judged record and the other records find each other.
    fileprivate func keys(of own: CardKind, in edition: Edition) -> [(kind: String, field: Field?)] {
        func other(_ kind: String, _ path: String) -> (String, Field?) { (kind, edition.kind(kind)?.field(path: path)) }
        switch probe {
        case .missing(let search):
            if let reference = search.reference { return [(own.code, own.field(reference))] }
            if let path = search.referring { return [other(search.kind, path)] }
            guard let key = search.key else { return [(own.code, nil)] }
            return [(own.code, own.field(key.own)), other(search.kind, key.otherPath)]
        case .countDiffers(let referring, _): return [other(referring.kind, referring.path)]
        case .sumExceeds(let balance): return [(own.code, own.field(balance.key.own))]
        case .found, .onAccount, .overdue, .whereabouts, .unclear: return []
        }
    }
}
