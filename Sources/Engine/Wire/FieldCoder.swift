import Records

/// Writer or reader to which a message passes its fields. So each format is written once, and both agree.
///
/// Names are for errors. A value that the reader does not find stays as it is.
protocol FieldCoder {
    var limits: EntryLimits { get }
    /// - Parameter limit: most bytes of a text or a byte string.
    mutating func code<Value: FieldValue>(
        _ field: Int, _ value: inout Value, _ name: String, limit: Int
    ) throws(WireError)
    /// Passes each element as a field of its own, even a zero or an empty text.
    mutating func code<Value: FieldValue>(
        _ field: Int, list: inout [Value], _ name: String, most: Int, limit: Int
    ) throws(WireError)
    /// Passes numbers as one field. The reader also accepts a field for each.
    mutating func code(_ field: Int, packed: inout [UInt64], _ name: String, most: Int) throws(WireError)
    mutating func code(_ field: Int, writes: inout [Write], _ name: String) throws(WireError)
    /// Passes an enum of which each case is a field. `has(0)` tells whether there was one.
    mutating func choice<Choice: FieldChoice>(_ value: inout Choice) throws(WireError)
    /// False if the reader has read all fields and this one was missing.
    func has(_ field: Int) -> Bool
    /// Refuses a message after all its fields were read. The writer checks nothing.
    func check(_ isValid: @autoclosure () -> Bool, _ error: WireError) throws(WireError)
}

/// Message, or part of one, that lists its fields.
protocol FieldList {
    /// True if a value that is read from a field is always written as the same bytes. The reader then sees by itself
    /// whether a message is canonical.
    static var hasOneForm: Bool { get }
    /// Passes all fields to the coder, in ascending order. The reader calls this several times.
    mutating func fields(_ coder: inout some FieldCoder) throws(WireError)
    /// Returns nil if an unknown field is skipped, so that a later program can add it.
    func refusal(of field: Int) -> WireError?
}

protocol WireMessage: FieldList, FieldValue {
    /// Value before the first field is read.
    static var blank: Self { get }
    init(reading reader: inout ProtoReader) throws(WireError)
}

/// Message that refuses unknown fields, because its bytes are hashed, or because a node must not confirm what it has
/// read only in part.
protocol StrictMessage: WireMessage {}

/// Enum of which each case is a field of the message around it.
protocol FieldChoice {
    func put(into writer: inout ProtoWriter)
    /// Returns nil, and reads nothing, if no case has this field.
    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError)
}

extension FieldList {
    static var hasOneForm: Bool { false }
    func refusal(of field: Int) -> WireError? { nil }

    func putFields(into writer: inout ProtoWriter) {
        var copy = self
        do throws(WireError) { try copy.fields(&writer) } catch { preconditionFailure("a writer refuses nothing") }
    }

    var encodedFields: [UInt8] {
        var writer = ProtoWriter(reserving: 256)
        putFields(into: &writer)
        return writer.bytes
    }
}

extension StrictMessage {
    func refusal(of field: Int) -> WireError? { .unknownField(field, of: String(describing: Self.self)) }
}

extension WireMessage {
    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { false }

    func put(into writer: inout ProtoWriter) { writer.counted { putFields(into: &$0) } }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> Self {
        try reader.nested(Self.init(reading:))
    }

    init(reading reader: inout ProtoReader) throws(WireError) { self = try reader.message(.blank) }
}

extension FieldCoder {
    mutating func value(
        _ field: Int, _ value: inout some FieldValue, _ name: String, limit: Int = Limits.textBytes
    ) throws(WireError) {
        try code(field, &value, name, limit: limit)
    }

    /// Passes a field without which the message is refused.
    mutating func required(_ field: Int, _ value: inout some FieldValue, _ name: String) throws(WireError) {
        try code(field, &value, name, limit: Limits.textBytes)
        guard has(field) else { throw .missing(name) }
    }

    mutating func list(
        _ field: Int, _ values: inout [some FieldValue], _ name: String, most: Int = Limits.blocks,
        limit: Int = Limits.textBytes
    ) throws(WireError) {
        try code(field, list: &values, name, most: most, limit: limit)
    }

    /// Passes a number in eight bytes.
    mutating func fixed(_ field: Int, _ number: inout UInt64, _ name: String) throws(WireError) {
        var fixed = FixedNumber(number: number)
        try value(field, &fixed, name)
        number = fixed.number
    }

    mutating func author(_ field: Int, _ author: inout UInt32) throws(WireError) {
        try value(field, &author, "author")
        try check(author > 0 && author < 1 << 23, .outOfRange("author"))
    }

    mutating func index(_ field: Int, _ index: inout EntryIndex) throws(WireError) {
        try lastIndex(field, &index)
        try check(index > 0, .outOfRange("index"))
    }

    /// Passes the last index of a log. An empty log has 0.
    mutating func lastIndex(_ field: Int, _ index: inout EntryIndex) throws(WireError) {
        try value(field, &index, "index")
        try check(index < 1 << 40, .outOfRange("index"))
    }

    /// Passes author and index in two fields.
    mutating func address(_ field: Int, _ at: inout LogAddress) throws(WireError) {
        try author(field, &at.author.number)
        try index(field + 1, &at.index)
    }

    /// Passes year and serial in two fields.
    mutating func serial(_ field: Int, _ number: inout Serial) throws(WireError) {
        try value(field, &number.year, "year")
        try value(field + 1, &number.serial, "serial")
    }

    /// Passes the entries of one batch.
    mutating func entries(
        _ field: Int, _ entries: inout [[UInt8]], limit: Int = Limits.storedEntryBytes
    ) throws(WireError) {
        try list(field, &entries, "batch", most: Limits.batchEntries, limit: limit)
        try check(
            entries.reduce(0) { $0 + $1.count } <= Limits.batchBytes + Limits.entryBytes,
            .tooLarge("batch", limit: Limits.batchBytes))
    }
}

extension ProtoWriter: FieldCoder {
    var limits: EntryLimits { .strict }

    mutating func code(_ field: Int, _ value: inout some FieldValue, _ name: String, limit: Int) {
        self.value(field, value)
    }

    mutating func code(_ field: Int, list: inout [some FieldValue], _ name: String, most: Int, limit: Int) {
        for value in list { present(field, value) }
    }

    mutating func code(_ field: Int, packed: inout [UInt64], _ name: String, most: Int) {
        guard !packed.isEmpty else { return }
        nested(field) { writer in
            for number in packed { writer.varint(number) }
        }
    }

    mutating func code(_ field: Int, writes: inout [Write], _ name: String) { self.writes(field, writes) }
    mutating func choice(_ value: inout some FieldChoice) { value.put(into: &self) }
    func has(_ field: Int) -> Bool { true }
    func check(_ isValid: @autoclosure () -> Bool, _ error: WireError) {}
}

extension ProtoReader: FieldCoder {
    /// Reads a message to its end. Each pass assigns the fields that come in the order of the list. The last one
    /// checks.
    mutating func message<Message: FieldList>(_ blank: Message) throws(WireError) -> Message {
        let outer = state
        state = State(tag: try next())
        if !Message.hasOneForm { isSurelyCanonical = false }
        var message = blank
        while let tag = state.tag {
            let start = position
            try message.fields(&self)
            // A field is left that is repeated, unknown or out of order.
            if state.tag != nil { isSurelyCanonical = false }
            guard position == start, state.tag != nil else { continue }
            if let refusal = message.refusal(of: tag.field) { throw refusal }
            try skip(tag)
            state.tag = try next()
        }
        state.isComplete = true
        try message.fields(&self)
        state = outer
        return message
    }

    /// Reads a nested message into an enum that has the right case.
    mutating func fill<Message: FieldList>(_ blank: Message) throws(WireError) -> Message {
        try nested { (reader: inout ProtoReader) throws(WireError) in try reader.message(blank) }
    }

    private func isAt(_ field: Int, _ form: UInt64) -> Bool { state.tag?.field == field && state.tag?.form == form }

    private mutating func advance(after field: Int) throws(WireError) {
        state.seen |= 1 << UInt64(field)
        state.tag = try next()
    }

    mutating func code<Value: FieldValue>(
        _ field: Int, _ value: inout Value, _ name: String, limit: Int
    ) throws(WireError) {
        guard isAt(field, Value.form) else { return }
        value = try Value.read(&self, name, limit: limit)
        if value.isLeftOut { isSurelyCanonical = false }
        try advance(after: field)
    }

    mutating func code<Value: FieldValue>(
        _ field: Int, list: inout [Value], _ name: String, most: Int, limit: Int
    ) throws(WireError) {
        while isAt(field, Value.form) {
            guard list.count < most else { throw .tooLarge(name, limit: most) }
            list.append(try Value.read(&self, name, limit: limit))
            try advance(after: field)
        }
    }

    mutating func code(_ field: Int, packed: inout [UInt64], _ name: String, most: Int) throws(WireError) {
        while true {
            if isAt(field, ProtoWriter.varintForm) {
                packed.append(try varint())
            } else if isAt(field, ProtoWriter.lengthForm) {
                packed += try all(name, most: most) { (reader: inout ProtoReader) throws(WireError) in
                    try reader.varint()
                }
            } else {
                return
            }
            guard packed.count <= most else { throw .tooLarge(name, limit: most) }
            try advance(after: field)
        }
    }

    mutating func code(_ field: Int, writes: inout [Write], _ name: String) throws(WireError) {
        // Without room from the start, the list of a usual document grows five times.
        if writes.isEmpty, isAt(field, ProtoWriter.lengthForm) { writes.reserveCapacity(16) }
        while isAt(field, ProtoWriter.lengthForm) {
            guard writes.count < limits.writes else { throw .tooLarge(name, limit: limits.writes) }
            writes.append(try write(after: writes.last?.place))
            try advance(after: field)
        }
    }

    mutating func choice<Choice: FieldChoice>(_ value: inout Choice) throws(WireError) {
        guard let tag = state.tag, let read = try Choice(tag, reading: &self) else { return }
        value = read
        try advance(after: 0)
    }

    func has(_ field: Int) -> Bool { !state.isComplete || state.seen & 1 << UInt64(field) != 0 }

    func check(_ isValid: @autoclosure () -> Bool, _ error: WireError) throws(WireError) {
        guard !state.isComplete || isValid() else { throw error }
    }
}
