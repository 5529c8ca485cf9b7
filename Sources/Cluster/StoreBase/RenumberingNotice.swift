/// Notice to a territory that a document has lost its confirmed number, because a reset centre assigned it again.
package struct RenumberingNotice: Hashable, Sendable {
    package static let code = "renumbered"

    package var index: UInt64
    package var formerNumber: String
    /// Author of the document, and the leader's time in Unix milliseconds. A stored notice can lack both.
    package var author: UInt32?
    package var milliseconds: UInt64?

    package init(index: UInt64, formerNumber: String) { (self.index, self.formerNumber) = (index, formerNumber) }

    package init?(text: String) {
        let words = text.split { " ,;".contains($0) }
        guard words.count >= 10, let index = UInt64(words[1]) else { return nil }
        self.init(index: index, formerNumber: String(words[5]))
        if words.count == 12 { (author, milliseconds) = (UInt32(words[10]), UInt64(words[11])) }
    }

    /// Start of the texts about one log index, or about all.
    package static func prefix(index: UInt64?) -> String { "entry " + (index.map { "\($0) " } ?? "") }

    /// Stored form, which must not be reworded.
    package var text: String {
        let sentence = Self.prefix(index: index) + "was told number \(formerNumber), which another has now"
        guard let author, let milliseconds else { return sentence }
        return "\(sentence); \(author) \(milliseconds)"
    }
}
