import Basics
import Records
import Testing
import Wire

/// Each condition of the decoder that the values of an entry can violate. Values cannot violate those about the bytes,
/// such as order and shortest form (`EntryCodecTests`).
struct DecoderConditionTests {
    private static let at = LogAddress(author: AuthorNumber(4), index: 3)
    private static let act = Samples.actOfBodies

    /// Expects that `make(0)`, which is at the limit, reads back, and that the encoder refuses `make(1)`.
    ///
    /// - Parameter isStored: true if a stored log can have such an entry, so that the decoder reads it.
    private func check(
        _ error: WireError, isStored: Bool = false, at line: SourceLocation = #_sourceLocation, _ make: (Int) -> Entry
    ) {
        let (valid, invalid) = (make(0), make(1))
        let readsBack = (try? EntryCodec.decodeStrictly(EntryCodec.encodeVerified(valid))) == valid
        #expect(readsBack, sourceLocation: line)
        #expect(throws: error, sourceLocation: line) { _ = try EntryCodec.encodeVerified(invalid) }
        let bytes = EntryCodec.encode(invalid)
        #expect(throws: error, sourceLocation: line) { _ = try EntryCodec.decodeStrictly(bytes) }
        let isRead = (try? EntryCodec.decode(bytes)) == invalid
        #expect(isRead == isStored, sourceLocation: line)
    }

    private func checkCount(
        _ name: String, _ limit: Int, isStored: Bool = false, at line: SourceLocation = #_sourceLocation,
        _ make: (Int) -> Entry
    ) {
        check(.tooLarge(name, limit: limit), isStored: isStored, at: line) { make(limit + $0) }
    }

    /// Checks both ends of the ranges of author and index.
    private func checkAddress(
        _ author: String, _ index: String, at line: SourceLocation = #_sourceLocation, _ make: (LogAddress) -> Entry
    ) {
        func entry(_ author: Int, _ index: Int) -> Entry {
            var at = Self.at
            (at.author.number, at.index) = (UInt32(author), UInt64(index))
            return make(at)
        }
        check(.outOfRange(author), at: line) { entry(1 - $0, 1) }
        check(.outOfRange(author), at: line) { entry(0x7F_FFFF + $0, 1) }
        check(.outOfRange(index), at: line) { entry(1, 1 - $0) }
        check(.outOfRange(index), at: line) { entry(1, 0xFF_FFFF_FFFF + $0) }
    }

    private func entry(_ body: Entry.Body) -> Entry { Entry(stamp: Stamp(bits: 1), seen: 0, body: body) }
    private func control(_ control: ControlEntry) -> Entry { entry(.control(control)) }
    private func zeros(_ count: Int) -> [UInt8] { Array(repeating: 0, count: count) }
    private func names(_ count: Int) -> [String] { Array(repeating: "a", count: count) }

    private func document(_ writes: [Write] = [], blocks: [SealedBlock] = []) -> Entry {
        let document = DocumentEntry(
            act: .correct, record: Samples.record, kind: "CR-1", edition: Day(1), number: Serial(year: 1, serial: 1),
            sender: "S", document: "1", writes: writes, blocks: blocks)
        return entry(.document(document))
    }

    private func write(_ value: Value?, replacing dots: [Dot] = []) -> Entry {
        document([Write(field: 1, place: 0, value: value, replaces: dots)])
    }

    private func access(subjects: Int = 0, block: SealedBlock? = nil, terms: SealedBlock? = nil) -> Entry {
        let subjects = [UInt64](repeating: 1, count: subjects)
        return entry(
            .access(AccessEntry(officer: "o", action: "a", subjects: subjects, position: 1, block: block, terms: terms))
        )
    }

    @Test func noDocumentWithAnInvalidWriteIsEncoded() {
        let dot = Dot(at: Self.at, place: 0)
        check(.missing("value"), isStored: true) { write(nil, replacing: $0 == 0 ? [dot] : []) }
        checkCount("entry", Limits.writes, isStored: true) { count in
            document((0..<count).map { Write(field: 1, place: UInt16($0), value: .unknown) })
        }
        checkCount("replaces", Limits.replacedDots, isStored: true) {
            write(nil, replacing: Array(repeating: dot, count: $0))
        }
        checkCount("groups within groups", Limits.groupDepth, isStored: true) { depth in
            write((0..<depth).reduce(Value.unknown) { inner, _ in .group([.init(field: 1, value: inner)]) })
        }
        checkCount("group", Limits.writes) {
            write(.group(Array(repeating: Value.Member(field: 1, value: .unknown), count: $0)))
        }
        check(.outOfRange("scale")) { write(.decimal(unscaled: 1, scale: UInt8(18 + $0))) }
        checkAddress("dot", "dot") { write(nil, replacing: [Dot(at: $0, place: 0)]) }
    }

    @Test func noEntryWithAnInvalidBlockIsEncoded() {
        func block(leaf: Int = 1, raw: Int = 1) -> SealedBlock {
            SealedBlock(leaf: UInt64(leaf), slot: 0, rawLength: UInt32(raw), sealed: [1])
        }
        let places: [(SealedBlock) -> Entry] = [
            { document(blocks: [$0]) }, { access(block: $0) }, { access(terms: $0) },
        ]
        for place in places {
            check(.outOfRange("leaf")) { place(block(leaf: 0xFF_FFFF_FFFF + $0)) }
            checkCount("block", Limits.blockBytes, isStored: true) { place(block(raw: $0)) }
        }
        checkCount("blocks", Limits.blocks, isStored: true) { document(blocks: Array(repeating: block(), count: $0)) }
        checkCount("subjects", Limits.subjects) { access(subjects: $0) }
    }

    /// This also bounds the fields whose own limit is that of the entry: texts of cards, ciphertexts, keys and files.
    @Test func noOversizedEntryIsEncoded() {
        func sized(_ size: Int, _ make: (Int) -> Entry) -> Entry {
            make(2 * size - EntryCodec.encode(make(size)).count)
        }
        checkCount("entry", Limits.entryBytes, isStored: true) { size in
            sized(size) { write(.text(String(repeating: "x", count: $0))) }
        }
        checkCount("entry", Limits.decisionBytes, isStored: true) { size in
            sized(size) { Samples.decided(.unknown(kind: 77, bytes: zeros($0))) }
        }
    }

    @Test func noMovedEntryWithAnInvalidOriginIsEncoded() throws {
        func moved(_ origin: LogAddress? = Self.at, digest: Int = 32, places: [LogAddress] = []) -> Entry {
            Entry(
                stamp: Stamp(bits: 1), seen: 0, body: Samples.document.body,
                origin: origin.map { Origin(at: $0, digest: zeros(digest)) },
                formerPlaces: places.map { FormerPlace(at: $0, seat: 1, provisional: Serial(year: 1, serial: 1)) })
        }
        checkAddress("origin", "origin") { moved($0) }
        check(.outOfRange("origin")) { moved(digest: 32 + $0) }
        check(.missing("origin")) { moved($0 == 0 ? Self.at : nil, places: [Self.at]) }
        checkAddress("author", "index") { moved(places: [$0]) }
        checkCount("former places", Limits.formerPlaces) { moved(places: Array(repeating: Self.at, count: $0)) }

        let old = Entry(stamp: Stamp(bits: 1), seen: 0, body: write(nil).body, origin: Samples.moved.origin)
        #expect(try EntryCodec.decode(EntryCodec.encodeVerified(old)) == old, "an acknowledged entry can be moved")
    }

    @Test func noInvalidControlEntryIsEncoded() {
        func author(_ excess: Int) -> AuthorNumber { AuthorNumber(UInt32(0x7F_FFFF + excess)) }
        func reseated(_ former: AuthorNumber, _ new: AuthorNumber) -> Entry {
            control(
                .reseated(
                    secretHash: [], name: "", territory: "", former: former, cause: .rebuilt, author: new, seat: 1))
        }
        func recovered(_ number: UInt32) -> Entry {
            control(.recovered(Recovery(generation: 1, number: number, name: "", address: "", kept: 0, officer: "")))
        }
        func epoch(number: Int = 1, key: Int = 32, from: Int = 0) -> Entry {
            control(
                .bundleEpoch(BundleEpoch(number: .init(number), key: zeros(key), openFrom: .init(from), officer: "")))
        }
        func transfer(_ releases: [LogAddress]) -> Entry {
            control(.transferred(RecordTransfer(record: Samples.record, to: "", releases: releases, act: Self.act)))
        }
        check(.outOfRange("author")) {
            control(.seated(tokenHash: [], name: "", role: "", territory: "", author: author($0), seat: 1))
        }
        check(.outOfRange("author")) { reseated(author($0), .centre) }
        check(.outOfRange("author")) { reseated(.centre, author($0)) }
        check(.outOfRange("author")) { recovered(author($0).number) }
        check(.outOfRange("author")) { recovered(UInt32(1 - $0)) }
        check(.outOfRange("epoch")) { epoch(number: 1 - $0) }
        check(.outOfRange("epoch")) { epoch(key: 32 + $0) }
        check(.outOfRange("epoch")) { epoch(from: 1 + $0) }
        check(.outOfRange("level")) { control(.levelRaised(LevelRaise(level: UInt32(2 - $0), software: ""))) }
        check(.outOfRange("dots")) { transfer([LogAddress(packed: Int64(1 - $0))]) }
        checkCount("dots", Limits.replacedDots) { transfer(Array(repeating: Self.at, count: $0)) }
    }

    @Test func noDecisionWithAnOverlongListIsEncoded() {
        let (day, decided) = (Day(1), Samples.decided)
        checkCount("kinds", Limits.blocks) { decided(.senderOwes(SenderDuty(code: "S", kinds: names($0), from: day))) }
        checkCount("territories", Limits.blocks) {
            decided(
                .loadClosed(
                    ClosedLoad(
                        sender: "S", until: day, territories: names($0), cards: 1, completeFrom: nil, closedOn: day)))
        }
        checkCount("files", Limits.blocks) {
            decided(
                .editionEnacted(EditionText(from: day, files: Array(repeating: .init(name: "a", bytes: []), count: $0)))
            )
        }
        checkCount("figures", Limits.figures) {
            let figures = Array(repeating: FiledReport.Figure(indicator: "a", territory: "", value: 1), count: $0)
            return decided(.reportPlaced(FiledReport(form: "", period: "", note: "", position: 1, figures: figures)))
        }
        checkCount("tokens", Limits.blocks) {
            var officer = Samples.officer
            officer.tokens = Array(repeating: officer.tokens[0], count: $0)
            return decided(.officer(OfficerChange(.token, officer)))
        }
        checkCount("keys", Limits.blocks) {
            decided(.authorityReplaced(AuthorityChange(number: 2, key: [], refused: names($0))))
        }
    }

    @Test func noDecisionWithAnInvalidMatterIsEncoded() {
        func personal(parts: Int = 0, looks: [UInt64] = []) -> Entry {
            let parts = Array(repeating: PersonalAct.Part(record: Samples.record, slot: 1), count: parts)
            return Samples.decided(
                .personal(PersonalAct(.destroy, number: 1, parts: parts, ground: "", day: Day(1), looks: looks)))
        }
        checkCount("parts", Limits.personalParts) { personal(parts: $0) }
        checkCount("looks", Limits.personalParts) { personal(looks: Array(repeating: 1, count: $0)) }
        check(.outOfRange("index")) { personal(looks: [UInt64(1 - $0)]) }
        check(.outOfRange("index")) { personal(looks: [UInt64(0xFF_FFFF_FFFF + $0)]) }
        // Only raw bytes under the number of a known kind can violate the other conditions.
        let raw: [(kind: UInt32, bytes: [UInt8], error: WireError)] = [
            (6, [8, 3], .outOfRange("choice")), (11, [8, 4], .outOfRange("step")), (9, [], .missing("verb")),
            (9, [10, 1, 63], .outOfRange("verb")), (12, [], .missing("verb")), (12, [8, 99], .outOfRange("verb")),
            (12, [8, 1, 26, 0], .missing("record")),
        ]
        for (kind, bytes, error) in raw {
            check(error) { Samples.decided(.unknown(kind: $0 == 0 ? 77 : kind, bytes: bytes)) }
        }
    }

    @Test func noEntryWithAnOverlongTextIsEncoded() {
        func refusals(field: Int, length: Int) -> (fields: Int, errors: [String]) {
            var fields = 0
            func text() -> String {
                fields += 1
                return String(repeating: "x", count: fields == field ? length : 1)
            }
            var errors: [String] = []
            for one in entries(text) + matters(text).map(Samples.decided) {
                do { _ = try EntryCodec.encodeVerified(one) } catch { errors.append("\(error)") }
            }
            return (fields, errors)
        }
        for field in 1...refusals(field: 0, length: 1).fields {
            #expect(refusals(field: field, length: Limits.textBytes).errors == [], "field \(field)")
            let errors = refusals(field: field, length: Limits.textBytes + 1).errors
            #expect(errors.count == 1 && errors[0].hasSuffix("larger than 4096"), "field \(field)")
        }
    }

    /// Returns an entry of each kind. Each text and byte string comes from one call of `text`.
    private func entries(_ text: () -> String) -> [Entry] {
        func bytes() -> [UInt8] { Array(text().utf8) }
        func act() -> Decision.Act { Decision.Act(number: text(), date: Day(1), basis: text(), officer: text()) }
        let document = DocumentEntry(
            act: .register, record: Samples.record, kind: text(), edition: Day(1), number: Serial(year: 1, serial: 1),
            sender: text(), document: text(), writes: [], blocks: [])
        let access = AccessEntry(officer: text(), action: text(), subjects: [], position: 1, block: nil)
        let controls: [ControlEntry] = [
            .started(nonceSalt: 1, software: text()),
            .tokenIssued(hash: bytes(), role: text(), territory: text(), expires: 1, officer: text()),
            .seated(tokenHash: bytes(), name: text(), role: text(), territory: text(), author: .centre, seat: 1),
            .member(action: text(), number: 1, name: text(), address: text(), officer: text()),
            .recovered(Recovery(generation: 1, number: 1, name: text(), address: text(), kept: 0, officer: text())),
            .bundleEpoch(BundleEpoch(number: 1, key: zeros(32), openFrom: 1, officer: text())),
            .territory(TerritoryAct(verb: .retired, territory: text(), successor: text(), name: text(), act: act())),
            .transferred(RecordTransfer(record: Samples.record, to: text(), act: act())),
            .reseated(
                secretHash: bytes(), name: text(), territory: text(), former: .centre, cause: .rebuilt, author: .centre,
                seat: 1),
            .levelRaised(LevelRaise(level: 2, software: text())),
            .decision(Decision(act: act(), matter: .setting(.requiresOfficers, isOn: true), signature: bytes())),
        ]
        return [entry(.document(document)), entry(.access(access))] + controls.map(control)
    }

    private func matters(_ text: () -> String) -> [Decision.Matter] {
        func bytes() -> [UInt8] { Array(text().utf8) }
        let day = Day(1)
        var officer = Officer(
            login: text(), name: text(), post: text(), body: text(), role: text(), territory: text(),
            deputyFor: text(), from: day, to: day)
        (officer.credential, officer.certificateKey) = (bytes(), bytes())
        officer.tokens = [AgencyToken(hash: bytes(), sender: text(), to: day)]
        let certificate = SenderCertificate(id: text(), key: [], bytes: [], from: day, to: day)
        let figure = FiledReport.Figure(indicator: text(), territory: text(), value: 1)
        let approval = Approval(
            number: 1, operation: text(), role: text(), officer: text(), request: bytes(), until: day)
        return [
            .senderRegistered(SenderRegistration(code: text(), name: text(), certificate: certificate)),
            .senderRevoked(code: text(), certificateID: text()),
            .senderOwes(SenderDuty(code: text(), kinds: [text()], from: day, territory: text())),
            .editionEnacted(EditionText(from: day, files: [.init(name: text(), bytes: [])])),
            .reportPlaced(FiledReport(form: text(), period: text(), note: text(), position: 1, figures: [figure])),
            .succession(closed: text(), successor: text()), .officer(OfficerChange(.token, officer)),
            .approval(.asked(approval)), .personal(PersonalAct(.block, number: 1, ground: text(), day: day)),
            .officerPerson(login: text(), mark: text()), .officerCertificate(login: text(), until: day),
            .authorityReplaced(AuthorityChange(number: 2, key: bytes(), refused: [text()])),
            .certificateRenewed(node: text(), key: text()), .earlierRegister(sender: text(), until: day),
            .resourceConnected(ResourceConnection(code: text(), record: text(), url: text(), authority: "PEM")),
            .resourceDisconnected(code: text()),
            .loadOpened(sender: text()), .officeClosed(territory: text(), successor: text()),
            .loadClosed(
                ClosedLoad(
                    sender: text(), until: day, territories: [text()], cards: 1, completeFrom: nil, closedOn: day)),
            .seatClosed(ClosedSeat(territory: text(), author: 2, key: bytes(), reason: text())),
        ]
    }
}
