/// Site-wide pages for all officers and operators: help and cluster status. The sign-in page is not listed, because it
/// has no authenticated user.
enum SitePages {
    static let all: [any Page] = [
        Help(), HelpOnRules(), HelpOnRule(), EditionsPage(), PasswordPage(), Cluster(), ClusterMembers(),
        ClusterTerritory(),
        CloseTerritory(), ClusterSettings(),
    ]
}
