/// A workbook that a test builds: its parts in a zip file without compression.
package struct BuiltWorkbook {
    package var workbook = #"<workbookPr/><sheets><sheet name="Лист1" sheetId="1" r:id="r1"/></sheets>"#
    package var sheets = [""]
    package var strings: String?
    package var styles: String?

    package init() {}

    package var bytes: [UInt8] { Self.zip(parts) }

    package var parts: [(name: String, bytes: [UInt8])] {
        let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
        func relation(_ id: String, _ type: String, _ target: String) -> String {
            #"<Relationship Id="\#(id)" Type="\#(office)/\#(type)" Target="\#(target)"/>"#
        }
        var relations = ""
        var parts: [(String, String)] = []
        for (place, sheet) in sheets.enumerated() {
            relations += relation("r\(place + 1)", "worksheet", "worksheets/sheet\(place + 1).xml")
            parts.append(("xl/worksheets/sheet\(place + 1).xml", "<worksheet>\(sheet)</worksheet>"))
        }
        if let strings {
            relations += relation("s", "sharedStrings", "/xl/sharedStrings.xml")
            parts.append(("xl/sharedStrings.xml", "<sst>\(strings)</sst>"))
        }
        if let styles {
            relations += relation("t", "styles", "styles.xml")
            parts.append(("xl/styles.xml", "<styleSheet>\(styles)</styleSheet>"))
        }
        parts.append(("xl/workbook.xml", "<?xml version=\"1.0\"?><workbook>\(workbook)</workbook>"))
        parts.append(("xl/_rels/workbook.xml.rels", "<Relationships>\(relations)</Relationships>"))
        let root = relation("r1", "officeDocument", "xl/workbook.xml")
        parts.append(("_rels/.rels", "<Relationships>\(root)</Relationships>"))
        return parts.map { ($0.0, Array($0.1.utf8)) }
    }

    /// - Parameter isZip64: true to store all sizes and positions as programs do that write a file in one pass.
    package static func zip(_ parts: [(name: String, bytes: [UInt8])], isZip64: Bool = false) -> [UInt8] {
        var file: [UInt8] = []
        var directory: [UInt8] = []
        func short(_ number: Int, _ width: Int) -> [UInt8] { little(isZip64 ? -1 : number, width) }
        for (name, bytes) in parts {
            let large = [little(1, 2), little(24, 2)] + [bytes.count, bytes.count, file.count].map { little($0, 8) }
            let extra = isZip64 ? Array(large.joined()) : []
            let common = [
                little(20, 2), little(0, 8), little(Int(checksum(bytes)), 4), short(bytes.count, 4),
                short(bytes.count, 4), little(name.utf8.count, 2), little(extra.count, 2),
            ].flatMap { $0 }
            let names = Array(name.utf8) + extra
            directory += [little(0x0201_4B50, 4), little(20, 2), common, little(0, 2), little(0, 8)].joined()
            directory += short(file.count, 4) + names
            file += [little(0x0403_4B50, 4), common, names, bytes].joined()
        }
        let record = [
            little(0x0606_4B50, 4), little(44, 8), little(45, 4), little(0, 8), little(parts.count, 8),
            little(parts.count, 8), little(directory.count, 8), little(file.count, 8),
            little(0x0706_4B50, 4), little(0, 4), little(file.count + directory.count, 8), little(1, 4),
        ]
        let end = [
            little(0x0605_4B50, 4), little(0, 4), short(parts.count, 2), short(parts.count, 2),
            short(directory.count, 4), short(file.count, 4), little(0, 2),
        ]
        return file + directory + ((isZip64 ? record : []) + end).joined()
    }

    private static func little(_ number: Int, _ width: Int) -> [UInt8] {
        (0..<width).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }

    private static func checksum(_ bytes: [UInt8]) -> UInt32 {
        var sum: UInt32 = 0xFFFF_FFFF
        for byte in bytes {
            sum ^= UInt32(byte)
            for _ in 0..<8 { sum = sum & 1 == 1 ? sum >> 1 ^ 0xEDB8_8320 : sum >> 1 }
        }
        return ~sum
    }
}
