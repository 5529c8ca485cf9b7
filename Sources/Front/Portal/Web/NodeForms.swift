import NodeBase
import Pages

/// Begun forms on the disk of this node.
struct NodeForms: FormPlace {
    let node: any NodeService

    var acts: Int { node.personalActs }

    func forms() throws -> [Int64: [UInt8]] { try node.unsentForms() }

    func keep(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws {
        try node.keepUnsentForm(form, number: number, acts: acts, until: until)
    }
}
