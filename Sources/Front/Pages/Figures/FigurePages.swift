/// Pages for report forms, trends and due dates.
enum FigurePages {
    static let all: [any Page] = [
        FormList(), FormChoice(), FormOfPeriod(), FormSheetPage(), FilingForm(), DueDates(), TrendList(), Trends(),
        CollectionList(), CollectionOfPeriod(),
    ]
}
