package import Contract
import Terminal

/// Texts about the derivation of the registers after an upgrade or an edition.
package enum DerivationText {
    /// Returns the note under an answer.
    ///
    /// - Parameter percent: part of the work that is done; nil if none is left.
    package static func note(_ percent: UInt64?) -> String {
        percent.map {
            "\nThe centre derives the registers again by its present rules: \($0) % is done. "
                + "Until the end, entries can be missing or out of date."
        } ?? ""
    }

    /// Returns a row of a node's status for each pass.
    package static func rows(_ passes: [DerivationPassAnswer]) -> [(name: String, text: String)] {
        passes.map { pass in
            let time = pass.remainingSeconds.map { "about \(DisplayText.age($0)) left" } ?? "time left not known yet"
            let name = pass.pass == .search ? "search registers" : "other registers"
            return (name, "\(pass.percent) % derived again, \(time)")
        }
    }

    /// Returns a line of the cluster's status for each pass, with what waits for it.
    package static func passes(_ passes: [DerivationPassAnswer]) -> String {
        zip(passes, rows(passes)).map { pass, row in
            let waiting = pass.pass == .search ? "no check says \"Not wanted\"" : "no certificate is issued"
            return "\n\(row.name): \(row.text). Until then, \(waiting)."
        }.joined()
    }
}
