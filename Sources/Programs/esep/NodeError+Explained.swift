import ClientCommands
import NodeBase

/// Lets `Command` print errors of a node's files like all other errors.
extension NodeError: ExplainedError {}
