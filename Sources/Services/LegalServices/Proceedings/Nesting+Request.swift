package import Contract
import Law
package import NodeBase

extension Nesting {
    /// Returns the bytes of a document whose fields an officer gave by their dotted paths.
    package static func bytes(of fields: JSONValue) throws(NodeError) -> [UInt8] {
        do throws(ProblemAnswer) {
            return try document(fields).bytes()
        } catch {
            throw NodeError(.invalid, error.detail, remedy: error.remedy, field: error.field)
        }
    }
}
