import Foundation

/// Question on the terminal whose answer the terminal does not show, such as a password.
package enum SecretPrompt {
    /// Ctrl-C as a character.
    private static let interrupt: UInt8 = 3

    /// Asks on stderr and reads one line from stdin.
    ///
    /// - Returns: the line without its end; nil if stdin is no terminal, or if the user ended the input.
    package static func ask(_ question: String) -> String? {
        var shown = termios()
        guard tcgetattr(STDIN_FILENO, &shown) == 0 else { return nil }
        var hidden = shown
        // A signal from the keyboard would end the program and leave the terminal without echo. Ctrl-C therefore ends
        // the line instead, and the signal follows once the terminal is restored.
        hidden.c_lflag &= ~tcflag_t(ECHO | ISIG)
        withUnsafeMutableBytes(of: &hidden.c_cc) { $0[Int(VEOL)] = interrupt }
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden)
        Console.write(Array("\(DisplayText.printable(question)): ".utf8), to: STDERR_FILENO)
        let line = readLine()
        tcsetattr(STDIN_FILENO, TCSANOW, &shown)
        Console.write([UInt8(ascii: "\n")], to: STDERR_FILENO)
        if line.last == interrupt { kill(getpid(), SIGINT) }
        return line.last == UInt8(ascii: "\n") ? String(decoding: line.dropLast(), as: UTF8.self) : nil
    }

    /// Reads one line from the terminal, with its end. Returns an empty line at the end of the input.
    private static func readLine() -> [UInt8] {
        var line = [UInt8](repeating: 0, count: 4096)
        while true {
            let count = read(STDIN_FILENO, &line, line.count)
            if count >= 0 { return Array(line.prefix(count)) }
            if errno != EINTR { return [] }
        }
    }
}
