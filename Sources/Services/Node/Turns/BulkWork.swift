import Dispatch

/// Priority of work that may wait: applying, preparing and index maintenance. Turns and answers to callers go first.
enum BulkWork {
    static let priority = DispatchQoS.utility
}
