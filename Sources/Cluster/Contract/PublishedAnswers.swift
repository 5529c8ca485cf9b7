package import Law

/// `GET /v1/published`: a page of the public list of persons.
package struct PublishedListAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PublishedList", Self.self)

    /// Entry of the list. A withdrawn entry keeps its number and has nothing else of the person.
    package struct Entry: PlainAnswer {
        /// Confirmed number of the card that proposed the publication.
        package var number: String
        /// Nil for a withdrawn entry.
        package var person: Person?
        /// Day on which the reason for the publication ended; null if it is unknown.
        package var withdrawn: String?
        /// True if the name is not shown now, and can appear later. The public must not learn the reason.
        @OptionalMember package var isWaiting: Bool

        package init(number: String, person: Person?, withdrawn: String? = nil) {
            self.number = number
            self.person = person
            self.withdrawn = withdrawn
            isWaiting = false
        }
    }

    package struct Person: PlainAnswer {
        package var name: String
        package var birthYear: UInt64?
        /// Always empty, because the rules name no fact of the verdict.
        package var facts: [Fact]
        @OptionalMember package var birthDate: String?
        /// Residence without the flat, and without the number of a private house.
        @OptionalMember package var residence: String?

        package init(name: String, birth: Day, residence: String?) {
            self.name = name
            birthYear = UInt64(birth.text.prefix(4))
            facts = []
            birthDate = birth.text
            self.residence = residence
        }
    }

    /// Field of a card, with its name and value in the language of the request.
    package struct Fact: PlainAnswer {
        package var path: String
        package var label: String
        package var value: String

        package init(path: String, label: String, value: String) {
            self.path = path
            self.label = label
            self.value = value
        }
    }

    package var entries: [Entry]
    package var next: String?
    /// Position in the centre's log before the list was read. While it is the same, no figure of a report has changed.
    @OptionalMember package var position: UInt64?
    /// True if names are missing, because the registers are being derived again.
    @OptionalMember package var isDeriving: Bool = false

    package init(entries: [Entry], next: String?, position: UInt64? = nil) {
        self.entries = entries
        self.next = next
        self.position = position
    }
}

/// `GET /v1/published/withheld`: the approved persons whom the public list does not name. Only for officers.
package struct WithheldListAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("WithheldList", Self.self)

    package struct Entry: PlainAnswer {
        /// Confirmed number of the card that proposed the publication.
        package var number: String
        package var reasons: [Reason]

        package init(number: String, reasons: [Reason]) {
            self.number = number
            self.reasons = reasons
        }
    }

    package struct Reason: PlainAnswer {
        /// Code such as `in_custody`.
        package var reason: String
        /// Description and remedy in the language of the request.
        package var text: String

        package init(reason: String, text: String) {
            self.reason = reason
            self.text = text
        }
    }

    package var entries: [Entry]
    /// Cursor of the next page. A page can be empty although it has one.
    package var next: String?

    package init(entries: [Entry], next: String?) {
        self.entries = entries
        self.next = next
    }
}
