import NodeBase
package import ServiceLifecycle

/// Node that runs as a `Service` of the program's group until a graceful shutdown.
package protocol RunningNode: LocalAnswers, Service {
    /// True if `run` ended because the node's files were replaced. The program must then open the same directory again.
    var wantsRestart: Bool { get }
    /// Returns when the node can do its work, or has found that it cannot. A territory's node waits some seconds for
    /// the first answer of the centre.
    func settled() async
    /// True from the moment at which the node begins to stop.
    var isStopping: Bool { get }
    /// Returns when the node begins to stop, whatever the reason.
    func stopBegins() async
}

/// Running node that ends by a `StopSignal`.
protocol SignalledNode: RunningNode {
    var stopping: StopSignal { get }
}

extension SignalledNode {
    func stop() async { stopping.stop() }

    var isStopping: Bool { stopping.isStopped }

    func stopBegins() async { await stopping.begun.reached() }
}
