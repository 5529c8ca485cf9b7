/// Counts the fields of a card before its blocks are expanded. Without the limit, a block that contains itself would
/// expand without end, and a few lines could need more memory than the machine has.
struct BlockSizes {
    let blocks: [String: Cell]
    private var known: [String: Int] = [:]

    /// The highest field number, and so the largest number of fields.
    private static let maxFields = 4_000

    init(blocks: [String: Cell]) {
        self.blocks = blocks
    }

    /// - Parameter path: the names of the blocks that contain these fields.
    mutating func count(_ fields: [Cell], within path: [String] = []) throws(CatalogueDefect) -> Int {
        var total = 0
        for field in fields {
            total += try size(of: field, within: path)
            guard total <= Self.maxFields else { throw field.defect("a card has more than \(Self.maxFields) fields") }
        }
        return total
    }

    private mutating func size(of field: Cell, within path: [String]) throws(CatalogueDefect) -> Int {
        guard let placed = field.member("block") else { return try 1 + count(field.elements("members"), within: path) }
        let name = try placed.text()
        if let size = known[name] { return size }
        guard !path.contains(name) else { throw placed.defect("the block \(name) contains itself") }
        // The expansion itself reports an unknown block.
        guard let block = blocks[name] else { return 1 }
        let size = try count(block.elements("fields"), within: path + [name])
        known[name] = size
        return size
    }
}
