import Law
import Storage

/// Component of an apply transaction, such as registers or findings. All share the state in `CentreApply`.
protocol ApplyComponent {
    var apply: CentreApply { get }
}

extension ApplyComponent {
    var store: CentreStore { apply.store }
    var connection: Connection { apply.connection }
    var statements: CentreStatements { apply.statements }
    var law: CentreLaw { apply.law }
    var today: Day { apply.today }
}

extension CentreApply {
    var registryActs: RegistryActs { RegistryActs(apply: self) }
    var decisions: NationalDecisions { NationalDecisions(apply: self) }
    var placing: RecordAssignment { RecordAssignment(apply: self) }
    var sharing: RecordSharing { RecordSharing(apply: self) }
    var numbers: NumberLedger { NumberLedger(apply: self) }
    var accounts: AccountWork { AccountWork(apply: self) }
    var judge: NationalRuleEvaluator { NationalRuleEvaluator(apply: self) }
    var likenessReview: LikenessReview { LikenessReview(apply: self) }
    var proceedings: ProceedingWork { ProceedingWork(apply: self) }
    var deferredTasks: DeferredTasks { DeferredTasks(apply: self) }
    var downlinkPacking: DownlinkPacking { DownlinkPacking(apply: self) }
    var derivation: Derivation { Derivation(apply: self) }
    var personDerivation: PersonDerivation { PersonDerivation(apply: self) }

    /// Day of the leader's clock in the proposal that is applied.
    var today: Day { Day(milliseconds: leaderMilliseconds) }
}
