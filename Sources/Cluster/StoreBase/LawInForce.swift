package import Law
package import Records
import Synchronization

/// Law in force at a node, readable from any thread. Only its owner replaces it, always as a whole.
package final class LawInForce: Sendable {
    private let held: Mutex<NationLaw>

    package init(_ law: NationLaw) {
        held = Mutex(law)
    }

    package var current: NationLaw { held.withLock { $0 } }
    package var catalogue: Catalogue { held.withLock { $0.catalogue } }
    package var generation: Int { held.withLock { $0.generation } }

    package func replace(with law: NationLaw) {
        held.withLock { $0 = law }
    }

    /// Applies a decision that the centre has sent. The centre has compared an edition with the others, and the
    /// territory's catalogue can differ by lost ones.
    ///
    /// - Returns: reason why the decision has no effect; the law is then unchanged. Nil if the decision was applied.
    package func refusal(of decision: Decision) -> NationLaw.Refusal? {
        // Loading an edition takes milliseconds, so it happens outside the lock. Only the owner writes.
        var law = current
        do throws(NationLaw.Refusal) {
            try law.takeFromCentre(decision)
        } catch {
            return error
        }
        replace(with: law)
        return nil
    }
}
