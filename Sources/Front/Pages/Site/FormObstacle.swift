package import Contract
import Law

/// Link of the visitor's session to the centre. At a node of the centre, it always works.
package struct CentreAccess: Hashable, Sendable {
    var isOffline = false
    /// False if the centre has not seen the sign-in of this session.
    var hasPass = true

    package init() {}

    package init(_ own: OwnTerritoryAnswer, hasPass: Bool) {
        isOffline = !own.isConnected
        self.hasPass = hasPass
    }
}

/// Reason why a form would fail at this node. Every page and form gets it from the operations that it needs.
enum FormObstacle: Hashable {
    case offline
    case signedInOffline
    case onlyAtCentre
    case onlyAtTerritory

    /// Returns nil if the node serves all operations that the visitor's role may use.
    init?(to operations: [Contract.Operation], _ visit: Visit) {
        let needed = operations.filter(visit.may)
        if let lasting = Self(lastingFor: needed, visit.visitor) {
            self = lasting
        } else {
            self.init(forwarding: needed.filter { visit.visitor.route(of: $0) == .forwarded }, visit)
        }
    }

    /// Returns nil unless the visitor needs another kind of node.
    init?(lastingFor operations: [Contract.Operation], _ visitor: Visitor) {
        let routes = operations.map(visitor.route)
        guard routes.contains(.onlyAtCentre) || routes.contains(.onlyAtTerritory) else { return nil }
        self = visitor.place == nil ? .onlyAtTerritory : .onlyAtCentre
    }

    /// Returns nil if the centre would get these operations, and accept the session.
    init?(forwarding operations: [Contract.Operation], _ visit: Visit) {
        guard !operations.isEmpty else { return nil }
        if visit.centre.isOffline {
            self = .offline
        } else if !visit.centre.hasPass, operations.contains(where: { $0.needsPass(of: visit.visitor.role) }) {
            self = .signedInOffline
        } else {
            return nil
        }
    }

    /// Returns true if a form with these operations still has a result, from the territory's own data.
    func leavesOwnData(of operations: [Contract.Operation]) -> Bool {
        switch self {
        case .offline: operations.contains { $0.has(.fallsBackToOwnCards) || $0.has(.hasLocalMode) }
        case .signedInOffline: operations.contains { $0.has(.hasLocalMode) }
        case .onlyAtCentre, .onlyAtTerritory: false
        }
    }

    /// Returns the whole page, in place of one that would fail.
    func page(_ visit: Visit) -> PageReply {
        let (title, status): (Labels, Int) =
            switch self {
            case .offline: (Self.unavailable, 502)
            case .signedInOffline: (Self.signInAgain, 401)
            case .onlyAtCentre, .onlyAtTerritory: (CodeNames.name(.problem, "wrong-role"), 409)
            }
        let stillWorks: HTML = "<p>\(visit(Self.stillWorks))</p>"
        let content: HTML = """
            \(ClerkWords(visit).head(visit(title)))<div class="wide"><div class="panel">\(remark(visit))\
            \(stillWorks, if: status != 409)\
            <p class="note"><a href="\(visit.link(""))">\(visit(ProblemText.toDesk))</a></p></div></div>
            """
        return .page(title: visit(title), content, status: status)
    }

    /// Returns the reason and the next step.
    func text(_ visit: Visit) -> String {
        switch self {
        // The frame of every page states the outage and its start.
        case .offline: return visit(Self.comeBack)
        case .signedInOffline: return visit(Self.unknownSession)
        case .onlyAtCentre: return visit(Self.useCentre)
        case .onlyAtTerritory: return visit(Self.useTerritory)
        }
    }

    fileprivate func remark(_ visit: Visit, adding more: Labels? = nil) -> HTML {
        "<p class=\"remark warn\" data-obstacle>\(text(visit))\(more.map { " " + visit($0) } ?? "")</p>"
    }

    private static let unavailable = Labels(
        en: "Not available offline", kk: "Байланыссыз қолжетімсіз", ru: "Недоступно без связи")
    private static let comeBack = Labels(
        en: "This needs the centre, so try again when the connection is back.",
        kk: "Бұған орталық керек, сондықтан байланыс қалпына келгенде қайталаңыз.",
        ru: "Для этого нужен центр, поэтому повторите, когда связь восстановится.")
    private static let signInAgain = Labels(en: "Sign in again", kk: "Қайта кіріңіз", ru: "Войдите снова")
    private static let unknownSession = Labels(
        en: "This needs the centre, which was unavailable when you signed in. Sign out, and sign in again.",
        kk: "Бұған орталық керек, ал сіз кірген кезде ол қолжетімсіз еді. Шығып, қайта кіріңіз.",
        ru: "Для этого нужен центр, а при вашем входе он был недоступен. Выйдите и войдите снова.")
    private static let useCentre = Labels(
        en: "Only a node of the centre can do this. Sign in at the centre's address.",
        kk: "Мұны орталықтың торабы ғана жасай алады. Орталықтың мекенжайы бойынша кіріңіз.",
        ru: "Это может сделать только узел центра. Войдите по адресу центра.")
    private static let useTerritory = Labels(
        en: "Only the node of a territory can do this. Sign in at the address of your office.",
        kk: "Мұны аумақтың торабы ғана жасай алады. Өз органыңыздың мекенжайы бойынша кіріңіз.",
        ru: "Это может сделать только узел территории. Войдите по адресу вашего органа.")
    private static let stillWorks = Labels(
        en: "This office can still register, correct, search and count its own cards.",
        kk: "Орган өз карточкаларын бұрынғыдай тіркеп, түзетіп, іздеп, санай алады.",
        ru: "Орган по-прежнему может регистрировать, исправлять, искать и считать свои карточки.")
    fileprivate static let onlyOwnData = Labels(
        en: "Until then, only this office's own cards are available.",
        kk: "Оған дейін тек осы органның карточкалары қолжетімді.",
        ru: "До тех пор доступны только карточки этого органа.")
}

extension Visitor {
    fileprivate func route(of operation: Contract.Operation) -> Contract.Operation.Route {
        operation.route(for: role, isAtTerritory: place != nil)
    }
}

extension Visit {
    /// Returns a form if this node serves its operations, and otherwise the reason why it does not.
    func offering(_ form: HTML, needing operations: [Contract.Operation]) -> HTML {
        guard let obstacle = FormObstacle(to: operations, self) else { return form }
        guard obstacle.leavesOwnData(of: operations) else { return obstacle.remark(self) }
        return obstacle.remark(self, adding: FormObstacle.onlyOwnData) + form
    }
}
