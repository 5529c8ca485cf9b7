extension EditionProof {
    /// Finds codes of earlier editions that the new edition lacks. A code can be ended, but not removed: stored
    /// records, sealed values and later corrections can contain it, and no check can exclude that.
    func removedCodes(from edition: Edition) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        for earlier in base.editions where earlier.from < edition.from {
            // Forms change freely, and a request keeps the code of an indicator that no form has any more.
            for list in earlier.codeLists where list.name != EditionLoader.indicatorList {
                let later = edition.codeList(list.name)
                for code in list.codes where later?.code(code.code) == nil {
                    let file = Self.file(of: list.name)
                    let defect = CatalogueDefect(
                        file: file, place: line(of: "\"name\":\"\(list.name)\"", in: file),
                        reason: "code \(code.code) of the list \(list.name) is missing: records can contain it",
                        remedy: "keep the code and end it: \"to\":\"\(edition.from.adding(days: -1).text)\"")
                    if !found.contains(defect) { found.append(defect) }
                }
            }
        }
        return found
    }

    private static func file(of list: String) -> String {
        switch list {
        case "region": "regions.json"
        case "account_type": "account_types.json"
        default: "code_lists.json"
        }
    }
}
