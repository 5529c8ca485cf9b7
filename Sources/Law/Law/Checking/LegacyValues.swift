/// Reading of old numbers and ended codes, which only earlier registers have.
extension ValueReader {
    /// Returns nil if the text must be read in the ordinary way.
    func legacyValue(_ text: UnsafeBufferPointer<UInt8>, _ entry: KindPlan.Entry) -> Value? {
        var written: String { String(decoding: text, as: UTF8.self) }
        switch entry.form {
        case .identifier where isLegacy: return LegacyNumber.id(written).map(Value.text)
        case .identifierOrNumber where legacySenders.contains(sender) && !LegacyNumber.isRecordNumber(written):
            return LegacyNumber.id(written).map(Value.text)
        case .reference where isLegacy || Self.recordNumber(text) == nil || namesLegacySender(written):
            return LegacyNumber.reference(written, from: sender, registers: legacySenders, isLegacy: isLegacy)
                .map(Value.text)
        case .code(let list, false) where isLegacy && list >= 0:
            let codes = edition.codeLists[Int(list)]
            guard codes.hasDays, !codes.isOpen else { return nil }
            if let position = codes.position(of: text) { return ended(codes.codes[position]) }
            guard codes.position(reading: written, on: day) == nil else { return nil }
            let named = codes.codes.filter { $0.names.contains { LookAlikes.readSame($0, written) } }
            return named.count == 1 ? ended(named[0]) : nil
        default: return nil
        }
    }

    private func namesLegacySender(_ text: String) -> Bool { legacySenders.contains(String(text.prefix { $0 != "/" })) }

    private func ended(_ code: Code) -> Value? { code.to.flatMap { $0 < day ? .text(code.code) : nil } }
}

extension DocumentReader {
    /// Keeps the statements of an old paper that fit no field in today's form.
    ///
    /// - Parameter number: the document id as the sender wrote it.
    mutating func keepLegacyValues(number: String?) {
        if let number, LegacyNumber.id(number).map({ $0 != number }) == true { _ = prepend(number, to: "original_ref") }
        for place in found.indices.reversed() {
            guard let refused = found[place].value, refused.isWhole, refused.doubt == nil else { continue }
            let (word, path) = (Blanks.trimmed(refused.seen), found[place].path)
            if Spelling.unknownWords.contains(word.lowercased()) {
                found[place].code = "V009"
            } else if case .code = refused.form, let dot = path.lastIndex(of: "."),
                [".region", ".country"].contains(path[dot...]), prepend(word, to: path[..<dot] + ".text")
            {
                found[place] = BrokenRule(code: Edition.formerPlaceCode, path: path)
            }
        }
        // Treat `б/н` as a missing number, because it would join unrelated cards into one case.
        for (field, path) in plan.caseNumbers where field.member == nil {
            guard let place = values.firstIndex(where: { $0.field == field.field }),
                case .text(let text) = values[place].value, !WrittenNumbers.isNumber(text)
            else { continue }
            values.remove(at: place)
            found.append(BrokenRule(code: "V009", path: path))
        }
    }

    /// Returns false if the card has no such text field, or if the text does not fit.
    private mutating func prepend(_ words: String, to path: String) -> Bool {
        guard let position = plan.names.position(of: path) else { return false }
        let entry = plan.entries[position]
        var text = words
        if case .text(let own)? = values.first(where: { $0.field == entry.number })?.value {
            text = own.contains(words) ? own : words + ", " + own
        }
        guard let value = try? reader.value(written: text, entry) else { return false }
        values.removeAll { $0.field == entry.number }
        values.append(FieldValue(field: entry.number, value: value))
        return true
    }
}
