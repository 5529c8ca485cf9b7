/// Pages for cards: a form for every card kind, made from the catalogue.
enum CardPages {
    static let all: [any Page] = [
        ChooseKind(), NewCard(), ZeroReport(), RegisteredCard(), CorrectRecord(), CancelRecord(),
        CancelRecord(restores: true),
    ]
}
