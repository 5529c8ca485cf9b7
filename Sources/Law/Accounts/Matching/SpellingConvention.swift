/// The way in which a group of languages writes sounds in Latin letters. A card does not say which one it follows.
struct SpellingConvention: Sendable {
    private struct Rule {
        var letters: [UInt8]
        var sounds: [NameSound]
        var isAtStart: Bool
        var isAtEnd: Bool
        var isBeforeFrontVowel: Bool
    }

    /// Transliterations of Cyrillic: BGN/PCGN, ICAO 9303 and those of older passports.
    static let transliteration = SpellingConvention("")

    static let all = [
        transliteration,
        // German, Dutch and Nordic
        SpellingConvention(
            "tsch=T dsch=Z chs=ks ch=h j=i ei=ai ey=ai eu=oi ie=i ae=e oe=e ue=u aa=o ah=a eh=e oh=o z=C"),
        // Polish, Czech, Hungarian, the Baltic languages, and scholarly transliteration
        SpellingConvention("szcz=S sz=S cz=T cs=T zs=Z rz=Z ch=h ck=Ck c=C j=i x=h"),
        // French and Portuguese
        SpellingConvention(
            "ch=S eaux$=o eau=o ault$=o aud$=o au=o cois$=sua coise$=suaz oix$=ua ois$=ua oi=ua ai=e "
                + "eux$=e eu=e gu+=g g+=Z qu=k gn=n nh=n lh=l ^h= er$=e et$=e es$= e$= s$= t$= d$="),
        // English
        SpellingConvention(
            "ee=i ea=i oo=u aw=o au=o ew=u ow=ou igh=ai ugh= ^kn=n ^wr=r wh=u w=u dg=Z ge$=Z g+=Z chr=kr ph=f ie$=i "
                + "ey$=i ce$=s es$=s e$="),
        // Italian, Romanian and Spanish
        SpellingConvention("sch=sk sc+=S ch+=k cc+=T ci=T c+=T gi=Z gu+=g g+=Z gn=n qu=k j=h ^h= z=s"),
        // Spanish
        SpellingConvention("gu+=g g+=h j=h qu=k ^h= z=s"),
        // Turkish, Azerbaijani and Uzbek
        SpellingConvention("ch=T c=Z x=h"),
        // Vietnamese and Korean
        SpellingConvention("^tr=T ^gi=z ^d=z ^x=s nh=n ng$=n ch$=k eo=o eu=i ae=e oo=u ee=i ^woo=u w=u j=T"),
        // Korean as passports spell it, with the sounds of its Russian transcription
        SpellingConvention("^ch=Th oi$=ve oe$=ve young=ion eo=o eu=i ae=e oo=u ee=i ark$=ak ng=n"),
    ]

    /// Rules that apply where a convention has none. Any other letter is the sign of its sound.
    private static let common =
        "shtch=S shch=S chtch=S sch=S tch=T dzh=Z dj=Z zh=Z kh=h gh=g sh=S ch=T ts=C tc=C tz=C ph=f th=t ck=k c+=s c=k "
        + "q=k x=ks w=v j=Z ou=u y=i off$=ov eff$=ev"

    /// Rules by their first letter. The first one that fits applies.
    private let rules: [[Rule]]

    /// - Parameter rules: each is `letters=sounds`. `^` and `$` stand for the ends of the word, and `+` for a following
    ///   E, I or Y.
    private init(_ rules: String) {
        var table = [[Rule]](repeating: [], count: 26)
        for rule in (rules + " " + Self.common).split(separator: " ") {
            let sides = rule.split(separator: "=", omittingEmptySubsequences: false)
            let letters = Array(sides[0].filter(\.isLetter).utf8)
            table[Int(letters[0] - UInt8(ascii: "a"))].append(
                Rule(
                    letters: letters, sounds: NameSound.all(in: sides[1]), isAtStart: sides[0].first == "^",
                    isAtEnd: sides[0].last == "$", isBeforeFrontVowel: sides[0].last == "+"))
        }
        self.rules = table
    }

    /// Returns the sounds of a word. A doubled sound counts once.
    ///
    /// - Parameter word: only the letters a–z.
    func sounds(of word: [UInt8]) -> [NameSound] {
        var sounds: [NameSound] = []
        sounds.reserveCapacity(word.count)
        var at = 0
        func add(_ sound: NameSound) { if sounds.last != sound { sounds.append(sound) } }
        while at < word.count {
            if let rule = rules[Int(word[at] - UInt8(ascii: "a"))].first(where: { Self.fits($0, word, at) }) {
                for sound in rule.sounds { add(sound) }
                at += rule.letters.count
            } else {
                if let sound = NameSound(sign: word[at]) { add(sound) }
                at += 1
            }
        }
        return sounds
    }

    private static func fits(_ rule: Rule, _ word: [UInt8], _ at: Int) -> Bool {
        let end = at + rule.letters.count
        guard word[at...].starts(with: rule.letters), !rule.isAtStart || at == 0, !rule.isAtEnd || end == word.count
        else { return false }
        return !rule.isBeforeFrontVowel || end < word.count && "eiy".utf8.contains(word[end])
    }
}
