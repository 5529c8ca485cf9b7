import Basics

/// Selects the corrections whose unwritten content can still cause a conflict (`RecordMerge.markStatements`).
///
/// A correction leaves the selection once the amendments that refer to it directly have settled all that it states.
struct OpenStatements {
    private struct Statement {
        var position: Int
        var sender: Substring
        var isWholeCard: Bool
        /// Complete lists and omitted fields that are not settled.
        var lists: [FieldNumber]
        var omitted: [FieldNumber]

        var isOpen: Bool { isWholeCard || !lists.isEmpty || !omitted.isEmpty }
    }

    private var statements: [LogAddress: Statement] = [:]

    /// - Parameters:
    ///   - position: position of the amendment in causal order.
    ///   - isOfOpener: true if its sender has opened the record.
    mutating func add(
        _ amendment: RecordMerge.Document, at position: Int, isOfOpener: Bool,
        shape: (FieldNumber) -> RecordMerge.Shape
    ) {
        for write in amendment.writes where !statements.isEmpty {
            for dot in write.replaces {
                guard var statement = statements[dot.at] else { continue }
                if amendment.marks?.isWholeCard == true, amendment.sender == statement.sender {
                    (statement.isWholeCard, statement.lists) = (false, [])
                }
                statement.lists.removeAll { amendment.settles($0, as: shape($0)) }
                statement.omitted.removeAll { amendment.settles($0, as: shape($0)) }
                statements[dot.at] = statement.isOpen ? statement : nil
            }
        }
        guard isOfOpener, amendment.source.act == .correct, let marks = amendment.marks else { return }
        let statement = Statement(
            position: position, sender: amendment.sender, isWholeCard: marks.isWholeCard, lists: marks.lists,
            omitted: marks.omitted)
        if statement.isOpen { statements[amendment.source.at] = statement }
    }

    /// Returns the positions of the selected corrections, ascending.
    ///
    /// - Parameter isSequential: true if no two corrections are concurrent. Only an omission is then a conflict.
    func positions(isSequential: Bool) -> [Int] {
        statements.values.filter { !isSequential || !$0.omitted.isEmpty }.map(\.position).sorted()
    }
}
