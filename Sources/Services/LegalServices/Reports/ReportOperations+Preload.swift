import Admin
import CentreState
import Consensus
import Law
import NodeBase
import Replication
import Reports
import Roles
import Storage
import StoreBase

extension ReportOperations {
    /// Counts the open register entries, and then fills the column cache whenever this node becomes the leader. The
    /// first request for the registers, a form or a query would otherwise wait for seconds.
    package func preloadCounts() async {
        if ColumnPreload.isUseful(in: store) { await withTaskExecutorPreference(Self.counts) { await countEntries() } }
        var wasNeeded = false
        repeat {
            let isNeeded = acts.node.published.openTerm != nil && ColumnPreload.isUseful(in: store)
            if isNeeded, !wasNeeded { await withTaskExecutorPreference(Self.counts) { await preloadColumns() } }
            wasNeeded = isNeeded
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }

    /// After a failure, the next request counts them and reports the error.
    private func countEntries() async {
        let untilStop = ReadInterruption { Task.isCancelled }
        ReadInterruption.$current.withValue(untilStop) { _ = try? store.accounts.openCounts() }
    }

    /// After a failure, the next request loads its own columns and reports the error.
    func preloadColumns() async {
        let today = SystemClock.today
        let edition = law.catalogue.edition(on: today)
        let plans = edition.forms.flatMap { form -> [CountPlan] in
            let period = ReportPeriod(holding: today, length: ReportSchedule.length(of: form))
            let sections = form.sections.compactMap {
                try? SectionCounting(section: $0, edition: edition, period: period)
            }
            guard let counting = try? Self.counting(form, edition, period) else { return [] }
            return counting.plans + ((try? PublicCounting(counting))?.plans ?? []) + sections.flatMap(\.plans)
        }
        var preload = try? ColumnPreload(for: plans, queriesOf: edition.kinds, in: store)
        // The pause lets waiting counts run.
        while !Task.isCancelled, (try? preload?.step()) == true { try? await Task.sleep(for: .milliseconds(10)) }
    }
}
