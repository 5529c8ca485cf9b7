/// The syntax of an edition's files. An edition that could not be renewed keeps the syntax of its release.
struct EditionSyntax {
    /// Level of the release from whose text the edition was made; 3 for all earlier ones.
    let level: Int

    init(_ files: [String: SourceFile]) throws(CatalogueDefect) {
        if let stated = try files["envelope.json"]?.root.member("level")?.integer() {
            level = Int(stated)
        } else {
            let types = try files["account_types.json"]?.root.elements("types") ?? []
            level = types.contains { $0.member("rules") != nil } ? 3 : 4
        }
    }

    /// True if free text is sealed unless `clear_texts.json` names it. Otherwise only a `place` seals it.
    var sealsUnmarkedTexts: Bool { level >= 5 }

    /// True if `former` of a code list describes the former Code. Otherwise the member is ignored.
    var hasFormerCode: Bool { level >= 6 }

    /// True if the second paths of `same`, `other` and `unlike` belong to the kind that `of` names.
    var comparesWithReferredKind: Bool { level >= 7 }
}
