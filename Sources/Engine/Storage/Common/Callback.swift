/// Closure that a `Mutex` can hold.
///
/// If the value of a `Mutex` is itself a closure, an optional closure or a tuple with one, each `withLock` stores the
/// closure back inside two more conversion thunks (Swift 6.3). Each call then needs more time and stack, until the
/// process crashes. A member of a struct is not converted.
package struct Callback<Function: Sendable>: Sendable {
    package let call: Function

    package init(_ call: Function) { self.call = call }
}
