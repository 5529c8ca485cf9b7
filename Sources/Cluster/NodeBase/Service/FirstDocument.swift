package import Law
package import Records

/// Search values for a record: time, sender and numbers of its first document.
package struct FirstDocument: Hashable, Sendable {
    /// Time of registration in Unix milliseconds; nil in a search that ignores the time.
    package var milliseconds: UInt64?
    package var day: Day?
    package var sender: String?
    /// Id that the sender gave the document.
    package var document: String?
    package var caseNumber: String?
    /// Other numbers by which people find the card, such as the registration number.
    package var numbers: [String]
    var isZero = false

    package init(
        day: Day? = nil, sender: String? = nil, document: String? = nil, caseNumber: String? = nil,
        numbers: [String] = []
    ) {
        self.numbers = numbers
        self.day = day
        self.sender = sender
        self.document = document
        self.caseNumber = caseNumber
    }

    /// - Parameter opened: content of the opened blocks of the entry. Numbers can be there.
    package init(_ document: DocumentEntry, opened: [Write], at stamp: Stamp, _ catalogue: Catalogue) {
        self.init(
            day: Day(milliseconds: stamp.milliseconds), sender: document.sender, document: document.document)
        milliseconds = stamp.milliseconds
        isZero = document.act == .zero
        guard let kind = catalogue.edition(on: document.edition).kind(document.kind) else { return }
        for write in document.writes + opened {
            guard case .text(let text)? = write.value, let field = kind.field(write.field), field.placement == .clear
            else { continue }
            if field.role == .caseNumber {
                caseNumber = text
            } else if field.isKey, case .text = field.type {
                numbers.append(text)
            }
        }
    }

    var isAny: Bool { self == FirstDocument() }

    /// True if a record matches these search values. The day must match the first document, every other value any
    /// document. Letters that look alike count as equal, and so do case numbers with and without dashes.
    package func admits(_ documents: [FirstDocument]) -> Bool {
        func same(_ wanted: String?, _ found: String?) -> Bool {
            wanted.map { LookAlikes.readSame($0, found ?? "") } ?? true
        }
        let id = document.map { LegacyNumber.id($0) ?? $0 }
        return (day == nil || day == documents.first?.day)
            && documents.contains { same(sender, $0.sender) && same(id, $0.document) }
            && numbers.allSatisfy { wanted in
                documents.contains { document in
                    document.numbers.contains { WrittenNumbers.compared($0) == WrittenNumbers.compared(wanted) }
                }
            }
            && documents.contains { document in
                caseNumber.map { wanted in
                    WrittenNumbers.compared(wanted) == WrittenNumbers.compared(document.caseNumber ?? "")
                } ?? true
            }
    }

    /// Returns the values of a record's first document, with the case number from its latest document that states one.
    package init(_ documents: [FirstDocument]) {
        self = documents.first ?? FirstDocument()
        let latest = documents.filter { $0.caseNumber != nil }.max { ($0.milliseconds ?? 0) < ($1.milliseconds ?? 0) }
        caseNumber = latest?.caseNumber
    }
}
