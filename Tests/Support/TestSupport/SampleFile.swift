import Foundation

/// File of `Tests/Samples` with its right result. The command `register`, the page for files, `/v1` and the form of the
/// card must all give this result.
package struct SampleFile: CustomStringConvertible, Sendable {
    package var file: String
    /// Card kind of all rows; `auto` if each document names its own.
    package var kind = "FP-1"
    /// Territory whose node takes the cards.
    package var territory = "KZ-75"
    package var accepted = 1
    /// Expected values of the first card by dotted path.
    package var read: [String: String] = [:]
    /// Expected problems of the first refused document, each as `CODE path`.
    package var refused: [String] = []
    /// Texts that explain the result.
    package var words: [String] = []
    /// Expected exit status of the command if no document is accepted or refused.
    package var emptyStatus: Int32 = 1
    /// Value of `--skip` without which the command refuses the file.
    package var skip: String?

    package static func named(_ file: String) -> SampleFile { SampleFile(file: file) }

    package var description: String { file }

    package var bytes: [UInt8] {
        get throws { try TestFile.bytes(Repository.root.appendingPathComponent("Tests/Samples/\(file)").path) }
    }

    private static let offence = [
        "event_date": "2026-12-02", "victim_minor": "0", "damage.amount": "185000.50", "case_no": "267500031000017",
    ]
    private static let person = [
        "person.surname": "Әбдірахманов", "person.name": "Қайрат", "settlement": "1526384",
    ]
    private static let missing = ["person.surname": "Оңғарбаев", "person.birth_date": "1981-01-13"]

    package static let all: [SampleFile] = [
        SampleFile(file: "00-clean-cr1.csv", kind: "CR-1", read: offence),
        SampleFile(file: "00-clean-fp1.csv", read: person),
        // Encodings.
        SampleFile(file: "cp1251.csv", accepted: 0, words: ["Line 2", "CSV UTF-8"]),
        SampleFile(file: "utf16.csv", read: person), SampleFile(file: "utf16.txt", read: person),
        SampleFile(file: "bom.ndjson", kind: "auto", accepted: 2, read: person),
        // Damage by spreadsheets.
        SampleFile(
            file: "question-marks.csv", accepted: 0, refused: ["D006 person.surname", "D006 person.name"],
            words: ["?бдірахманов", "letters are lost"]),
        SampleFile(
            file: "case-number-exponent.csv", kind: "CR-1", accepted: 0, refused: ["D006 case_no"],
            words: ["2,675E+14", "format the column as text"]),
        SampleFile(
            file: "leading-zero-lost.csv", accepted: 0, refused: ["D006 person.id_document.number"],
            words: ["fewer than 9 digits"]),
        SampleFile(
            file: "iin-exponent.csv", accepted: 0, refused: ["V101 person.iin"],
            words: ["8,50707E+11", "format the column as text"]),
        // Values.
        SampleFile(file: "excel-russian.csv", kind: "CR-1", read: offence),
        SampleFile(file: "excel-true.csv", kind: "CR-1", read: offence),
        SampleFile(file: "spaces.csv", read: person), SampleFile(file: "space-after-text.csv", read: person),
        SampleFile(file: "unknown-in-words.csv", accepted: 0, refused: ["V105 person.surname"]),
        SampleFile(file: "null-and-quoted-number.ndjson", kind: "auto", accepted: 2, read: person),
        SampleFile(file: "nbsp-in-case-number.csv", kind: "CR-1", read: ["case_no": "267500031000018"]),
        // Layout of the table.
        SampleFile(file: "title-row.csv", kind: "CR-1", read: offence),
        SampleFile(file: "empty-column.csv", kind: "CR-1", read: offence),
        SampleFile(file: "header-case.csv", read: person), SampleFile(file: "header-russian.csv", read: person),
        SampleFile(file: "mac-line-ends.csv", read: person),
        SampleFile(file: "latin-letter.csv", read: ["person.surname": "Cафронов"]),
        SampleFile(file: "article-columns.csv", kind: "CR-1", read: offence),
        SampleFile(file: "articles-in-one-cell.csv", kind: "CR-1", read: offence),
        SampleFile(file: "quote-in-cell.csv", kind: "CR-1", read: ["case_body": "ТОО \"Самұрық\""]),
        // Types of files.
        SampleFile(file: "array.json", kind: "auto", accepted: 2, read: person),
        SampleFile(file: "pretty.json", kind: "auto", read: person), SampleFile(file: "csv-named.txt", read: person),
        SampleFile(
            file: "march.xlsx", kind: "CR-1", accepted: 5, read: ["damage.amount": "185000.00", "region": "KZ-75"]),
        SampleFile(
            file: "april.ods", kind: "CR-1", accepted: 5, read: ["damage.amount": "185000.00", "region": "KZ-75"]),
        SampleFile(file: "march.csv.zip", kind: "CR-1", accepted: 0, words: ["archive", "Unpack"]),
        SampleFile(file: "from-1c.xlsx", kind: "MS-1", accepted: 3, read: missing),
        SampleFile(file: "backslashes.xlsx", kind: "MS-1", accepted: 3, read: missing),
        // Types and formats of cells.
        SampleFile(
            file: "formula-zero.xlsx", kind: "CR-1", accepted: 0,
            refused: ["D006 victims_count", "D006 damage.amount"],
            words: ["formula that no spreadsheet has calculated"]),
        SampleFile(file: "true-in-words.xlsx", kind: "RA-1", accepted: 3, read: ["alcohol": "1"]),
        SampleFile(
            file: "number-became-date.xlsx", kind: "AD-1", accepted: 0, refused: ["D006 case_no"],
            words: ["has made a date"]),
        SampleFile(
            file: "year-only.xlsx", kind: "MS-1", accepted: 0, refused: ["D006 person.birth_date"],
            words: ["makes such a date of a year"]),
        SampleFile(file: "masks.xlsx", kind: "MS-1", accepted: 2, read: ["person.id_document.number": "FA0123456"]),
        SampleFile(file: "inline-and-value.xlsx", kind: "MS-1", accepted: 3, read: missing),
        SampleFile(
            file: "sums.xlsx", kind: "CR-1", accepted: 3, read: ["damage.amount": "185000.33"],
            refused: ["D006 damage.amount"], words: ["«$1200.00»", "KZT"]),
        // Values from programs.
        SampleFile(
            file: "birthdays-in-utc.ndjson", kind: "auto", accepted: 0, refused: ["D002 person.birth_date"],
            words: ["1985-07-06 or 1985-07-07"]),
        SampleFile(
            file: "through-pandas.csv", kind: "AD-1", accepted: 2, read: ["case_no": "267500031000910"],
            refused: ["V009 case_no"]),
        // Cards in several rows, sheets and columns.
        SampleFile(file: "merged-card.xlsx", kind: "CR-1", accepted: 2, words: ["part of the card above them: 3."]),
        SampleFile(file: "continued-card.xlsx", kind: "CR-1", accepted: 2, words: ["part of the card above them: 3."]),
        SampleFile(file: "two-sheets.xlsx", kind: "MS-1", accepted: 5, refused: ["V102 person.iin"]),
        SampleFile(file: "own-columns.csv", kind: "auto", words: ["«Столбец19» is left out"]),
        // A program exports a file every day, also if there are no cards.
        SampleFile(file: "empty.csv", accepted: 0, words: ["no cards", "0 bytes"], emptyStatus: 0),
        SampleFile(file: "header-only.csv", accepted: 0, words: ["no cards"], emptyStatus: 0),
        // Cards of ordinary people that earlier releases refused, or understood wrongly.
        SampleFile(file: "midnight-in-almaty.ndjson", kind: "auto", read: ["case_no": "267500031000711"]),
        SampleFile(
            file: "one-name.ndjson", kind: "auto", territory: "KZ-39", read: ["person.surname": "Suharjono"]),
        SampleFile(
            file: "joint-surname.ndjson", kind: "auto", territory: "KZ-39",
            read: ["person.surname": "Сәдуақасова-Ким"]),
        SampleFile(file: "three-men-one-birthday.ndjson", kind: "auto", territory: "KZ-39", accepted: 3),
        SampleFile(file: "reported-twice-1.ndjson", kind: "auto", territory: "KZ-39"),
        SampleFile(file: "reported-twice-2.ndjson", kind: "auto"),
        SampleFile(file: "reported-twice-found.ndjson", kind: "auto", territory: "KZ-39"),
        // Two of its three rows are hidden.
        SampleFile(
            file: "filtered-rows.xlsx", kind: "MS-1", territory: "KZ-39", read: ["person.surname": "Қуанышева"],
            skip: "hidden-rows,hidden-columns"),
    ]
}
