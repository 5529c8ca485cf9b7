package import Law

extension Problem {
    /// Creates the problem V014: the control totals differ from the content.
    ///
    /// - Parameter stored: number of documents of the batch that were stored; nil if the batch was only checked.
    package init(controlTotals differences: [String], stored: Int?) {
        let found = differences.joined(separator: "; ")
        let (en, kk, ru) =
            stored.map {
                (
                    "\($0) documents of the batch are registered", "топтаманың \($0) құжаты нөмірімен тіркелген",
                    "\($0) из пакета зарегистрированы под своими номерами"
                )
            } ?? ("nothing of the batch is stored", "топтамадан ештеңе сақталмады", "из пакета ничего не сохранено")
        self.init(
            code: "V014", path: "",
            message: Labels(
                en: "the control totals differ from the content: \(found); \(en)",
                kk: "бақылау қорытындылары мазмұнға сәйкес емес: \(found); \(kk)",
                ru: "контрольные итоги расходятся с содержанием: \(found); \(ru)"),
            remedy: Labels(
                en: "count again, or send the missing documents; registered ones count as repeats",
                kk: "қайта санаңыз не жетіспейтін бөлігін жіберіңіз: тіркелгені қайталау болып саналады",
                ru: "пересчитайте или передайте недостающее: зарегистрированное вернётся как повтор"))
    }
}
