/// Rights of all roles. The server, the reference page and the test of every cell read this table. An operation or a
/// role that is not in the table is refused.
///
/// A cell holds the reach and the needs of a `Grant`, in their letters. `anybody` is a caller who has not signed in.
package enum AccessTable {
    private static let text = """
        operation           registrar supervisor analyst requester dpo auditor operator anybody
        submitDocuments     T         -          -       -         -   -       -        -
        listRecords         T         N          -       -         N   N       -        -
        findPlate           Tp        Nb         -       -         Nb  -       -        -
        searchRecords       Tp        Nb         -       -         Nb  -       -        -
        listUnsent          T         N          -       -         N   N       -        -
        describeRecords     Tp        Nb         -       -         Nb  -       -        -
        showRecord          Tp        Nb         -       Fb        Nb  -       -        -
        showHistory         Tp        Nb         -       Fb        Nb  -       -        -
        correctRecord       Tp        Nb         -       -         -   -       -        -
        cancelRecord        Tp        Nb         -       -         -   -       -        -
        restoreRecord       Tp        Nb         -       -         -   -       -        -
        listDiscrepancies   Tp        Nb         -       -         -   -       -        -
        showDiscrepancy     Tp        Nb         -       -         -   -       -        -
        resolveDiscrepancy  Tp        Nb         -       -         -   -       -        -
        transferRecords     -         Na         -       -         -   -       -        -
        joinRecords         -         Nb2        -       -         -   -       -        -
        requestExport       -         Nb2        -       -         -   -       -        -
        exportRecords       -         Nb         -       -         -   -       -        -
        listProceedings     T         N          N       -         N   N       -        -
        showProceeding      T         N          N       -         N   N       -        -
        openProceeding      T         D          D       -         D   -       -        -
        takeStep            T         N          N       -         N   -       -        -
        showLetter          Tp        Nb         Dp      -         Nb  -       -        -
        answerProceeding    Tp        Nb         Dp      Fb        Nb  -       -        -
        checkProceeding     N         N          N       N         N   N       N        N
        openBox             T         -          -       -         -   -       -        -
        findPersons         -         Nb         -       Nb        Nb  -       -        -
        checkWanted         -         Nb         -       Nb        Nb  -       -        -
        checkWantedList     -         Nb         -       Nb        Nb  -       -        -
        listConflicts       -         Nb         -       -         Nb  -       -        -
        decidePersons       -         Nb2        -       -         -   -       -        -
        sortPersons         -         Nb2        -       -         -   -       -        -
        partCards           -         Nb2        -       -         -   -       -        -
        listCandidates      -         Nb         -       -         Nb  -       -        -
        reviewCandidate     -         Nb         -       -         -   -       -        -
        listAccounts        -         Nb         -       -         -   -       -        -
        countAccounts       -         N          N       -         -   N       -        -
        showAccount         -         Nb         -       Fb        Nb  -       -        -
        disclosePerson      -         Nb         -       -         Nb  -       -        -
        certifyPerson       -         Nb         -       -         Nb  -       -        -
        listPublished       -         N          N       -         N   N       N        -
        listWithheld        -         N          -       -         N   -       -        -
        startAccountsCheck  -         -          -       -         -   S       S        -
        showAccountsCheck   -         -          -       -         -   S       S        -
        planPersonal        -         Nb         -       -         Nb  -       -        -
        changePersonal      -         -          -       -         Na? -       -        -
        holdPersonal        -         Na         -       -         -   -       -        -
        listPersonal        -         N          -       -         N   N       -        -
        listExpired         -         Nb         -       -         Nb  -       -        -
        showPersonal        -         N          -       -         N   N       -        -
        listOutbox          -         N          -       -         N   N       -        -
        changeOutbox        -         -          -       -         Nb  -       -        -
        listHeld            Tp        Nb         -       -         -   -       -        -
        confirmHeld         -         Nb?        -       -         -   -       -        -
        reopenHeld          -         Nb         -       -         -   -       -        -
        listStandings       -         Nb         -       -         -   -       -        -
        decideStanding      -         Nb         -       -         -   -       -        -
        listFindings        T         N          N       -         -   -       -        -
        listReconciliation  T         N          N       -         -   -       -        -
        listPunctuality     T         N          N       -         -   -       -        -
        sampleRecords       -         N          -       -         -   -       -        -
        listReports         T         N          N       -         -   N       -        -
        listDueReports      T         N          N       -         -   N       -        -
        runReport           T         N          N       -         -   N       -        -
        runQuery            T         N          N       -         -   N       -        -
        listQueryCards      Tb        Nb         -       -         Nb  Nb      -        -
        placeReport         -         Na         -       -         -   -       -        -
        feedFacts           -         N          N       -         -   -       -        -
        listCollections     -         N          N       -         -   N       -        -
        changeCollections   -         N          N       -         -   -       -        -
        listSenders         N         N          -       -         -   N       N        -
        registerSender      -         Na?        -       -         -   -       -        -
        closeSender         -         Na?        -       -         -   -       -        -
        revokeSender        -         Na         -       -         -   -       -        -
        listMissing         -         N          N       -         -   N       -        -
        listTerritories     -         N          N       -         -   N       N        -
        changeBody          -         -          -       -         -   -       Sa?      -
        showTerritory       T         -          -       -         -   -       -        -
        showDesk            T         N          N       -         N   N       N        -
        listLimitations     T         N          -       -         -   -       -        -
        listApplicants      T         N          -       -         -   -       -        -
        showConfig          N         N          N       N         N   N       N        -
        changeConfig        -         -          -       -         -   -       Sa2      -
        listEditions        N         N          N       N         N   N       N        -
        listResources       -         N          -       N         -   N       N        -
        connectResource     -         Na?        -       -         -   -       -        -
        disconnectResource  -         Na         -       -         -   -       -        -
        enactEdition        -         Na2        -       -         -   -       -        -
        showEdition         N         N          N       N         N   N       N        -
        listCatalogue       N         N          N       N         N   N       N        N
        showKind            N         N          N       N         N   N       N        N
        showSchema          N         N          N       N         N   N       N        N
        showExample         N         N          N       N         N   N       N        N
        listCodes           N         N          N       N         N   N       N        N
        showContract        N         N          N       N         N   N       N        N
        showStatus          -         -          -       -         -   S       S        -
        showNode            -         -          -       -         -   S       S        -
        showJournal         -         T          -       -         Nb  N       -        -
        searchJournal       -         Tb         -       -         Nb  -       -        -
        listHeads           -         N          -       -         N   N       -        -
        proveEntry          -         N          -       -         N   N       -        -
        issueToken          -         -          -       -         -   -       S?       -
        issueCertificate    -         -          -       -         -   -       S2       -
        listMembers         -         -          -       -         -   S       S        -
        changeMembers       -         -          -       -         -   -       S?       -
        transferLead        -         -          -       -         -   -       S        -
        drainCentre         -         -          -       -         -   -       S        -
        checkCluster        -         -          -       -         -   S       S        -
        stopNode            -         -          -       -         -   -       S        -
        trustClock          -         -          -       -         -   -       S        -
        listLogMessages     -         -          -       -         -   S       S        -
        startBackup         -         -          -       -         -   -       S        -
        showBackup          -         -          -       -         -   S       S        -
        exportBundle        -         -          -       -         -   -       S        -
        importBundle        -         -          -       -         -   -       S        -
        receiptOfBundle     -         -          -       -         -   -       S        -
        rekeyBundles        -         -          -       -         -   -       S?       -
        listBundles         -         -          -       -         -   S       S        -
        listOfficers        -         -          -       -         N   N       N        -
        changeOfficer       -         -          -       -         -   -       Sa?      -
        changeOfficers      -         -          -       -         -   -       Sa?      -
        suspendOfficer      -         -          -       -         -   -       Sa       -
        resetOwnPassword    O         O          O       O         O   O       O        -
        signIn              O         O          O       O         O   O       O        O
        signOut             O         O          O       O         O   O       O        O
        listApprovals       -         N          -       -         N   N       N        -
        decideApproval      -         N          -       -         N   -       N        -
        """

    /// Rights by the id of the operation. The key `nil` of the inner table means a caller who has not signed in.
    private static let grants: [String: [OfficerRole?: Grant]] = {
        let lines = text.split(separator: "\n").map { $0.split(separator: " ") }
        let roles = lines[0].dropFirst().map { OfficerRole(rawValue: String($0)) }
        return Dictionary(
            uniqueKeysWithValues: lines.dropFirst().map { cells in
                let row = zip(roles, cells.dropFirst()).compactMap { role, cell in
                    Grant(cell: cell).map { (role, $0) }
                }
                return (String(cells[0]), Dictionary(uniqueKeysWithValues: row))
            })
    }()

    /// Rights of an agency's program, which has the token of one sender. They reach the documents and requests of this
    /// sender only. The request itself is the basis of its answer.
    private static let grantsOfPrograms: [String: Grant] = [
        Operation.submitDocuments.id: Grant(.territory), Operation.answerProceeding.id: Grant(.territory),
        Operation.openBox.id: Grant(.territory),
    ]

    /// Operations of an analyst's token, which scheduled jobs use: feeds, figures and the public site's build.
    private static let ofScheduledJobs: Set<Operation> = [
        .feedFacts, .listReports, .listDueReports, .runReport, .runQuery, .countAccounts, .listPublished,
        .listTerritories, .listEditions, .showEdition,
    ]

    /// Returns the right of a token to use an operation, beside the rights that everybody has.
    package static func grantOfToken(for operation: Operation, of role: OfficerRole) -> Grant? {
        switch role {
        case .registrar: grantsOfPrograms[operation.id]
        case .analyst: ofScheduledJobs.contains(operation) ? grant(of: operation, for: role) : nil
        default: nil
        }
    }

    /// Returns the right of a role to use an operation, or nil if the role has none.
    ///
    /// - Parameter role: nil for a caller who has not signed in.
    package static func grant(of operation: Operation, for role: OfficerRole?) -> Grant? {
        grants[operation.id]?[role]
    }

    /// Ids of the operations in the table. A test compares them with the declared operations.
    package static var operations: Set<String> { Set(grants.keys) }
}
