import TestSupport
import Testing

/// Checks that no rule depends on a release, so that a wrong rule is fixed by editing it (design, "Upgrades").
struct LevelTests {
    /// The edition loader and the link. Folders named `Migrations` are allowed, too.
    static let allowedFolders = ["Sources/Law/Law/Loading/", "Sources/Engine/Wire/"]
    /// Files in which a plain `level` is the height of a Merkle tile or an index run, or SQLite's durability.
    static let filesWithOtherLevels = [
        "Sources/Cluster/CentreState/Queries/CentreMerkleTree.swift", "Sources/Engine/Storage/Index/IndexState.swift",
        "Sources/Engine/Storage/Common/DatabaseFile.swift",
    ]
    static let comparisons: Set<Substring> = ["<", ">", "<=", ">=", "==", "!=", "~="]

    static func mayCompare(_ path: String) -> Bool {
        path.contains("/Migrations/") || allowedFolders.contains(where: path.hasPrefix)
    }

    /// Returns true if an expression such as `peers.level(of: id)?.number` or `Int(.newest)` is a major version.
    static func isLevel(_ operand: Substring, hasOtherLevels: Bool) -> Bool {
        let names = operand.split { !$0.isLetter && !$0.isNumber }
        if names.contains("Logger") { return false }
        return names.contains { name in
            switch name {
            case "level": !hasOtherLevels
            case "logLevel", "topLevel": false
            case "newest": operand.hasPrefix(".newest")
            default: name.hasSuffix("Level") || name == "oldestTerritory"
            }
        }
    }

    /// Returns the expression that begins these characters. It ends at a separator outside brackets.
    static func operand(_ characters: some Sequence<Character>, opening: String, closing: String) -> [Character] {
        var depth = 0
        return Array(
            characters.prefix { character in
                if opening.contains(character) { depth += 1 }
                if closing.contains(character) { depth -= 1 }
                return depth > 0 || depth == 0 && !" ,{}".contains(character)
            })
    }

    /// Returns true if a line orders a level, tests it for equality, or switches over it.
    static func comparesLevel(_ line: Substring, hasOtherLevels: Bool = false) -> Bool {
        guard ["evel", ".newest", ".oldestTerritory"].contains(where: line.includes) else { return false }
        // A default value does not change what is compared.
        let code = TidinessTests.code(of: line).replacing(/"(?:[^"\\]|\\.)*"/, with: "text")
            .replacing(" ?? ", with: "??")
        func before(_ index: Substring.Index) -> Substring {
            Substring(operand(code[..<index].reversed().drop { $0 == " " }, opening: ")]", closing: "([").reversed())
        }
        func after(_ index: Substring.Index) -> Substring {
            Substring(operand(code[index...].drop { $0 == " " }, opening: "([", closing: ")]"))
        }
        var operands: [Substring] = []
        for word in code.split(separator: " ") where comparisons.contains(word) {
            let sides = [before(word.startIndex), after(word.endIndex)]
            if !sides.contains("nil") { operands += sides }
        }
        for call in code.matches(of: #/\b(?:min|max)\(|\bswitch /#) {
            operands.append(after(code.index(before: call.range.upperBound)))
        }
        operands += code.matches(of: /\d\)\.contains\(/).map { after($0.range.upperBound) }
        operands += code.matches(of: /\.(?:min|max)\(\)/).map { before($0.range.lowerBound) }
        return operands.contains { isLevel($0, hasOtherLevels: hasOtherLevels) }
    }

    @Test func onlyMigrationsTheLoaderAndTheLinkCompareALevel() throws {
        var (found, allowed): ([String], Int) = ([], 0)
        for path in try TidinessTests.ours(under: "Sources") {
            let hasOtherLevels = Self.filesWithOtherLevels.contains(path)
            for (number, line) in try TidinessTests.lines(of: path).enumerated()
            where Self.comparesLevel(line, hasOtherLevels: hasOtherLevels) {
                if Self.mayCompare(path) { allowed += 1 } else { found.append("\(path):\(number + 1): \(line)") }
            }
        }
        #expect(found == [], "edit the rule itself; for stored data or the link, call a predicate of those folders")
        #expect(allowed > 10)
    }

    @Test(arguments: [
        "if level >= 7 {", "guard apply.level < .newest else { return }", "let isOld = 5 > edition.level",
        "if greeting.groupLevel != own {", "report.highestLevel < 5 && isDone", "if former == .newest {",
        "if peers.level(of: member)?.number == 7 {", "if (stored.level ?? 1) <= 4 {", "if stored.level ?? 1 < 4 {",
        "if Int(raise.level) > known {", "let common = min(own, peer.level)", "members.map(\\.level).max()",
        "switch catalogue.level {", "if (4...6).contains(level) {", "    >= Level(number: 6)",
        "seats.filter { $0.program < .oldestTerritory }",
    ])
    func aComparisonOfALevelIsFound(line: String) {
        #expect(Self.comparesLevel(line[...]))
    }

    @Test(arguments: [
        "guard Logger.Level(rawValue: name) != nil else {", "if logger.logLevel <= .debug {",
        "if peers.level(of: member) == nil {", "Status(level: level, isEmpty: count == 0)",
        "func level(of member: ReplicaID) -> Level? {", "let levels: Set<Level> = []", "run()  // level >= 7",
        #"select("SELECT hash FROM tile WHERE level >= ?1")"#, "if index == log.newest {",
        "let level = isDurable == true ? 2 : 1", "Report(count: max(0, count), level: level)",
    ])
    func otherCodeIsNotFound(line: String) {
        #expect(!Self.comparesLevel(line[...]))
    }

    @Test func aFileWithOtherLevelsStillComparesNoRelease() {
        #expect(!Self.comparesLevel("if run.level == level {", hasOtherLevels: true))
        #expect(Self.comparesLevel("if store.groupLevel < .newest {", hasOtherLevels: true))
    }

    @Test func onlyWholeFolderNamesAreAllowed() {
        #expect(Self.mayCompare("Sources/Cluster/CentreState/Migrations/StoreMigration.swift"))
        #expect(!Self.mayCompare("Sources/Cluster/CentreState/Apply/Migrations.swift"))
        #expect(!Self.mayCompare("Sources/Cluster/CentreState/Loading/Rows.swift"))
    }
}
