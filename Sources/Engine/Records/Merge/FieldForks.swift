import Basics

/// Selects the fields in which `FieldEdits` can find a conflict. Such a field has a removal. It also has a dot that two
/// documents replace, or a list that a whole card overwrites.
struct FieldForks {
    private struct Edits {
        /// Positions of the amendments that write the field.
        var amendments: [Int] = []
        /// Position of the last document that replaces each dot.
        var replacers: [Dot: Int] = [:]
        var hasRemoval = false
        var isForked = false

        mutating func add(_ write: Write, at position: Int, opens: Bool) {
            for dot in write.replaces {
                let earlier = replacers.updateValue(position, forKey: dot) ?? position
                if earlier != position || dot.place == Dot.placeOfOverwriting { isForked = true }
            }
            if opens { return }
            if amendments.last != position { amendments.append(position) }
            if write.value == nil { hasRemoval = true }
        }
    }

    private var fields: [FieldNumber: Edits] = [:]

    /// - Parameter position: position of the document in causal order.
    mutating func add(_ document: RecordMerge.Document, at position: Int) {
        let opens = document.source.opens
        for write in document.writes where write.field != RecordField.cancelled && !(opens && write.replaces.isEmpty) {
            fields[write.field, default: Edits()].add(write, at: position, opens: opens)
        }
    }

    /// Returns the positions of the amendments that write a selected field; nil for any other field.
    func amendments(of field: FieldNumber) -> [Int]? {
        fields[field].flatMap { $0.hasRemoval && $0.isForked ? $0.amendments : nil }
    }
}
