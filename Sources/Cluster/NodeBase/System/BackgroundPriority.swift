package import Dispatch

/// Priority of background work: applying, preparing and index maintenance. The event loop and responses run first.
package enum BackgroundPriority {
    package static let priority = DispatchQoS.utility
}
