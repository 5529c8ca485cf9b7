import Dispatch
import Synchronization

extension Array where Element: Sendable {
    /// Transforms the elements on this thread and on idle processors. The results keep the order of the elements, and
    /// the first failed element decides the error. Other threads see no task-local values.
    package func concurrentMap<Value: Sendable, Failure: Error>(
        _ transform: @Sendable (Element) throws(Failure) -> Value
    ) throws(Failure) -> [Value] {
        let results = Mutex([Result<Value, Failure>?](repeating: nil, count: count))
        DispatchQueue.concurrentPerform(iterations: count) { place in
            let result = Result { () throws(Failure) in try transform(self[place]) }
            results.withLock { $0[place] = result }
        }
        return try results.withLock { $0.compactMap(\.self) }.map { result throws(Failure) in try result.get() }
    }
}
