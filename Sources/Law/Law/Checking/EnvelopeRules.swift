extension DocumentCheck {
    func envelope(_ values: Values, _ canonical: [UInt8]?, _ problems: inout [Problem]) {
        if let canonical {
            editionInForce(values, &problems)
            senderAndSignature(values, canonical, &problems)
            senderDuty(values, &problems)
        }
        calendarPeriod(values, &problems)
        if act == .zero { zeroPeriod(values, &problems) }
        if canonical != nil { documentID(values, &problems) }
        clearTexts(values, &problems)
        if canonical != nil { namesInIdentifiers(values, &problems) }
        if canonical != nil { receivedInTerm(values, &problems) }
        // V005: a future date of the act would make any card punctual.
        if plan.kind.termStarts.last == plan.kind.documentDayNumber, let field = plan.kind.termStarts.dropLast().first,
            let day = values.day(field), day > context.latest
        {
            problems.append(edition.problem("V005", path: path(field)))
        }
        jurisdiction(values, &problems)
        accountTypes(values, &problems)
        attachments(values, &problems)
    }

    /// V001: unknown form code, or edition not in force on the day of the document. The checker has already looked up
    /// the form code.
    private func editionInForce(_ values: Values, _ problems: inout [Problem]) {
        if let named = values.day(plan.envelope.edition), named != edition.from {
            problems.append(edition.problem("V001", path: "form_edition"))
        }
    }

    /// V002: sender not registered, or certificate not valid at signing time.
    /// V003: signature does not match the bytes.
    private func senderAndSignature(_ values: Values, _ canonical: [UInt8], _ problems: inout [Problem]) {
        guard let name = values.text(plan.envelope.sender) else { return }
        switch context.standing(name) {
        case .named: return
        case .unknown: problems.append(edition.problem("V002", path: path(plan.envelope.sender)))
        case .certified:
            guard let signature = values.text(plan.envelope.signature) else {
                problems.append(edition.problem("V003", path: "signature"))
                return
            }
            let signed = CheckContext.Signed(
                sender: name, certificate: values.text(plan.envelope.certificate) ?? "", signature: signature,
                canonical: canonical, day: documentDay, received: context.today)
            switch context.verify(signed) {
            case .good: return
            case .certificateEnded(let last, let isRefused):
                let path = path(plan.envelope.certificate)
                var problem = edition.problem("V002", path: path, severity: isRefused ? .error : .warning)
                problem.message = Labels(
                    en: "the last day of the certificate named was \(last.text)",
                    kk: "аталған сертификаттың соңғы күні – \(last.text)",
                    ru: "последний день названного сертификата – \(last.text)")
                problems.append(problem)
            case .certificateNotValid:
                problems.append(edition.problem("V002", path: path(plan.envelope.certificate)))
            case .wrong: problems.append(edition.problem("V003", path: "signature"))
            }
        }
    }

    /// V811: a ready-made figure of a body that has no duty to send it.
    private func senderDuty(_ values: Values, _ problems: inout [Problem]) {
        guard plan.kind.isOwed, let name = values.text(plan.envelope.sender) else { return }
        if !context.owes(name, plan.kind.code, documentDay) {
            problems.append(edition.problem("V811", path: path(plan.envelope.sender)))
        }
    }

    /// V808: the period is no calendar month, quarter, half-year or year. The catalogue's conditions compare only the
    /// length of the period.
    private func calendarPeriod(_ values: Values, _ problems: inout [Problem]) {
        guard let fields = plan.kind.periodFields, let first = values.day(fields.first),
            let last = values.day(fields.last)
        else { return }
        let path = path(fields.last)
        let (start, end) = (first.civil, last.adding(days: 1).civil)
        let months = (end.year - start.year) * 12 + end.month - start.month
        let isPeriod =
            start.day == 1 && end.day == 1 && [1, 3, 6, 12].contains(months) && (start.month - 1) % months == 0
        guard !isPeriod, !problems.contains(where: { $0.code == "V808" && $0.path == path }) else { return }
        problems.append(edition.problem("V808", path: path))
    }

    /// D001: a document id contains a person's number. Ids are stored unsealed for ever.
    private func documentID(_ values: Values, _ problems: inout [Problem]) {
        for number in [plan.envelope.documentID, plan.envelope.supersedes] {
            guard var id = values.text(number) else { continue }
            // Twelve digits of a long old number can form an IIN by chance. Officers amend such cards, too.
            let mayBeOld =
                !context.legacySenders.isEmpty
                && (number == plan.envelope.supersedes
                    || context.isOfEarlierRegister(values.text(plan.envelope.sender) ?? "", documentDay))
            if id.withUTF8({ Identification.containsIIN($0, onlyAlone: mayBeOld) }) {
                problems.append(edition.problem("D001", path: path(number)))
            }
        }
    }

    /// D001 in any other text that is stored unsealed, such as a case number. Nobody could destroy the number there.
    private func clearTexts(_ values: Values, _ problems: inout [Problem]) {
        for (field, path) in plan.clearTexts {
            let isNamed = field.contains(in: values) { value in
                guard case .text(var text) = value else { return false }
                return text.withUTF8 { Identification.containsIIN($0, onlyAlone: true) }
            }
            guard isNamed else { continue }
            var problem = edition.problem("D001", path: path)
            (problem.message, problem.remedy) = (Self.openNumber, Self.openNumberRemedy)
            problems.append(problem)
        }
    }

    private static let openNumber = Labels(
        en: "the field holds a person's IIN", kk: "өрісте адамның ЖСН-і бар", ru: "поле содержит ИИН лица")

    private static let openNumberRemedy = Labels(
        en: "write the IIN into the person's own field only: this field is stored unencrypted forever",
        kk: "ЖСН-ді тек адамның өз өрісіне жазыңыз: бұл өріс шифрланбайды және өшірілмейді",
        ru: "укажите ИИН только в поле самого лица: это поле навсегда остаётся открытым")

    private func path(_ number: FieldNumber) -> String { plan.kind.field(number)?.path ?? "" }

    /// V808: zero report that does not meet the duty for its whole period.
    private func zeroPeriod(_ values: Values, _ problems: inout [Problem]) {
        let isStated = plan.kind.field(path: ZeroPeriod.path).flatMap { values.text($0.number) } != nil
        guard isStated, ZeroPeriod(in: values, of: plan.kind).map({ $0.lastMonth > context.today }) ?? true else {
            return
        }
        var problem = edition.problem("V808", path: ZeroPeriod.path, severity: .warning)
        problem.message = Labels(
            en: "a zero report counts only for calendar months that have begun",
            kk: "нөлдік есеп тек басталған күнтізбелік айлар үшін саналады",
            ru: "нулевой отчёт засчитывается только за уже начавшиеся календарные месяцы")
        problem.remedy = Labels(
            en: "send it again at the end of the period, written as 2026-03 or 2026-Q1",
            kk: "кезең соңында қайта жіберіңіз; кезеңді 2026-03 не 2026-Q1 түрінде жазыңыз",
            ru: "отправьте его снова в конце периода, указав период как 2026-03 или 2026-Q1")
        problems.append(problem)
    }

    /// V006: document received after its term. It is accepted, and the mark stays for ever.
    private func receivedInTerm(_ values: Values, _ problems: inout [Problem]) {
        let sender = values.text(plan.envelope.sender) ?? ""
        guard !context.isOfEarlierRegister(sender, documentDay) else { return }
        var duty: ZeroPeriod.Duty?
        if act == .zero { duty = { context.dutyMonths(sender, plan.kind.code, $0) } }
        // A correction or a cancellation is an act of its own.
        let start = [.new, .zero].contains(act) ? edition.termStart(of: plan.kind, values: values, zeroOf: duty) : nil
        if isLate(since: start ?? TermStart(day: documentDay)) {
            problems.append(edition.problem(Edition.lateCode, path: start?.field.map(path) ?? "doc_date"))
        } else if let start, act == .new, plan.kind.termStarts.last == plan.kind.documentDayNumber {
            let isVoid = start.field != plan.kind.termStarts.first && start.day > context.latest
            if start.field == plan.kind.documentDayNumber || isVoid { undatedAct(values, &problems) }
        }
    }

    private func isLate(since start: TermStart) -> Bool {
        let term = act == .new ? plan.kind.term : plan.kind.term.inWorkingDays
        return edition.isLate(term, since: start, received: context.today, at: context.receivedMilliseconds)
    }

    /// V009, as a warning: only the document's own date makes it punctual, and senders choose that date.
    private func undatedAct(_ values: Values, _ problems: inout [Problem]) {
        // The act follows the event, so an event of the last days is no sign of a late card.
        let recent = CardTerm(max(3, plan.kind.term.inWorkingDays.count), .workingDays)
        guard let field = plan.kind.termStarts.dropLast().first,
            plan.kind.eventDay(in: values).map({
                edition.isLate(recent, since: TermStart(day: $0), received: context.today, at: nil)
            })
                ?? true
        else { return }
        var problem = edition.problem("V009", path: path(field), severity: .warning)
        problem.message = Labels(
            en: "without this date, the card's deadline cannot be checked",
            kk: "бұл күнсіз карточканың мерзімін тексеру мүмкін емес",
            ru: "без этой даты нельзя проверить срок подачи карточки")
        problem.remedy = Labels(en: "state the date", kk: "күнін көрсетіңіз", ru: "укажите дату")
        problems.append(problem)
    }

    /// V007: region outside the jurisdiction of the node. A node of a body without a region accepts documents of the
    /// whole country. A successor accepts those of a closed body. (The reader has already refused unknown regions.)
    ///
    /// V020 only informs instead, for the kinds that it lists: any office can investigate an act of another region.
    private func jurisdiction(_ values: Values, _ problems: inout [Problem]) {
        guard let territory = context.territory, let region = values.text(plan.envelope.region), region != territory,
            edition.region(territory) != nil, !context.succeeded.contains(region)
        else { return }
        let isOfAnyRegion = edition.rule("V020")?.kinds.contains(plan.kind.code) == true
        problems.append(edition.problem(isOfAnyRegion ? "V020" : "V007", path: "region"))
    }

    /// V016: account type excluded or future on the event date.
    private func accountTypes(_ values: Values, _ problems: inout [Problem]) {
        // The first edition also applies to earlier cards, with the account types of its first day.
        let day = documentDay < edition.from ? edition.from : values.day(plan.envelope.eventDay) ?? documentDay
        for value in values[plan.envelope.accounts] {
            guard case .text(let code) = value.value, edition.accountType(code, on: day) == nil else { continue }
            problems.append(edition.problem("V016", path: "account_types"))
        }
    }

    /// V017: attachment is a copy of an identity document and has no exception code.
    private func attachments(_ values: Values, _ problems: inout [Problem]) {
        guard let field = plan.envelope.attachments else { return }
        for value in values[field.number] {
            guard case .group(let members) = value.value else { continue }
            let element = Values(members.map { FieldValue(field: $0.field, value: $0.value) })
            func text(_ path: String) -> String? {
                field.members.first { $0.path == path }.flatMap { element.text($0.number) }
            }
            if text("kind") == "IDCOPY", text("exception") == nil {
                problems.append(edition.problem("V017", path: "attachments"))
            }
        }
    }

    /// V018: a text is filled in Russian but not in Kazakh, or the reverse.
    func texts(_ values: Values, _ problems: inout [Problem]) {
        guard act == .new else { return }
        for (kk, ru) in plan.pairs {
            let hasKazakh = values.has(kk)
            guard hasKazakh != values.has(ru) else { continue }
            let emptyPath = plan.kind.field(hasKazakh ? ru : kk)?.path ?? ""
            problems.append(edition.problem("V018", path: emptyPath))
        }
    }

    private func farPlace(at path: String) -> Problem {
        var problem = edition.problem(Edition.farPlaceCode, path: path)
        if problem.severity == .warning { problem.holds = edition.rule(problem.code)?.holds(at: path)?.kind }
        return problem
    }

    /// V606: coordinates more than 50 km from the settlement, or outside the region.
    ///
    /// The catalogue has no borders. A point counts as outside if there are settlements within 50 km, but none of the
    /// region.
    func place(_ values: Values, _ problems: inout [Problem]) {
        guard case .decimal(let latitude, let scale)? = values.first(plan.envelope.latitude),
            case .decimal(let longitude, _)? = values.first(plan.envelope.longitude)
        else { return }
        var unit = 1.0
        for _ in 0..<scale { unit *= 10 }
        let point = (latitude: Double(latitude) / unit, longitude: Double(longitude) / unit)
        guard (-90...90).contains(point.latitude), (-180...180).contains(point.longitude) else {
            var problem = edition.problem("D003", path: "lat")
            problem.remedy = Labels(
                en: "write a latitude from -90 to 90, and a longitude from -180 to 180",
                kk: "ендікті -90 мен 90, бойлықты -180 мен 180 аралығында жазыңыз",
                ru: "напишите широту от -90 до 90 и долготу от -180 до 180")
            problems.append(problem)
            return
        }
        // A correction without the region is checked together with its record.
        guard let region = values.text(plan.envelope.region) else { return }
        if let id = values.integer(plan.envelope.settlement), let settlement = edition.settlement(id) {
            if settlement.region != region || settlement.isFarther(than: 50, from: point) {
                problems.append(farPlace(at: "lat"))
            }
            return
        }
        let near = edition.settlements.filter { !$0.isFarther(than: 50, from: point) }
        if !near.isEmpty, !near.contains(where: { $0.region == region }) {
            problems.append(farPlace(at: "region"))
        }
    }
}

extension Settlement {
    /// Returns true if the point is farther away. The distance is computed on a plane at the settlement's latitude,
    /// with an error below one percent at these distances.
    ///
    /// - Parameter kilometres: the limit. Squares are compared, so no square root is needed.
    func isFarther(than kilometres: Double, from point: (latitude: Double, longitude: Double)) -> Bool {
        let north = (point.latitude - latitude) * 111.2
        guard abs(north) <= kilometres else { return true }
        let east = (point.longitude - longitude) * 111.2 * Self.cosine(degrees: latitude)
        return north * north + east * east > kilometres * kilometres
    }

    /// Returns the cosine by its series up to the eighth power. The error is below 0.00003 up to 90 degrees.
    private static func cosine(degrees: Double) -> Double {
        let x = degrees * .pi / 180
        let square = x * x
        return 1 - square / 2 * (1 - square / 12 * (1 - square / 30 * (1 - square / 56)))
    }
}
