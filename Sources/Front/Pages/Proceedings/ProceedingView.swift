import Contract
import Law

/// Content of a proceeding's page.
struct ProceedingView {
    let visit: Visit
    let found: ProceedingAnswer
    let card: OpeningCard
    /// Form of the chosen step; nil if the officer has not chosen one.
    var form: StepForm?
    /// Reason why a step was not registered.
    var refused: ProblemAnswer?
    /// Number of the request for a step that waits for a second officer.
    var request: UInt64?

    private var words: ProceedingWords { ProceedingWords(visit) }
    private var line: ProceedingListAnswer.Line { found.line }

    func reply() -> PageReply {
        let title = line.name.capitalizedFirst
        let head = ProceedingHeading(found: found, visit: visit, request: request).html
        // The form for the reasons comes first, because nobody decides on a card unseen.
        let (first, last): (HTML, HTML) = card.isWithheld ? (card.html, .empty) : (.empty, card.html)
        let content: HTML = "\(notice)\(state)\(fork)\(first)\(grounds)\(history)\(steps)\(last)"
        return .page(
            title: title, "\(head)<div class=\"wide answered\">\(content)</div>")
    }

    // MARK: Results

    private var notice: HTML {
        if let refused { return refusal(refused) }
        let taken = visit.query["taken"] ?? ""
        // Only a number that the node knows is repeated from the address.
        if taken == line.provisional { return done("\(visit(Self.opened)) <span class=\"num\">\(taken)</span>") }
        if found.steps.contains(where: { $0.number == taken }) {
            return done("\(visit(Self.registered)) <span class=\"num\">\(taken)</span>")
        }
        return .empty
    }

    private func done(_ text: HTML) -> HTML {
        "<div class=\"known\" role=\"status\"><p>\(text)</p></div>"
    }

    private func refusal(_ problem: ProblemAnswer) -> HTML {
        let open: HTML = "<div class=\"notice bad\" role=\"alert\" tabindex=\"-1\" autofocus>"
        if let form, !problem.problems.isEmpty {
            let words = FieldWords(edition: form.draft.edition, visit: visit)
            let remarks = CardRemarks(form.problems, kind: form.draft.kind, words: words)
            return "\(open)<h2>\(visit(Self.notRegistered))</h2>\(remarks.summary())</div>"
        }
        let isLate = problem.code == "conflict" && problem.field == "after"
        let text: HTML = isLate ? "<p>\(visit(Self.moved))</p>" : Refusal(problem, visit).reason
        let title = visit(problem.isDefinite ? Self.notRegistered : Self.unclear)
        return "\(open)<h2>\(title)</h2>\(text)</div>"
    }

    // MARK: State

    private var state: HTML {
        let until: HTML = found.isClosed ? "–" : words.lastDay(line)
        let lines: [(Labels, HTML)] = [
            (ProceedingWords.state, "<b>\(line.stateName.capitalizedFirst)</b>"), (ProceedingWords.until, until),
            (Self.opening, AuditedReadWords(visit).record(line.provisional)),
            (Self.law, "\(visit(Basis(found.law).labels))"),
        ]
        let days: [(Labels, HTML)] = found.validityLines.map { ($0.label, "\($0.text)") }
        let cards: [(Labels, HTML)] = found.requestedBy.map {
            (ProceedingAnswer.requestedByLabel, AuditedReadWords(visit).record($0))
        }
        let list = (lines + days + cards).map { label, text -> HTML in "<dt>\(visit(label))</dt><dd>\(text)</dd>" }
        let acts = ProceedingActs(visit: visit, found: found, card: card).html
        return "<div class=\"panel\"><dl class=\"given\">\(list)</dl>\(acts)</div>"
    }

    private var grounds: HTML {
        guard !found.grounds.isEmpty else { return .empty }
        let lines = found.grounds.map { ground -> HTML in
            "<li>\(ground.name.capitalizedFirst) <span class=\"hint\">\(ground.code)</span></li>"
        }
        let note: HTML = "<p class=\"note\">\(visit(Self.groundsMeaning))</p>"
        return "<section class=\"panel\"><h2>\(visit(Self.grounds))</h2><ul>\(lines)</ul>\(note)</section>"
    }

    // MARK: Steps taken

    private var history: HTML {
        guard !found.steps.isEmpty else { return .empty }
        let rows = found.steps.map { step -> HTML in
            let note: HTML =
                CodeNames.known(.step, step.standing).map {
                    "<span class=\"remark warn block\">\(visit($0))</span>"
                } ?? .empty
            let state: HTML = "<td>\(step.stateName.capitalizedFirst)\(note)</td>"
            let day = AuditedReadWords(visit).day(step.day)
            return
                "<tr><th scope=\"row\">\(day)</th>\(state)<td>\(AuditedReadWords(visit).record(step.number))</td></tr>"
        }
        let heads = [Self.day, ProceedingWords.state, ProceedingWords.number]
        let table = AuditedReadText.table(visit(Self.history), heads, rows, visit)
        return "<section class=\"panel\"><h2>\(visit(Self.history))</h2>\(table)</section>"
    }

    /// Explains two steps that were taken at once, with links that cancel one of them.
    private var fork: HTML {
        guard line.isForked else { return .empty }
        // Earlier steps cannot be cancelled, because later ones follow them.
        let rivals = found.steps.filter { $0.standing == "forked" || $0.number == found.lastStep }
        let mayCancel = visit.may(.cancelRecord)
        let lines = rivals.map { step -> HTML in
            let address = ClerkWords(visit).address(ofRecord: step.number, act: "cancel")
            let link: HTML = " <a href=\"\(address)\">\(visit(Self.cancel))</a>"
            let name: HTML = "<b>\(step.stateName.capitalizedFirst)</b>, \(AuditedReadWords(visit).day(step.day))"
            return "<li>\(name), <span class=\"num\">\(step.number)</span>.\(link, if: mayCancel)</li>"
        }
        let ask: HTML = "<p>\(visit(Self.askSupervisor))</p>"
        let text: HTML = "<p>\(visit(Self.forkMeaning))</p><ul>\(lines)</ul>\(ask, if: !mayCancel)"
        return "<section class=\"notice bad after-table\"><h2>\(visit(Self.fork))</h2>\(text)</section>"
    }

    // MARK: Possible steps

    /// The step that the officer has chosen. No other form is open: after a refusal, the only possible step would be
    /// its opposite.
    var chosen: ProceedingAnswer.Next? {
        found.next.first { canTake($0) && StepForm.name(of: $0) == visit.query["step"] }
    }

    private func canTake(_ next: ProceedingAnswer.Next) -> Bool {
        isOfRole(next) && obstacle(to: next) == nil
    }

    private func isOfRole(_ next: ProceedingAnswer.Next) -> Bool {
        next.roles.contains(visit.visitor.role.rawValue) && visit.may(.takeStep)
    }

    private func obstacle(to next: ProceedingAnswer.Next) -> FormObstacle? {
        guard next.place == Proceeding.Step.Place.centre.rawValue, visit.visitor.place != nil else { return nil }
        guard Contract.Operation.takeStep.isForwarded(for: visit.visitor.role) else { return .onlyAtCentre }
        return FormObstacle(forwarding: [.takeStep], visit)
    }

    private var steps: HTML {
        let form = form.map { $0.html(found) } ?? .empty
        let none: HTML = "<p>\(visit(Self.noStep))</p>"
        let lines = found.next.map { "<li>\(possible($0))</li>" as HTML }
        let list: HTML = "<ul class=\"links\">\(lines)</ul>"
        let isEmpty = lines.isEmpty
        // A fork has its own explanation.
        guard !isEmpty || !line.isForked else { return form }
        let title: HTML = "<h2>\(visit(Self.next))</h2>"
        return "<section class=\"panel\">\(title)\(none, if: isEmpty)\(list, if: !isEmpty)</section>\(form)"
    }

    private func possible(_ next: ProceedingAnswer.Next) -> HTML {
        let name = words.act(next)
        let second: HTML = " <span class=\"hint\">\(visit(StepForm.second))</span>"
        guard canTake(next) else {
            let reason = isOfRole(next) ? obstacle(to: next)?.text(visit) : nil
            let who = reason ?? "\(visit(Self.takenBy)) \(words.roles(next.roles))."
            return "\(name) <span class=\"hint\">\(who)</span>\(second, if: next.needsSecondOfficer)"
        }
        let isOpen = form.map { StepForm.name(of: $0.next) == StepForm.name(of: next) } ?? false
        let query = "?step=" + PercentCoding.encode(StepForm.name(of: next)) + "#step"
        let address = words.address(visit.name("number")) + query
        let current: HTML = " aria-current=\"true\""
        return "<a href=\"\(address)\"\(current, if: isOpen)>\(name)</a>\(second, if: next.needsSecondOfficer)"
    }
}

extension ProceedingView {
    private static let registered = Labels(
        en: "The step is registered under the number", kk: "Қадам тіркелді, нөмірі:", ru: "Шаг зарегистрирован, номер:")
    private static let opened = Labels(
        en: "The card is registered under the number", kk: "Карточка тіркелді, нөмірі:",
        ru: "Карточка зарегистрирована, номер:")
    private static let notRegistered = Labels(
        en: "The step is not registered. Your entries are still here.",
        kk: "Қадам тіркелген жоқ. Енгізгеніңіз осында сақталған.",
        ru: "Шаг не зарегистрирован. Введённое сохранено на странице.")
    private static let unclear = Labels(
        en: "It is not known whether the step was registered. Check the steps below before you retry.",
        kk: "Қадамның тіркелгені белгісіз. Қайталамас бұрын төмендегі қадамдарды қараңыз.",
        ru: "Неизвестно, зарегистрирован ли шаг. Прежде чем повторять, посмотрите шаги ниже.")
    private static let moved = Labels(
        en: "Another step was taken since you opened this page, perhaps by a second click. Check the present state.",
        kk: "Сіз бетті ашқаннан бері басқа қадам жасалды, мүмкін, екі рет басылған. Қазіргі күйін тексеріңіз.",
        ru: "С тех пор как вы открыли страницу, сделан другой шаг, возможно, двойным нажатием. Проверьте состояние.")
    private static let opening = Labels(en: "Opened by", kk: "Істі ашқан карточка", ru: "Открыто карточкой")
    private static let law = Labels(en: "Law", kk: "Құқықтық негізі", ru: "Правовое основание")
    private static let grounds = Labels(
        en: "Reasons to refuse", kk: "Бас тарту негіздері", ru: "Основания для отказа")
    private static let groundsMeaning = Labels(
        en: "These follow from the opening card. Cite them in a refusal, or explain why they do not apply.",
        kk: "Олар істі ашқан карточкадан туындайды. Бас тартқанда көрсетіңіз не неге ескерілмейтінін жазыңыз.",
        ru: "Они следуют из карточки. Укажите их в отказе или напишите, почему они не учитываются.")
    private static let history = Labels(en: "Steps so far", kk: "Жасалған қадамдар", ru: "Сделанные шаги")
    private static let day = Labels(en: "Date", kk: "Күні", ru: "День")

    private static let fork = Labels(
        en: "Two steps were taken at the same time", kk: "Қатар екі қадам жасалған", ru: "Сделаны два шага сразу")
    private static let forkMeaning = Labels(
        en: "Two officers decided without knowing of each other. No further step is possible until one is cancelled.",
        kk: "Екі қызметкер бірін-бірі білмей шешім қабылдаған. Біреуінің күші жойылғанша келесі қадам жасалмайды.",
        ru: "Два сотрудника приняли решения, не зная друг о друге. Пока одно не аннулировано, следующий шаг невозможен."
    )
    private static let cancel = Labels(
        en: "Cancel this step", kk: "Осы қадамның күшін жою", ru: "Аннулировать этот шаг")
    private static let askSupervisor = Labels(
        en: "Ask a supervisor to cancel one.", kk: "Біреуінің күшін жоюды бақылаушыдан сұраңыз.",
        ru: "Попросите контролёра аннулировать один из них.")
    private static let next = Labels(en: "Possible steps", kk: "Мүмкін қадамдар", ru: "Возможные шаги")
    private static let noStep = Labels(
        en: "No further step is possible.", kk: "Бұдан әрі қадам жасалмайды.", ru: "Дальнейших шагов нет.")
    private static let takenBy = Labels(en: "Taken by:", kk: "Қадамды жасайтын:", ru: "Делает:")
}
