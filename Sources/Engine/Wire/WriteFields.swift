import Basics
import Records

// Format of writes and values, both in the clear part of an entry and in blocks (`Schema/entry.proto`):
//
//     Write    1 varint   field
//              2 varint   place; left out if it is the place of the previous write + 1 (0 for the first write)
//              3 … 10     the value, at most one of:
//                3 text   4 integer (zigzag)   5 decimal {1 unscaled (zigzag), 2 scale}   6 day (zigzag)
//                7 time (zigzag)   8 flag   9 group {1 members: each {1 field, 3 … 10}}   10 unknown (1)
//             11 packed   replaces: author, index, place of each dot in turn

extension ProtoWriter {
    mutating func writes(_ field: Int, _ writes: [Write]) {
        var expected = 0
        // Each write is read in its list. A copy of one, with its value, takes longer than writing it.
        for index in writes.indices {
            let place = writes[index].place
            nested(field) { writer in
                writer.value(1, writes[index].field)
                if Int(place) != expected { writer.present(2, place) }
                if let value = writes[index].value { writer.write(value) }
                if !writes[index].replaces.isEmpty {
                    writer.nested(11) { writer in
                        for dot in writes[index].replaces {
                            writer.varint(UInt64(dot.at.author.number))
                            writer.varint(dot.at.index)
                            writer.varint(UInt64(dot.place))
                        }
                    }
                }
            }
            expected = Int(place) + 1
        }
    }

    private mutating func write(_ value: Value) {
        switch value {
        case .text(let text): present(3, text)
        case .integer(let integer): present(4, integer)
        case .decimal(let unscaled, let scale):
            nested(5) { writer in
                writer.value(1, unscaled)
                writer.value(2, scale)
            }
        case .day(let day): present(6, day)
        case .time(let milliseconds): present(7, milliseconds)
        case .flag(let flag): present(8, flag)
        case .group(let members):
            nested(9) { writer in
                for member in members {
                    writer.nested(1) { writer in
                        writer.value(1, member.field)
                        writer.write(member.value)
                    }
                }
            }
        case .unknown: present(10, true)
        }
    }
}

extension ProtoReader {
    /// Reads one write. Its place follows that of the last write if the bytes name none.
    mutating func write(after last: UInt16?) throws(WireError) -> Write {
        try nested { (reader: inout ProtoReader) throws(WireError) in
            var field: FieldNumber = 0
            let expected = last.map { Int($0) + 1 } ?? 0
            var place = expected
            var value: Value?
            var replaces: [Dot] = []
            var latest = 0
            while let tag = try reader.next() {
                reader.note(tag, after: &latest)
                switch (tag.field, tag.form) {
                case (1, ProtoWriter.varintForm): field = try reader.present("field")
                case (2, ProtoWriter.varintForm):
                    place = Int(try reader.value("place") as UInt16)
                    if place == expected { reader.isSurelyCanonical = false }
                case (11, ProtoWriter.lengthForm):
                    replaces = try reader.dots()
                    if replaces.isEmpty { reader.isSurelyCanonical = false }
                default: value = try reader.content(tag, depth: 0)
                }
            }
            guard place <= UInt16.max else { throw .outOfRange("place") }
            guard value != nil || !replaces.isEmpty || reader.limits.allowsEmptyWrites else { throw .missing("value") }
            return Write(field: field, place: UInt16(place), value: value, replaces: replaces)
        }
    }

    /// Notes whether a field stands where the writer puts it: fields ascend, and 3 to 10 are one value.
    private mutating func note(_ tag: Tag, after latest: inout Int) {
        if tag.field <= latest { isSurelyCanonical = false }
        latest = (3...10).contains(tag.field) ? 10 : tag.field
    }

    /// Reads a number that the writer leaves out if it is zero.
    private mutating func present<Value: NumberValue>(_ name: String) throws(WireError) -> Value {
        let number: Value = try value(name)
        if number.isLeftOut { isSurelyCanonical = false }
        return number
    }

    private mutating func dots() throws(WireError) -> [Dot] {
        try all("replaces", most: limits.replacedDots) { (reader: inout ProtoReader) throws(WireError) in
            Dot(at: try reader.address(), place: try reader.value("place"))
        }
    }

    private mutating func address() throws(WireError) -> LogAddress {
        let author: UInt32 = try value("author")
        let index = try varint()
        guard author > 0, author < 1 << 23, index > 0, index < 1 << 40 else { throw .outOfRange("dot") }
        return LogAddress(author: AuthorNumber(author), index: index)
    }

    private mutating func content(_ tag: Tag, depth: Int) throws(WireError) -> Value {
        switch (tag.field, tag.form) {
        case (3, ProtoWriter.lengthForm): return .text(try text())
        case (4, ProtoWriter.varintForm): return .integer(try value("integer"))
        case (5, ProtoWriter.lengthForm): return try decimal()
        case (6, ProtoWriter.varintForm): return .day(try value("day"))
        case (7, ProtoWriter.varintForm): return .time(try value("time"))
        case (8, ProtoWriter.varintForm): return .flag(try value("flag"))
        case (9, ProtoWriter.lengthForm): return .group(try members(depth: depth + 1))
        case (10, ProtoWriter.varintForm):
            guard try value("flag") else { throw .notCanonical }
            return .unknown
        default: throw .unknownField(tag.field, of: "Write")
        }
    }

    private mutating func decimal() throws(WireError) -> Value {
        try nested { (reader: inout ProtoReader) throws(WireError) in
            var unscaled: Int64 = 0
            var scale: UInt8 = 0
            var latest = 0
            while let tag = try reader.next() {
                reader.note(tag, after: &latest)
                switch (tag.field, tag.form) {
                case (1, ProtoWriter.varintForm): unscaled = try reader.present("number")
                case (2, ProtoWriter.varintForm): scale = try reader.present("scale")
                default: throw .unknownField(tag.field, of: "Decimal")
                }
            }
            // 10^18 is the largest power of ten in 64 bits.
            guard scale <= 18 else { throw .outOfRange("scale") }
            return .decimal(unscaled: unscaled, scale: scale)
        }
    }

    private mutating func members(depth: Int) throws(WireError) -> [Value.Member] {
        guard depth <= limits.groupDepth else { throw .tooLarge("groups within groups", limit: limits.groupDepth) }
        return try nested { (reader: inout ProtoReader) throws(WireError) in
            var members: [Value.Member] = []
            while let tag = try reader.next() {
                guard tag.field == 1, tag.form == ProtoWriter.lengthForm else {
                    throw .unknownField(tag.field, of: "Group")
                }
                guard members.count < Limits.writes else { throw .tooLarge("group", limit: Limits.writes) }
                members.append(try reader.member(depth: depth))
            }
            return members
        }
    }

    private mutating func member(depth: Int) throws(WireError) -> Value.Member {
        try nested { (reader: inout ProtoReader) throws(WireError) in
            var field: FieldNumber = 0
            var value: Value?
            var latest = 0
            while let tag = try reader.next() {
                reader.note(tag, after: &latest)
                if tag.field == 1, tag.form == ProtoWriter.varintForm {
                    field = try reader.present("field")
                } else {
                    value = try reader.content(tag, depth: depth)
                }
            }
            guard let value else { throw .missing("value") }
            return Value.Member(field: field, value: value)
        }
    }
}
