/// Reason for which an order closed the seats of a territory.
///
/// The centre stores the reason as a sentence and sends it to the closed node. The node parses it to tell its operator
/// the next step.
package enum SeatClosure: Hashable, Sendable {
    /// The office was closed. `successor` holds its records; empty if no office does.
    case body(territory: String, act: String, successor: String)
    /// The office has another node.
    case node(territory: String, act: String)

    /// Way in which the log of a closed office's node has ended. The text follows the act, so that older programs can
    /// parse the sentence.
    package enum Ending: String, Sendable, CaseIterable {
        /// The node has stopped registering, and the centre has its last entry.
        case drained = " (all entries delivered)"
        /// An order has given up the entries that the centre lacks.
        case abandoned = " (undelivered entries abandoned)"
    }

    package var isOfOffice: Bool { if case .body = self { true } else { false } }

    /// Nil while the node can have entries that the centre still needs, and for a replaced node.
    package var ending: Ending? {
        guard case .body(_, let act, _) = self else { return nil }
        return Ending.allCases.first { act.hasSuffix($0.rawValue) }
    }

    /// True if the centre may accept the log again. A replaced node can be stolen, so it stays shut out.
    package var isResumable: Bool { isOfOffice && ending != .abandoned }

    private static let closed = " was closed by "
    private static let replaced = " goes on with another node by "
    private static let holds = " holds its records"

    package var sentence: String {
        switch self {
        case .body(let territory, let act, let successor):
            territory + Self.closed + act + (successor.isEmpty ? "" : "; \(successor)\(Self.holds)")
        case .node(let territory, let act): territory + Self.replaced + act
        }
    }

    /// Returns nil for any other sentence.
    package init?(_ sentence: String) {
        if let (territory, act) = Self.parts(of: sentence, around: Self.replaced) {
            self = .node(territory: territory, act: act)
        } else if let (territory, rest) = Self.parts(of: sentence, around: Self.closed) {
            // The number of the order can contain a semicolon, too.
            guard rest.hasSuffix(Self.holds), let end = rest.lastIndex(of: ";") else {
                self = .body(territory: territory, act: rest, successor: "")
                return
            }
            let successor = rest[end...].dropFirst(2).dropLast(Self.holds.count)
            self = .body(territory: territory, act: String(rest[..<end]), successor: String(successor))
        } else {
            return nil
        }
    }

    /// Splits a sentence at `words`, which follow the code of a territory.
    private static func parts(of sentence: String, around words: String) -> (String, String)? {
        guard let space = sentence.firstIndex(of: " "), sentence[space...].hasPrefix(words) else { return nil }
        return (String(sentence[..<space]), String(sentence[space...].dropFirst(words.count)))
    }
}
