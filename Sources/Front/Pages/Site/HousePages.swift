/// Pages for all officers and for operators: help and the state of the cluster. The sign-in is not in this list,
/// because it has no visitor yet.
enum HousePages {
    static let all: [any Page] = [
        Help(), HelpOnRules(), HelpOnRule(), EditionsPage(), PasswordPage(), Cluster(), ClusterMembers(),
        ClusterTerritory(),
        CloseTerritory(), ClusterSettings(),
    ]
}
