import Law
@testable import NodeBase
@testable import Records
import Testing

/// Origins that a correction names for the persons of a list.
struct CorrectedPersonTests {
    private let kind: CardKind
    private let list: Field

    init() throws {
        kind = try #require(try Catalogue.embedded().newest.kind("CR-3"))
        list = try #require(kind.field(path: "per_person"))
    }

    private func person(_ iin: String, _ surname: String) throws -> Value {
        let members = try [("iin", iin), ("surname", surname), ("name", "Асел")].map { name, text in
            Value.Member(field: try #require(list.members.first { $0.path == name }).number, value: .text(text))
        }
        return .group(members.sorted { $0.field < $1.field })
    }

    @Test func aCorrectedPersonNamesTheEarlierElementAndANewOneDoesNot() throws {
        let at = LogAddress(author: AuthorNumber(4), index: 1)
        let persons = try [person("850707100017", "Абенова"), person("520314100012", "Омарова")]
        var state = RecordState()
        let source = RecordState.Source(at: at, act: .register, stamp: Stamp(milliseconds: 1), suspect: false)
        let writes = persons.enumerated().map { Write(field: list.number, place: UInt16($0), value: $1) }
        state.apply(source, clear: [], opened: writes)
        let shown = state.view { kind.field($0)?.accumulates ?? false }
        let corrected = try person("850707100017", "Әбенова")
        let another = try person("010140000017", "Ким")
        let changes =
            persons.map { Change.remove(list.number, $0) } + [another, corrected].map { Change.add(list.number, $0) }
        let named = kind.namingOrigins(try shown.correction(changes), in: shown)
        #expect(named.first { $0.value == corrected }?.replaces == [Dot(at: at, place: 0)])
        #expect(named.first { $0.value == another }?.replaces.isEmpty == true)
        #expect(named.filter { $0.value == nil }.map(\.replaces.count) == [1, 1], "removals stay as they were")

        let earlier = (2...4).map { Dot(at: LogAddress(author: AuthorNumber(4), index: $0), place: 1) }
        let origins = [Dot(at: at, place: 0): [earlier[0]], earlier[0]: [earlier[1], earlier[2]]]
        let all = kind.namingOrigins(try shown.correction(changes), in: shown, earlier: origins)
        #expect(all.first { $0.value == corrected }?.replaces == [Dot(at: at, place: 0)] + earlier)
    }
}
