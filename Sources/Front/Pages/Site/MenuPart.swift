import Law

/// Pages that share one entry of a long menu.
enum MenuGroup: Hashable, Sendable, CaseIterable {
    case persons, oversight, figures

    /// Group of an entry with this place; nil for the entries of the daily work, which always stay visible.
    init?(place: Int) {
        switch place {
        case 100..<140: self = .persons
        case 140..<200: self = .oversight
        case 300..<400: self = .figures
        default: return nil
        }
    }

    var labels: Labels {
        switch self {
        case .persons:
            Labels(en: "Persons and registers", kk: "Адамдар және есепке алу", ru: "Лица и учёты")
        case .oversight: Labels(en: "Oversight", kk: "Бақылау", ru: "Контроль")
        case .figures: Labels(en: "Reports", kk: "Есептер", ru: "Отчёты")
        }
    }
}

/// Part of the main menu: one page, or a group that opens. A group needs no script and works with the keyboard.
enum MenuPart: Hashable, Sendable {
    case page(MenuItem)
    case group(MenuGroup, [MenuItem])

    /// Number of parts that fit into one row of a usual window in every language.
    private static let most = 9

    /// Joins pages to groups, the last group first, until the menu fits into one row.
    static func parts(of menu: [MenuItem]) -> [MenuPart] {
        var closed: Set<MenuGroup> = []
        var count = menu.count
        for group in MenuGroup.allCases.reversed() where count > most {
            let size = menu.count { $0.group == group }
            guard size > 1 else { continue }
            closed.insert(group)
            count -= size - 1
        }
        var parts: [MenuPart] = []
        for item in menu {
            guard let group = item.group, closed.contains(group) else {
                parts.append(.page(item))
                continue
            }
            // The pages of a group are neighbours, because their places are.
            if case .group(group, let items)? = parts.last {
                parts[parts.count - 1] = .group(group, items + [item])
            } else {
                parts.append(.group(group, [item]))
            }
        }
        return parts
    }

    func html(in language: Language) -> HTML {
        switch self {
        case .page(let item):
            let current: HTML = " aria-current=\"page\""
            let address = "/\(language.rawValue)/\(item.path)"
            return "<li><a href=\"\(address)\"\(current, if: item.isCurrent)>\(item.label[language])</a></li>"
        case .group(let group, let items):
            let current: HTML = " aria-current=\"true\""
            let isCurrent = items.contains(where: \.isCurrent)
            let name: HTML = "<summary\(current, if: isCurrent)>\(group.labels[language])</summary>"
            let pages = items.map { MenuPart.page($0).html(in: language) }
            return "<li><details name=\"menu\">\(name)<ul>\(pages)</ul></details></li>"
        }
    }
}
