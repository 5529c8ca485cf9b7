/// Legal purpose of an audited read, as stated by the officer.
///
/// Only the list of purposes determines whether a person may learn who read their data and why. An officer's free text
/// could warn a suspect or name a third party.
package struct AuditedReadGround: Hashable, Sendable {
    /// Name of the ground in the journal. It never changes.
    package let code: String
    package let labels: Labels
    /// True if the person may learn of the look.
    package let isTold: Bool

    /// Code of a look whose purpose is not on the list. The person does not learn of it.
    package static let unlisted = "none"

    /// Ground of an answer sheet.
    package static let ownRequest = AuditedReadGround(
        code: "person",
        labels: Labels(
            en: "answer to a request of the person", kk: "адамның өз өтінішіне жауап",
            ru: "ответ на обращение самого лица"), isTold: true)

    package static let all = [
        AuditedReadGround(
            code: "trial",
            labels: Labels(en: "check before a trial", kk: "сот алдындағы тексеру", ru: "проверка перед судом"),
            isTold: false),
        AuditedReadGround(
            code: "body",
            labels: Labels(
                en: "answer to a request of a body", kk: "органның сұрауына жауап", ru: "ответ на запрос органа"),
            isTold: false),
        ownRequest,
        AuditedReadGround(
            code: "post",
            labels: Labels(
                en: "check before an appointment or a licence", kk: "тағайындау не лицензия беру алдындағы тексеру",
                ru: "проверка перед назначением или выдачей лицензии"), isTold: true),
        AuditedReadGround(
            code: "data",
            labels: Labels(en: "check of the data", kk: "деректерді салыстырып тексеру", ru: "сверка данных"),
            isTold: true),
    ]

    /// Returns the ground that a purpose names in one of the three languages.
    package static func named(by purpose: String) -> AuditedReadGround? {
        all.first { ground in Language.allCases.contains { ground.labels[$0] == purpose } }
    }
}
