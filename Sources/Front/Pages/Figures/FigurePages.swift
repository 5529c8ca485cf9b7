/// Pages for report forms, collections and due dates.
enum FigurePages {
    static let all: [any Page] = [
        FormList(), FormChoice(), FormOfPeriod(), FormSheetPage(), FilingForm(), DueDates(),
        CollectionList(), CollectionOfPeriod(),
    ]
}
