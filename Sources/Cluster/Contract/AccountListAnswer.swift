/// `GET /v1/accounts`: a list of account entries. It leaves out those of blocked persons, except for open searches.
///
/// Programs open every element by its number. So only a caller who asks with `blocks=true` gets a last element without
/// a number, which names the acts. Every caller gets their count in the header `Esep-Blocks`.
package struct AccountListAnswer: ContractValue {
    package var entries: [AccountAnswer]
    /// Acts in force that block persons. They are the same whatever the filter: a list must not tell in which
    /// account or state a blocked person is.
    package var blocks: [RestrictionAnswer]
    private var namesBlocks: Bool

    package init(_ entries: [AccountAnswer], blocks: [RestrictionAnswer], namesBlocks: Bool = true) {
        self.entries = entries
        self.blocks = blocks
        self.namesBlocks = namesBlocks
    }

    package init(json: JSONValue) throws(ContractError) {
        let all = try AccountAnswer.list(json)
        self.init(all.filter { !$0.number.isEmpty }, blocks: all.filter(\.number.isEmpty).flatMap(\.blocks))
    }

    package var json: JSONValue {
        .values(entries + (namesBlocks && !blocks.isEmpty ? [AccountAnswer(blockedBy: blocks)] : []))
    }

    package func page(next: String? = nil, total: UInt64? = nil) -> ListPage {
        var page = ListPage(json, next: next, total: total)
        page.blockCount = UInt64(blocks.count)
        return page
    }
}
