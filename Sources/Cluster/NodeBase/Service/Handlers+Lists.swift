import Contract
import Storage

extension Handlers {
    /// Answers a call, and names the damaged records that a list has omitted. The response must show them.
    package func answerSkippingDamage(
        _ call: ServiceCall
    ) async throws(NodeError) -> (answer: Answer, unreadable: [String]) {
        guard call.operation.has(.skipsDamage) else { return (try await answer(call), []) }
        let skipped = SkippedRecords()
        let result = await SkippedRecords.$current.withValue(skipped) { () async -> Result<Answer, NodeError> in
            do throws(NodeError) { return .success(try await answer(call)) } catch { return .failure(error) }
        }
        let (found, names) = (try result.get(), skipped.names)
        guard !names.isEmpty, case .value(let value) = found, var list = value as? RecordListAnswer else {
            return (found, names)
        }
        (list.isPartial, list.unreadable) = (true, names)
        return (.value(list), names)
    }
}

extension NodeError: DamageError {
    package var isDamage: Bool { code == .damaged }
}
