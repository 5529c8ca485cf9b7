import Admin
import CentreState
import Law
package import Logging
import NodeBase
import Replication
import Reports
import Roles
import Storage
import StoreBase

extension ReportOperations {
    private static let totals = BlockingThread("esep.totals")

    /// Runs until the task is cancelled. Followers run it too, because any of them can become the leader.
    package func maintainCaches(logger: Logger) async {
        await withDiscardingTaskGroup { group in
            group.addTask(executorPreference: Self.totals) { await preloadTotals() }
            group.addTask(executorPreference: Self.counts) { await maintainColumns(logger: logger) }
        }
    }

    /// Counts the open register entries and the documents of a large store, so that no request has to. After a failure,
    /// the next request counts them and reports the error.
    private func preloadTotals() async {
        guard ColumnUpkeep(of: store).isUseful else { return }
        ReadInterruption.$current.withValue(ReadInterruption { Task.isCancelled }) {
            _ = try? store.accounts.openCounts()
            _ = try? CentreExport(store).documentCount()
        }
    }

    private func maintainColumns(logger: Logger) async {
        var upkeep = ColumnUpkeep(of: store)
        var pause = Duration.zero
        while (try? await Task.sleep(for: pause)) != nil {
            let today = SystemClock.today
            do {
                // The short pause lets waiting counts run.
                pause = try upkeep.step(on: today) { try preload(on: today) } ? .milliseconds(10) : .seconds(1)
            } catch {
                logger.warning("reports can be slow, because the column cache was not loaded or saved: \(error)")
                pause = .seconds(60)
            }
        }
    }

    func preload(on today: Day) throws(StorageError) -> ColumnPreload {
        let edition = law.catalogue.edition(on: today)
        let plans = edition.forms.flatMap { form -> [CountPlan] in
            let period = ReportSchedule.period(of: form, holding: today)
            let sections = form.sections.compactMap {
                try? SectionCounting(section: $0, edition: edition, period: period)
            }
            guard let counting = try? Self.counting(form, edition, period) else { return [] }
            let proofs = ((try? Self.followUps(of: counting, section: nil)) ?? []).flatMap(\.plans)
            return proofs + counting.plans + ((try? PublicCounting(counting))?.plans ?? []) + sections.flatMap(\.plans)
        }
        return try ColumnPreload(for: plans, queriesOf: edition.kinds, in: store)
    }
}
