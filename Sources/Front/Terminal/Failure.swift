/// Reason why a command failed, with the remedy and the exit status.
package struct Failure: Error, CustomStringConvertible {
    package var sentence: String
    package var remedy: String
    /// The exit status of the program.
    package var exit: Int32

    package init(_ sentence: String, remedy: String = "", exit: Int32 = 1) {
        // The system's words for an error, such as a full disk, bring their own full stop.
        let hasTwoStops = sentence.hasSuffix("..") && sentence.dropLast(2).last?.isLetter == true
        self.sentence = hasTwoStops ? String(sentence.dropLast()) : sentence
        self.remedy = remedy
        self.exit = exit
    }

    package var description: String { remedy.isEmpty ? sentence : "\(sentence)\n  \(remedy)" }
}
