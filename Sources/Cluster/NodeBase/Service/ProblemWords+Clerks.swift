package import Contract
package import Law

/// Refusals that clerks meet on the web pages, in their words.
extension ProblemWords {
    // MARK: Records

    package static func noRecord(_ number: String) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "There is no record \(number) here.", kk: "Мұнда \(number) жазбасы жоқ.",
                ru: "Записи \(number) здесь нет."),
            remedy: Labels(
                en: "Compare the number with your papers, or look for it in the list of records.",
                kk: "Нөмірді қағаздармен салыстырыңыз немесе жазбалар тізімінен іздеңіз.",
                ru: "Сверьте номер с бумагами или найдите запись в списке."))
    }

    package static func lostDocument(_ number: String) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "The centre has lost the card \(number), and it has not come back yet.",
                kk: "Орталық \(number) карточкасын жоғалтқан, ол әлі қайта келген жоқ.",
                ru: "Центр потерял карточку \(number), и она ещё не вернулась."),
            remedy: Labels(
                en: "Tell the operator of the node. Keep the paper with the number.",
                kk: "Торап операторына хабарлаңыз. Нөмірі бар қағазды сақтаңыз.",
                ru: "Сообщите оператору узла. Сохраните бумагу с номером."))
    }

    static let noDiscrepancy = ProblemWords(
        Labels(
            en: "The values of this field no longer differ. Another officer may have decided.",
            kk: "Бұл өрістің мәндері енді сәйкес. Мүмкін, басқа қызметкер шешім қабылдаған.",
            ru: "Значения этого поля больше не расходятся. Возможно, решение принял другой сотрудник."),
        remedy: Labels(
            en: "Open the record to see the present value.", kk: "Қазіргі мәнін көру үшін жазбаны ашыңыз.",
            ru: "Откройте запись, чтобы увидеть нынешнее значение."))

    package static let olderThanRestore = ProblemWords(
        Labels(
            en: "The node was restored and still receives earlier records from the centre. Nothing was changed.",
            kk: "Торап қалпына келтірілді, бұрынғы жазбалар орталықтан әлі келіп жатыр. Ештеңе өзгерген жоқ.",
            ru: "Узел восстановлен и ещё получает прежние записи из центра. Ничего не изменено."),
        remedy: Labels(
            en: "New cards can be registered. Open this record again later.",
            kk: "Жаңа карточкаларды тіркеуге болады. Бұл жазбаны кейінірек ашыңыз.",
            ru: "Новые карточки регистрировать можно. Откройте эту запись позже."))

    // MARK: Proceedings

    static func noProceeding(_ number: String) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "Nothing is decided step by step on the card \(number).",
                kk: "\(number) карточкасы бойынша іс жүргізілмейді.",
                ru: "По карточке \(number) производство не ведётся."),
            remedy: Labels(
                en: "Choose one from the list of proceedings.", kk: "Іс жүргізулер тізімінен таңдаңыз.",
                ru: "Выберите производство из списка."))
    }

    package static func stepTaken(_ state: Labels) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "Another officer has taken a step meanwhile: \(state.en). Nothing was registered.",
                kk: "Осы арада басқа қызметкер қадам жасады: \(state.kk). Ештеңе тіркелген жоқ.",
                ru: "Тем временем другой сотрудник сделал шаг: \(state.ru). Ничего не зарегистрировано."),
            remedy: Labels(
                en: "Open the proceeding again and decide on its new state.",
                kk: "Іс жүргізуді қайта ашып, жаңа күйі бойынша шешім қабылдаңыз.",
                ru: "Откройте производство снова и примите решение по новому состоянию."))
    }

    package static let noLetter = ProblemWords(
        Labels(
            en: "There is no letter about the last step.", kk: "Соңғы қадам туралы хат жоқ.",
            ru: "О последнем шаге письма нет."),
        remedy: Labels(
            en: "The page of the proceeding shows its steps.", kk: "Қадамдары іс жүргізудің бетінде көрсетілген.",
            ru: "Шаги показаны на странице производства."))

    // MARK: Answers

    package static func noAnswer(_ state: Labels) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "There is no answer to release in this state: \(state.en). Nothing was shown.",
                kk: "Бұл күйде берілетін жауап жоқ: \(state.kk). Ештеңе көрсетілмеді.",
                ru: "В этом состоянии ответа нет: \(state.ru). Ничего не показано."),
            remedy: Labels(
                en: "Decide on the request first.", kk: "Алдымен сұрау салу бойынша шешім қабылдаңыз.",
                ru: "Сначала примите решение по запросу."))
    }

    /// - Parameters:
    ///   - reasons: reasons to refuse that no officer has set aside.
    ///   - canBeSetAside: true if a step can overrule them. No step gives a right that the requester lacks.
    package static func groundsRemain(_ reasons: [Labels], canBeSetAside: Bool = false) -> ProblemWords {
        func list(_ language: Language) -> String { reasons.map { $0[language] }.joined(separator: "; ") }
        let decide = Labels(
            en: "Refuse the request, or write in a step why the reason does not count.",
            kk: "Сұрау салудан бас тартыңыз немесе негіз неге ескерілмейтінін қадамда жазыңыз.",
            ru: "Откажите или укажите в шаге, почему основание не учитывается.")
        let inform = Labels(
            en: "Tell the requester this reason.", kk: "Бұл негізді сұратушыға хабарлаңыз.",
            ru: "Сообщите это основание запрашивающему.")
        return ProblemWords(
            Labels(
                en: "Nothing was released, because there is a reason to refuse: \(list(.en)).",
                kk: "Бас тартуға негіз бар, сондықтан ештеңе берілмеді: \(list(.kk)).",
                ru: "Ничего не выдано, потому что есть основание для отказа: \(list(.ru))."),
            remedy: canBeSetAside ? decide : inform)
    }

    package static func noCertificate(_ asker: String) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "\(asker) has no valid certificate for this question. Nothing was released.",
                kk: "\(asker) сұрауына жарамды сертификат жоқ. Ештеңе берілмеді.",
                ru: "У \(asker) нет действующего сертификата для этого запроса. Ничего не выдано."),
            remedy: Labels(
                en: "The body asks again, signed with a registered certificate.",
                kk: "Орган тіркелген сертификатпен қол қойып, қайта сұрауы керек.",
                ru: "Орган должен подписать запрос зарегистрированным сертификатом и подать его снова."))
    }

    // MARK: Rights

    static let onlyNation = ProblemWords(
        Labels(
            en: "This shows nationwide data, which your role does not include. Nothing was shown.",
            kk: "Мұнда бүкіл елдің деректері, рөліңіз оларды көруге мүмкіндік бермейді. Ештеңе көрсетілмеді.",
            ru: "Здесь данные всей страны, ваша роль их не включает. Ничего не показано."),
        remedy: Labels(
            en: "Ask an officer of the centre.", kk: "Орталықтың қызметкерінен сұраңыз.",
            ru: "Обратитесь к сотруднику центра."))

    /// - Parameter own: code of the officer's territory; empty for the centre.
    package static func otherTerritory(_ here: String, _ own: String) -> ProblemWords {
        ProblemWords(
            Labels(
                en: "This is the node of \(here), and you belong to \(own.isEmpty ? "the centre" : own).",
                kk: "Бұл – \(here) торабы, ал сіз \(own.isEmpty ? "орталықтың" : own + " аумағының") қызметкерісіз.",
                ru: "Это узел \(here), а вы сотрудник \(own.isEmpty ? "центра" : "территории " + own)."),
            remedy: Labels(
                en: "Open the pages of your own node. Its operator knows the address.",
                kk: "Өз торабыңыздың беттерін ашыңыз. Мекенжайын оператор біледі.",
                ru: "Откройте страницы своего узла. Адрес знает его оператор."))
    }

    static let tooLong = ProblemWords(
        Labels(
            en: "The basis or the purpose is too long. Nothing was done.",
            kk: "Негізі не мақсаты тым ұзын. Ештеңе жасалған жоқ.",
            ru: "Основание или цель слишком длинны. Ничего не сделано."),
        remedy: Labels(en: "Shorten the text.", kk: "Мәтінді қысқартыңыз.", ru: "Сократите текст."))
}
