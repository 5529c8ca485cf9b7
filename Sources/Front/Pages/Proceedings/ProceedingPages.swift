/// Pages for proceedings: the desk, steps and letters.
enum ProceedingPages {
    static let all: [any Page] = [ProceedingList(), ProceedingPage(), LetterPage(), ReleasePage()]
}
