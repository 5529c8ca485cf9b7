/// Bytes of a `StatedIdentity`: some 150 for a usual card. The first byte is the version, the second says which facts
/// follow. Version 1 has no digits of papers and no narrow keys of names.
extension StatedIdentity {
    package enum Damage: Error, Hashable, Sendable {
        /// The bytes are of a later release.
        case otherVersion(UInt8)
        case malformed
    }

    private static let versions: ClosedRange<UInt8> = 1...2
    /// The largest number of elements in one list. A name has at most 31 hashes in `Word.nearly`.
    private static let maxElements = 31

    private enum Flag {
        static let number: UInt8 = 1
        static let sex: UInt8 = 2
        static let citizenship: UInt8 = 4
        static let birthCountry: UInt8 = 8
        static let death: UInt8 = 16
        static let ownWords: UInt8 = 32
        static let another: UInt8 = 64
        static let all: UInt8 = 127
    }

    /// - Parameter hash: the function with which the facts were made.
    package func bytes(hash: ([UInt8]) -> UInt64) -> [UInt8] {
        var bytes = [Self.versions.upperBound, 0]
        bytes.reserveCapacity(192)
        func add(_ value: some FixedWidthInteger) {
            withUnsafeBytes(of: value.littleEndian) { bytes.append(contentsOf: $0) }
        }
        func add(_ value: (some FixedWidthInteger)?, _ flag: UInt8) {
            guard let value else { return }
            bytes[1] |= flag
            add(value)
        }
        func add<Element>(_ elements: [Element], _ write: (Element) -> Void) {
            bytes.append(UInt8(elements.count))
            elements.forEach(write)
        }
        add(number, Flag.number)
        add(sex, Flag.sex)
        add(citizenship, Flag.citizenship)
        add(birthCountry, Flag.birthCountry)
        if death != nil { bytes[1] |= Flag.death }
        if isByOwnWords { bytes[1] |= Flag.ownWords }
        if isOfAnother { bytes[1] |= Flag.another }
        add(papers) { add($0) }
        for words in [surnames, names, nameParts, fathers] {
            add(words) { word in
                add(word.key)
                add(word.sound)
                add(word.initial)
                add(word.nearly) { add($0) }
            }
        }
        add(births) { birth in
            add(birth.day)
            add(birth.year)
            bytes.append(birth.isFirstOfYear ? 1 : 0)
        }
        add(paperDigits) { add($0) }
        for keys in [exact.surnames, exact.names, exact.fathers, exact.marks] { add(keys) { add($0) } }
        if let death { add(death ^ Self.mask(of: bytes, hash: hash)) }
        return bytes
    }

    /// The keys that tell apart cards with the same `PersonFacts.core`, as bytes.
    package var narrowKeys: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(64)
        func add(_ keys: [some FixedWidthInteger]) {
            bytes.append(UInt8(keys.count))
            for key in keys { withUnsafeBytes(of: key.littleEndian) { bytes.append(contentsOf: $0) } }
        }
        add(papers)
        add(paperDigits)
        for keys in [exact.surnames, exact.names, exact.fathers, exact.marks] { add(keys) }
        return bytes
    }

    package init(bytes: [UInt8], hash: ([UInt8]) -> UInt64) throws(Damage) {
        var reader = Reader(left: bytes[...])
        let version: UInt8 = try reader.integer()
        guard Self.versions.contains(version) else { throw .otherVersion(version) }
        let flags: UInt8 = try reader.integer()
        guard flags <= Flag.all else { throw .malformed }
        number = flags & Flag.number == 0 ? nil : try reader.integer()
        sex = flags & Flag.sex == 0 ? nil : try reader.integer()
        citizenship = flags & Flag.citizenship == 0 ? nil : try reader.integer()
        birthCountry = flags & Flag.birthCountry == 0 ? nil : try reader.integer()
        isByOwnWords = flags & Flag.ownWords != 0
        isOfAnother = flags & Flag.another != 0
        papers = try reader.integers()
        surnames = try reader.ascending(Self.word)
        names = try reader.ascending(Self.word)
        nameParts = try reader.ascending(Self.word)
        fathers = try reader.ascending(Self.word)
        births = try reader.ascending { reader throws(Damage) in
            let (day, year): (UInt32, UInt16) = (try reader.integer(), try reader.integer())
            let mark: UInt8 = try reader.integer()
            guard mark < 2 else { throw .malformed }
            return Birth(day: day, year: year, isFirstOfYear: mark == 1)
        }
        if version > 1 {
            paperDigits = try reader.integers()
            exact = ExactNames(
                surnames: try reader.integers(), names: try reader.integers(), fathers: try reader.integers(),
                marks: try reader.integers())
        }
        if flags & Flag.death != 0 {
            let masked: UInt16 = try reader.integer()
            death = masked ^ Self.mask(of: bytes.dropLast(2), hash: hash)
        }
        guard reader.left.isEmpty else { throw .malformed }
    }

    private static func word(_ reader: inout Reader) throws(Damage) -> Word {
        Word(
            key: try reader.integer(), sound: try reader.integer(), initial: try reader.integer(),
            nearly: try reader.integers())
    }

    private struct Reader {
        var left: ArraySlice<UInt8>

        mutating func integer<Value: FixedWidthInteger>() throws(Damage) -> Value {
            let width = Value.bitWidth / 8
            guard left.count >= width else { throw .malformed }
            defer { left = left.dropFirst(width) }
            return left.prefix(width).reversed().reduce(0) { $0 << 8 | Value($1) }
        }

        mutating func integers<Value: FixedWidthInteger>() throws(Damage) -> [Value] {
            try ascending { reader throws(Damage) in try reader.integer() }
        }

        /// Reads a list in ascending order.
        mutating func ascending<Element: Comparable>(
            _ read: (inout Reader) throws(Damage) -> Element
        ) throws(Damage) -> [Element] {
            let count: UInt8 = try integer()
            guard count <= maxElements else { throw .malformed }
            var elements: [Element] = []
            for _ in 0..<count {
                let element = try read(&self)
                if let last = elements.last, element < last { throw .malformed }
                elements.append(element)
            }
            return elements
        }
    }
}
