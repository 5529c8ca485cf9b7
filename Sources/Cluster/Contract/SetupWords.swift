package import Law

/// Texts about the cluster's setup, for commands, pages and papers.
package enum SetupWords {
    package static let running = Labels(
        en: "The cluster is in setup: its certificates are unofficial, and its access rules are permissive.",
        kk: "Кластер бастапқы баптау кезеңінде: анықтамалары бейресми, ал рұқсат тәртібі қатаң емес.",
        ru: "Идёт первоначальная настройка кластера: его справки неофициальны, а правила доступа нестрогие.")

    /// Line on each paper that states a person's entries.
    package static let unofficial = Labels(
        en: "UNOFFICIAL: the cluster is in setup.", kk: "БЕЙРЕСМИ: кластер бастапқы баптау кезеңінде.",
        ru: "НЕОФИЦИАЛЬНО: идёт первоначальная настройка кластера.")

    package static let ended = Labels(
        en: """
            Setup has ended for good. Personal data and feeds now need a sign-in, a basis and a purpose. Approvals \
            need a second officer with another IIN. Cards of unregistered senders are held. The senders seen so far \
            are registered: a supervisor should review them.
            """,
        kk: """
            Бастапқы баптау біржола аяқталды. Енді дербес деректер мен деректер ағыны үшін жүйеге кіру, негіз бен \
            мақсат қажет. Мақұлдауға ЖСН-і басқа екінші қызметкер керек. Тіркелмеген жіберушілердің карточкалары \
            ұсталады. Бұрын кездескен жіберушілер тіркелді: оларды бақылаушы тексеруі тиіс.
            """,
        ru: """
            Первоначальная настройка завершена навсегда. Для персональных данных и потоков данных теперь нужны вход, \
            основание и цель. Для одобрения нужен второй сотрудник с другим ИИН. Карточки незарегистрированных \
            отправителей удерживаются. Прежние отправители зарегистрированы: контролёр должен их проверить.
            """)
}
