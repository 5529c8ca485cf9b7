import JSON

/// Checks documents one after another against the catalogue. It reuses its buffers, so each task needs its own checker.
package struct Checker {
    package let catalogue: Catalogue
    private var tape = Tape()
    /// Totals of the documents checked since this property was set; nil if the caller needs no totals.
    package var totals: BatchTotals?

    /// The largest difference between two clocks at which a date does not yet count as being in the future (V005).
    static let toleranceMilliseconds: UInt64 = 5 * 60 * 1000

    package init(catalogue: Catalogue) {
        self.catalogue = catalogue
    }

    /// Checks one document: a JSON object of at most 256 KiB. Does not throw; the outcome lists the problems.
    ///
    /// - Parameter kind: card kind of a document that names none.
    package mutating func check(_ line: [UInt8], as kind: String? = nil, in context: CheckContext) -> CheckOutcome {
        line.withUnsafeBufferPointer { check($0, as: kind, in: context) }
    }

    package mutating func check(_ line: UnsafeBufferPointer<UInt8>, as kind: String? = nil, in context: CheckContext)
        -> CheckOutcome
    {
        totals?.documents += 1
        do throws(ScanProblem) {
            try tape.scan(line)
        } catch {
            return refuse(error.code.rawValue, offset: error.offset)
        }
        guard tape.nodes[0].kind == .object else {
            let root = tape.nodes[0]
            return .refused([catalogue.newest.problem(ofNoCardAt: Int(root.start), isList: root.kind == .array)])
        }
        let documentDay = day("doc_date", line) ?? context.today
        let edition = catalogue.edition(on: documentDay)
        guard let form = slice("form_code", line) else {
            if let kind, wrapper(line) == nil, let named = adding("form_code", kind, to: line) {
                totals?.documents -= 1
                return check(named, in: context)
            }
            return .refused([edition.problem(ofMissingKindBeside: wrapper(line))])
        }
        guard let position = edition.kindTable.position(of: form) else {
            return .refused([edition.problem(ofKind: String(decoding: form, as: UTF8.self))])
        }
        guard let act = act(line, edition, on: documentDay) else {
            guard let text = slice("kind", line) else { return refuseWithoutAct(line, edition, context) }
            let seen = String(decoding: text, as: UTF8.self)
            return .refused([edition.problem(ofAct: seen, on: documentDay)])
        }

        let plan = edition.plans[position]
        if act == .new || act == .zero, edition.hasEnded(plan.kind.code, on: documentDay) {
            return .refused([edition.problem(ofEndedKind: plan.kind.code)])
        }
        // The first edition also applies to earlier cards, with the codes of its first day: eight regions have none
        // from before.
        var reader = ValueReader(
            bytes: line, edition: edition, day: max(documentDay, edition.from),
            sender: slice("sender_subject", line).map { String(decoding: $0, as: UTF8.self) } ?? "")
        if !context.legacySenders.isEmpty, edition.acceptsLegacyCards {
            reader.legacySenders = context.legacySenders
            reader.isLegacy = context.isOfEarlierRegister(reader.sender, documentDay)
        }
        reader.region = clockRegion(line, plan, reader, context)
        var reading = DocumentReader(bytes: line, plan: plan, isCorrection: act == .correction, reader: reader)
        reading.members(of: 0, in: tape)
        reading.keepUnlistedSettlements()
        if reader.isLegacy, act == .new {
            let id = tape.member("doc_id", of: 0, in: line).map { tape.nodes[$0] }
            reading.keepLegacyValues(
                number: id.flatMap { $0.kind == .string ? Blanks.trimmed(Tape.string($0, in: line)) : nil })
        }
        reading.sortValues()
        totals?.add(reading.values, of: plan)
        let document = DocumentCheck(
            act: act, edition: edition, plan: plan, documentDay: documentDay, context: context)
        return conclude(document, reading, line)
    }

    /// Returns the scanned object with one more member; nil if it has a member of this name.
    private func adding(_ name: StaticString, _ value: String, to line: UnsafeBufferPointer<UInt8>) -> [UInt8]? {
        guard tape.member(name, of: 0, in: line) == nil, let end = line.lastIndex(of: UInt8(ascii: "}")) else {
            return nil
        }
        var bytes = Array(line[..<end])
        bytes += "\(tape.nodes[0].count > 0 ? "," : "")\"\(name)\":".utf8
        JSONWriting.append(value, to: &bytes)
        return bytes + line[end...]
    }

    /// Also names the problems that the document has under its likeliest act, so that one correction is enough.
    private func refuseWithoutAct(_ line: UnsafeBufferPointer<UInt8>, _ edition: Edition, _ context: CheckContext)
        -> CheckOutcome
    {
        let act: DocumentKind =
            slice("supersedes", line) != nil ? .correction : slice("period", line) != nil ? .zero : .new
        var missing = edition.problem("V009", path: "kind")
        missing.remedy = Labels(
            en: "write NEW for a new card, COR for a correction, CAN for a cancellation, or ZERO for a zero report",
            kk: "жаңа карточка үшін NEW, түзету үшін COR, күшін жою үшін CAN, нөлдік есеп үшін ZERO деп жазыңыз",
            ru: "укажите NEW для новой карточки, COR для исправления, CAN для аннулирования, ZERO для нулевого отчёта")
        var other = Checker(catalogue: catalogue)
        guard let assumed = adding("kind", act.rawValue, to: line),
            case .refused(let problems) = other.check(assumed, in: context)
        else { return .refused([missing]) }
        // The added member invalidates a signature.
        return .refused([missing] + problems.filter { $0.code != "V003" })
    }

    /// Returns the name of the first member that is a card or a list of cards, as in `{"documents":[…]}`.
    private func wrapper(_ line: UnsafeBufferPointer<UInt8>) -> String? {
        var name = 1
        while name < Int(tape.nodes[0].next) {
            let value = tape.nodes[name + 1]
            let inner = value.kind == .array && value.count > 0 ? name + 2 : name + 1
            if tape.member("doc_id", of: inner, in: line) != nil { return Tape.string(tape.nodes[name], in: line) }
            name = Int(value.next)
        }
        return nil
    }

    /// Returns the region of the event, whose clocks showed the document's times. A correction can leave it out.
    private func clockRegion(
        _ line: UnsafeBufferPointer<UInt8>, _ plan: KindPlan, _ reader: ValueReader, _ context: CheckContext
    ) -> String? {
        if let index = tape.member("region", of: 0, in: line), let position = plan.names.position(of: "region"),
            case .text(let region)? = try? reader.value(tape.nodes[index], plan.entries[position])
        {
            return region
        }
        let own = context.succeeded.isEmpty ? context.territory : nil
        return (context.region ?? own).flatMap(reader.edition.region)?.code
    }

    /// Returns the trimmed text of a member of the outermost object; nil if it is missing, no text, or has escapes.
    private func slice(_ name: StaticString, _ line: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8>? {
        guard let index = tape.member(name, of: 0, in: line), tape.nodes[index].kind == .string,
            !tape.nodes[index].hasEscapes
        else { return nil }
        return Blanks.trimmed(Tape.slice(tape.nodes[index], in: line))
    }

    private func day(_ name: StaticString, _ line: UnsafeBufferPointer<UInt8>) -> Day? {
        guard let text = slice(name, line) else { return nil }
        return Day(bytes: text) ?? (try? Spelling.day(String(decoding: text.prefix(80), as: UTF8.self)))
    }

    /// Reads the act of the document. The field can contain the code or a label of the act.
    private func act(_ line: UnsafeBufferPointer<UInt8>, _ edition: Edition, on day: Day) -> DocumentKind? {
        guard let text = slice("kind", line).map({ String(decoding: $0, as: UTF8.self) }) else { return nil }
        if let act = DocumentKind(rawValue: text) { return act }
        let codes = edition.codeList("document_kind")
        return codes?.position(reading: text, on: day).flatMap { DocumentKind(rawValue: codes?.codes[$0].code ?? "") }
    }

    private func conclude(
        _ document: DocumentCheck, _ reading: DocumentReader, _ line: UnsafeBufferPointer<UInt8>
    ) -> CheckOutcome {
        var canonical: [UInt8] = []
        canonical.reserveCapacity(line.count)
        tape.appendCanonical(0, in: line, omitting: "signature", to: &canonical)
        let (values, judged) = document.judge(reading, canonical: canonical)
        if judged.contains(where: { $0.severity == .error }) { return .refused(judged) }
        let envelope = document.plan.envelope
        var checked = CheckedDocument(
            edition: document.edition, kind: document.plan.kind, act: document.act,
            document: values.text(envelope.documentID) ?? "", sender: values.text(envelope.sender) ?? "",
            supersedes: values.text(envelope.supersedes),
            documentDay: document.documentDay, eventDay: values.day(envelope.eventDay),
            region: values.text(envelope.region) ?? "", values: values, changes: reading.changes,
            warnings: judged, canonical: canonical, received: document.context.latest)
        checked.bareArticles = reading.bareArticles
        checked.nullGroups = reading.nullGroups
        return .accepted(checked)
    }

    private func refuse(_ code: String, path: String = "", offset: Int? = nil, _ edition: Edition? = nil)
        -> CheckOutcome
    {
        .refused([(edition ?? catalogue.newest).problem(code, path: path, offset: offset)])
    }
}

extension Edition {
    /// Returns problem V001 for a new card of a kind that has ended.
    fileprivate func problem(ofEndedKind code: String) -> Problem {
        var problem = problem("V001", path: "form_code")
        let last = endedKinds[code]?.text ?? ""
        problem.message = Labels(
            en: "the last day of the card \(code) was \(last)", kk: "\(code) карточкасының соңғы күні \(last) болды",
            ru: "последним днём карточки \(code) был \(last)")
        problem.remedy = Labels(
            en: "use the card that has replaced it, or check the date of the document",
            kk: "оның орнына келген карточканы пайдаланыңыз немесе құжаттың күнін тексеріңіз",
            ru: "используйте карточку, которая её заменила, или проверьте дату документа")
        return problem
    }

    /// Returns a problem with the message and remedy of its rule.
    package func problem(_ code: String, path: String, severity: RuleSeverity? = nil, offset: Int? = nil) -> Problem {
        let rule = rule(code)
        let words = Labels(en: code, kk: code, ru: code)
        return Problem(
            code: code, severity: severity ?? rule?.severity ?? .error, path: path, message: rule?.message ?? words,
            remedy: rule?.remedy ?? words, offset: offset)
    }
}
