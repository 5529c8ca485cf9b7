import Contract
import Law
import Pages
import Sheets
import Terminal

/// Reader of a table of officers.
enum OfficerFile {
    /// Headings of each column: the option of `esep officer add`, then the words of the page *Officers*.
    private static let columns: [String: [String]] = [
        "login": ["логин"],
        "name": ["full name", "фио", "аты-жөні"],
        "post": ["должность", "лауазымы", "лауазым"],
        "body": ["office or body", "орган", "учреждение или орган", "мекеме немесе орган"],
        "role": ["роль", "рөлі", "рөл"],
        "territory": ["территория", "аумақ"],
        "iin": ["иин", "жсн"],
        "deputy-for": ["replaces"],
        "from": ["first day", "первый день", "алғашқы күні"],
        "to": ["last day", "последний день", "соңғы күні"],
    ]

    /// - Parameter areNew: true if the officers are added. A reset reads only login, IIN and days, so that the same
    ///   table serves both.
    static func rows(in bytes: [UInt8], areNew: Bool) throws -> [OfficerListRequest.Row] {
        let needed = areNew ? ["login", "name", "post", "body", "role"] : ["login"]
        do {
            return try NamedTable(columns: columns, needed: needed).rows(in: bytes).map { row in
                var officer = OfficerListRequest.Row(
                    login: row["login"] ?? "", from: try day("from", row), to: try day("to", row), iin: try iin(row))
                guard areNew else { return officer }
                (officer.name, officer.post, officer.body) = (row["name"], row["post"], row["body"])
                (officer.territory, officer.deputyFor) = (row["territory"], row["deputy-for"])
                officer.role = try role(row)
                return officer
            }
        } catch let fault as NamedTable.Fault {
            throw Failure(fault.what + " Nothing was changed.", remedy: fault.remedy)
        }
    }

    private static func day(_ column: String, _ row: NamedTable.Row) throws -> String? {
        guard let text = row[column] else { return nil }
        guard let day = Day(written: text) else {
            throw row.fault("\(column) is \(text), which is no day or can mean two", "Write it like 2026-03-31.")
        }
        return day.text
    }

    private static func iin(_ row: NamedTable.Row) throws -> String? {
        guard let text = row["iin"] else { return nil }
        guard let iin = Identification.number(reading: text, isOfEntity: false) else {
            throw row.fault(
                "iin has not twelve digits, or its check digit is wrong",
                "Compare it with the document. Format the column as text, or a spreadsheet drops zeros and digits.")
        }
        return iin
    }

    private static func role(_ row: NamedTable.Row) throws -> String {
        let text = row["role"] ?? ""
        let role = OfficerRole.allCases.first { role in
            ([role.rawValue] + Language.allCases.map { role.labels[$0] }).contains {
                $0.lowercased() == text.lowercased()
            }
        }
        guard let role else {
            let known = OfficerRole.allCases.map(\.rawValue).joined(separator: ", ")
            throw row.fault("there is no role \(text)", "Write one of \(known).")
        }
        return role.rawValue
    }
}
