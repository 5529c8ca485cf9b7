import Basics
import Records
import Testing
import Wire

extension Samples {
    static let officer: Officer = {
        var officer = Officer(
            login: "a.serikova", name: "Серикова Айгуль", post: "registrar", body: "City office", role: "registrar",
            territory: "KZ-75", deputyFor: "b.omarov", from: Day(20_500), to: Day(20_600))
        officer.isDisabled = true
        officer.credential = [1, 2]
        officer.certificateKey = [3, 4]
        officer.tokens = [AgencyToken(hash: [5, 6], sender: "POLICE-75", to: Day(20_590))]
        officer.revision = 4
        return officer
    }()

    /// Decisions of the third level.
    static let officerDecisions: [(name: String, matter: Decision.Matter)] = [
        ("decision-officer", .officer(OfficerChange(.token, officer))),
        ("decision-officers-required", .setting(.requiresOfficers, isOn: true)),
        (
            "decision-approval-asked",
            .approval(
                .asked(
                    Approval(
                        number: 3, operation: "changeMembers", role: "operator", officer: "officer:d.akhmetov",
                        request: [7, 8], until: Day(20_507))))
        ),
        ("decision-approval-given", .approval(.given(number: 3))),
        ("decision-approval-withdrawn", .approval(.withdrawn(number: 3))),
    ]
}

struct OfficerCodecTests {
    /// Returns kind and matter of a decision from the bytes of its entry.
    private static func parts(_ matter: Decision.Matter) -> (kind: UInt32, bytes: [UInt8]) {
        let control = ProtoFields(EntryCodec.encode(Samples.decided(matter)))[5]
        let decision = ProtoFields(ProtoFields(control)[4])
        return (UInt32(decision.number(5)), decision[6])
    }

    private static func decoded(kind: UInt32, _ bytes: [UInt8]) throws -> Entry {
        try EntryCodec.decode(EntryCodec.encode(Samples.decided(.unknown(kind: kind, bytes: bytes))))
    }

    @Test(arguments: OfficerChange.Verb.allCases) func anOfficerWithoutOptionalValuesReadsBack(verb: OfficerChange.Verb)
        throws
    {
        let least = Officer(login: "a", name: "", post: "", body: "", role: "auditor", territory: "", from: Day(0))
        let entry = Samples.decided(.officer(OfficerChange(verb, least)))
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }

    /// A program of an earlier level does not know kinds 9 to 11. It stores them as bytes, sends the same entry on, and
    /// verifies the signature over the same bytes.
    @Test(arguments: Samples.officerDecisions.map(\.matter))
    func anOlderProgramKeepsTheDecisionUnchanged(matter: Decision.Matter) throws {
        let (kind, bytes) = Self.parts(matter)
        #expect((9...11).contains(kind))
        let unknown = Decision.Matter.unknown(kind: kind, bytes: bytes)
        #expect(EntryCodec.encode(Samples.decided(unknown)) == EntryCodec.encode(Samples.decided(matter)))
        func signed(_ matter: Decision.Matter) -> [UInt8] {
            DecisionCodec.signed(Decision(act: Samples.actOfBodies, matter: matter), cluster: [1])
        }
        #expect(signed(unknown) == signed(matter))
    }

    @Test func thePersonOfAnOfficerIsADecisionOfItsOwn() throws {
        let matter = Decision.Matter.officerPerson(login: "a.serikova", mark: "0a1b")
        let entry = Samples.decided(matter)
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
        let (kind, bytes) = Self.parts(matter)
        let unknown = Samples.decided(.unknown(kind: kind, bytes: bytes))
        #expect(kind == 13 && EntryCodec.encode(unknown) == EntryCodec.encode(entry))
    }

    @Test func theEndOfACertificateReadsBack() throws {
        let matter = Decision.Matter.officerCertificate(login: "a.serikova", until: Day(20_700))
        let entry = Samples.decided(matter)
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
        #expect(Self.parts(matter).kind == 17)
    }

    @Test func anUnknownFieldIsRefused() throws {
        let (kind, officer) = Self.parts(.officer(OfficerChange(.added, Samples.officer)))
        // Field 16 with the number 1.
        #expect(throws: WireError.unknownField(16, of: "OfficerChange")) {
            try Self.decoded(kind: kind, officer + [0x80, 0x01, 1])
        }
        let (step, approval) = Self.parts(.approval(.given(number: 3)))
        #expect(throws: WireError.unknownField(8, of: "Approval")) {
            try Self.decoded(kind: step, approval + [8 << 3, 1])
        }
    }

    @Test func unknownVerbsAndStepsAreRefused() {
        #expect(throws: WireError.outOfRange("verb")) { try Self.decoded(kind: 9, [0x0A, 1, 0x61]) }
        #expect(throws: WireError.outOfRange("step")) { try Self.decoded(kind: 11, [0x08, 4, 0x10, 1]) }
        #expect(throws: WireError.outOfRange("choice")) { try Self.decoded(kind: 10, [0x08, 3]) }
    }

    /// The request of an approval belongs to the first step only. Other bytes would have two forms.
    @Test func aStepWithForeignFieldsIsRefused() throws {
        let (_, asked) = Self.parts(Samples.officerDecisions[2].matter)
        #expect(throws: WireError.notCanonical) { try Self.decoded(kind: 11, [0x08, 2] + asked.dropFirst(2)) }
    }
}
