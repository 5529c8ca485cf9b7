import Alphabets
import Foundation
import TestSupport
import Testing

/// Checks the committed letter table. No check compares it with ICU, whose version differs between machines.
@Suite struct LetterTableTests {
    private static func read(_ text: String) -> String { String(String.UnicodeScalarView(Letters.read(text))) }

    @Test func theTableFollowsTheRulesOfItsGenerator() throws {
        if ProcessInfo.processInfo.environment["ESEP_GOLDEN"] == "write" {
            let file = Repository.root.appendingPathComponent("Sources/Law/Alphabets/LetterTable.swift")
            try LetterTableGenerator.source().write(to: file, atomically: true, encoding: .utf8)
            return
        }
        for (letter, reading) in LetterTableGenerator.rules {
            #expect(Self.read(String(letter)) == reading, "\(letter)")
        }
    }

    @Test func noLetterIsDroppedAndNeitherCaseNorCompositionMatters() {
        let blocks: [ClosedRange<UInt32>] = [0xC0...0x24F, 0x391...0x3CE, 0x400...0x556, 0x1E00...0x1EFF]
        for scalar in blocks.joined().compactMap(Unicode.Scalar.init) where scalar.properties.isAlphabetic {
            let letter = String(scalar)
            let reading = Self.read(letter)
            #expect(!reading.isEmpty, "\(letter)")
            #expect(Self.read(letter.lowercased()) == reading, "\(letter)")
            #expect(Self.read(letter.decomposedStringWithCanonicalMapping) == reading, "\(letter)")
        }
    }

    @Test(arguments: [
        ("Wałęsa", "walesa"), ("Sørensen", "sorensen"), ("Nguyễn Đức", "nguyenduc"), ("Strauß", "strauss"),
        ("ბერიძე", "beridze"), ("Հարությունյան", "harutyunyan"), ("Παπαδόπουλος", "papadopoulos"), ("Ҡадир", "kadir"),
        ("O’Neil-2 №", "oneil"), ("李·明", "李明"), ("مُحَمَّد", "محمد"),
    ])
    func lettersAreReadAndOtherSignsAreNot(text: String, reading: String) {
        #expect(Self.read(text) == reading)
    }

    /// A transliteration returns its input if the rules are missing, so a search would silently find less.
    @Test(arguments: Alphabets.Transform.allCases)
    func theLibraryHasEachTransliteration(transform: Alphabets.Transform) {
        let text = "Касенов zhao Wałęsa"
        #expect(Alphabets.transformed(text, by: transform) != text)
    }
}
