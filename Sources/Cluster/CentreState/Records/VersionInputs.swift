import Accounts
import Law
import Records

/// Reference to an immutable part of the law, compared by identity. It keeps the object, so no other gets its address.
struct SameObject<Object: AnyObject & Sendable>: Equatable, Sendable {
    let object: Object

    static func == (one: Self, other: Self) -> Bool { one.object === other.object }
}

/// Inputs of `AccountRules.openingClaims` besides the values of a version. It is the key of the cached results.
struct OpeningInputs: Equatable, Sendable {
    /// The record's edition, then all editions. A dry run or an older reader can have another catalogue.
    private let editions: [SameObject<Edition>]
    private let kind: String
    private let reference: String
    private let accounted: Day
    private let legacyDay: Day?

    init(_ record: AccountRecord, _ edition: Edition, of catalogue: Catalogue) {
        editions = ([edition] + catalogue.editions).map { SameObject(object: $0) }
        (kind, reference, accounted, legacyDay) = (record.kind, record.reference, record.accounted, record.legacyDay)
    }
}

/// Parts of a record that decide what is held of its earlier versions (`CentrePreparer.holds(of:of:)`). It is the key
/// of the cached results.
struct HoldingInputs: Equatable, Sendable {
    private let kind: SameObject<CardKind>
    private let editions: [SameObject<Edition>]
    private let isNotice: Bool
    private let isJudged: Bool
    private let received: Day
    private let rows: [HoldRow]
    /// The fields that have values, if a block is destroyed or unreadable.
    private let readFields: Set<FieldNumber>?

    init(_ record: DescribedRecord, isNotice: Bool) {
        kind = SameObject(object: record.kind)
        editions = [record.edition, record.judgingEdition].map { SameObject(object: $0) }
        self.isNotice = isNotice
        isJudged = record.isCounted && record.isOpened
        received = record.received
        rows = record.holdRows.map(\.effect)
        readFields = record.isPartial ? Set(record.written.all.map(\.field)) : nil
    }
}
