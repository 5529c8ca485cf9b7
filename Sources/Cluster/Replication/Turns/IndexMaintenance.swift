import Dispatch
package import Logging
package import NodeBase
package import Records
package import Storage

extension Logger {
    /// Logs how many rows the search index still lacks.
    package func note(rowsToIndex left: EntryIndex) {
        notice(
            "the search index lacks \(left) rows. They are being added, which takes about a minute for each million.")
    }
}

extension NodeIndex {
    /// Sentence about the rows that are still to be added; nil if there are none.
    package var lack: String? {
        let lacks = lacks
        return lacks == 0 ? nil : "The node is making its search index, which still lacks \(lacks) rows."
    }

    /// Logs that the node is rebuilding the index.
    package func reportDeletion(to logger: Logger) {
        guard let deletion else { return }
        logger.notice(
            """
            the search index was deleted: \(deletion). The node makes a new one from the stored documents
            """)
    }
}

/// Merges the parts of the search index in short slices while the node runs.
package struct IndexMaintenance {
    package let index: NodeIndex
    let stopping: StopSignal
    /// Runs a slice of other work while the index has none. True if more is left.
    var spare: @Sendable () throws(StorageError) -> Bool = { false }

    /// Pause after a slice when no work is left.
    private static let pause = Duration.milliseconds(200)
    /// Pause between slices of spare work. Such work may last for hours, and the pause leaves the core to others.
    private static let sparePause = Duration.milliseconds(20)

    /// Keeps slices off the shared pool: a slice may use a core for some milliseconds, and the pool has one thread per
    /// core.
    private let queue = DispatchQueue(label: "esep.index", qos: BackgroundPriority.priority)

    package init(
        index: NodeIndex, stopping: StopSignal, spare: @escaping @Sendable () throws(StorageError) -> Bool = { false }
    ) {
        self.index = index
        self.stopping = stopping
        self.spare = spare
    }

    package func run() async {
        while !Task.isCancelled {
            var pause = Self.pause
            do throws(StorageError) {
                if try await beside({ [index] () throws(StorageError) in try index.work() }).get() { continue }
                if try await beside(spare).get() { pause = Self.sparePause }
            } catch {
                guard case .full = error else {
                    stopping.fail("\(error)")
                    return
                }
            }
            // A cancelled sleep needs no handling, because the loop checks for cancellation.
            try? await Task.sleep(for: pause)
        }
    }

    /// Runs a slice of work on `queue`. True if more is left.
    private func beside(
        _ work: @escaping @Sendable () throws(StorageError) -> Bool
    ) async -> Result<Bool, StorageError> {
        await withCheckedContinuation { continuation in
            queue.async {
                do throws(StorageError) {
                    continuation.resume(returning: .success(try work()))
                } catch {
                    continuation.resume(returning: .failure(error))
                }
            }
        }
    }
}
