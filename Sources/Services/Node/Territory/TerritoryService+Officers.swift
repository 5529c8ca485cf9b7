import Admin
import Contract
import Logging
import NodeBase

extension TerritoryService {
    /// Tells the centre of wrong one-time codes, within a second or as soon as there is a line, until the task is
    /// cancelled.
    func reportWrongCodes() async {
        while !Task.isCancelled {
            await signIns.reportWrongCodes()
            do { try await Task.sleep(for: .seconds(1)) } catch { return }
        }
    }

    func noteRefusal(of operation: Contract.Operation, _ caller: Caller) async {
        await RefusedRequests(journal: ownJournal, logger: logger).note(operation, caller)
    }
}
