/// Pages for report forms, queries, collections and due dates.
enum FigurePages {
    static let all: [any Page] = [
        FormList(), FormChoice(), FormOfPeriod(), FormSheetPage(), FilingForm(), DueDates(),
        CollectionList(), CollectionOfPeriod(), QueryPage(), QueryCardsPage(),
    ]
}
