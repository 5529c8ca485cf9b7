import Contract
import Testing

@testable import Admin

struct EditionChangesTests {
    private func changes(_ old: [String: String], _ new: [String: String]) -> EditionChanges {
        EditionChanges(
            from: old.map { EditionFile(name: $0.key, text: $0.value) },
            to: new.map { EditionFile(name: $0.key, text: $0.value) })
    }

    private func lines(_ old: String?, _ new: String?) -> [String] {
        changes(old.map { ["a": $0] } ?? [:], new.map { ["a": $0] } ?? [:]).changes.map {
            "\($0.place.joined(separator: "/")): \($0.before ?? "-") > \($0.after ?? "-")"
        }
    }

    @Test func onlyValuesThatDifferAreNamed() {
        let old = #"{"terms":[{"kind":"CR-4","years":5},{"kind":"AD-1","years":1}]}"#
        #expect(lines(old, old.replacing("5", with: "0")) == ["terms/CR-4/years: 5 > 0"])
        #expect(lines(old, old.replacing(",", with: " ,\n")) == [], "another layout is no change")
        #expect(lines(nil, #"{"terms":[{"kind":"CR-4","years":5}]}"#) == ["terms/CR-4: - > kind: CR-4; years: 5"])
        #expect(lines(#"{"days":[1,2]}"#, nil) == ["days: 1, 2 > -"])
        let found = changes(["a": "{}", "b": old, "edition.json": "{\"from\":1}"], ["a": "{}", "b": "no JSON"])
        #expect(found.changedFiles == ["b"] && found.changes.first?.after?.hasPrefix("SHA-256 ") == true)
    }

    @Test func aNewElementMovesNoOtherAndAnotherOrderIsAChange() {
        #expect(lines(#"[{"a":1},{"a":2}]"#, #"[{"a":0},{"a":1},{"a":2}]"#) == ["№ 1: - > a: 0"])
        #expect(lines(#"[{"code":"A"},{"code":"B"}]"#, #"[{"code":"B"},{"code":"A"}]"#) == [": A, B > B, A"])
    }

    @Test func changesBeyondTheLimitAreCounted() {
        let many = (0..<EditionChanges.most + 7).map { "\"n\($0)\":1" }.joined(separator: ",")
        let found = changes([:], ["a": "{\(many)}"])
        #expect(found.changes.count == EditionChanges.most && found.leftOut == 7)
    }
}
