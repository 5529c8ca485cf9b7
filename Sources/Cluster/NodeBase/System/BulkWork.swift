package import Dispatch

/// Priority of work that may wait: applying, preparing and index maintenance. Turns and answers to callers go first.
package enum BulkWork {
    package static let priority = DispatchQoS.utility
}
