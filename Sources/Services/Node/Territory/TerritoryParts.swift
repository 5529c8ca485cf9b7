import Law
package import Logging
package import NodeBase
import Records
package import Replication
package import Roles
package import Storage
package import StoreBase
import Synchronization
package import TerritoryShard
import Uplink
import Vault
import Wire

/// Objects that a territory's node makes from its files before it runs.
package struct TerritoryParts {
    package let law: LawInForce
    package let store: TerritoryStore
    package let index: NodeIndex
    package let opener: BlockOpener
    package let indexing: TerritoryIndexing
    package let drafters: DrafterPool
    package let moving: QuarantineMover
    package let storing: TerritoryStoring
    package let role: Territory

    /// - Parameter law: the program's own editions. The received decisions are applied to it.
    package init(
        _ files: OpenedFiles, law: LawInForce, salt: UInt64, partner: PartnerSettings? = nil,
        _ logger: Logger
    ) throws(StorageError) {
        let seat = files.configuration.territorySeat
        let trees = try files.keyring.trees()
        guard let tree = trees.first(where: { $0.author == seat.author.number })?.tree else {
            throw StorageError.damaged(file: files.directory.keyring, what: "the node's own key tree is missing")
        }
        let store = try TerritoryStore(
            path: files.directory.store, seat: seat, formers: files.configuration.logs)
        let refusals = try store.restore(
            law, index: files.directory.index, verified: files.verifiedDecisions)
        for (at, refusal) in refusals {
            logger.error("decision \(at.index) of the centre has no effect here: \(refusal)")
        }
        let dictionaries = BlockDictionaries(law.catalogue)
        let index = try TerritoryIndexing.open(path: files.directory.index, owner: files.owner, for: store)
        index.reportDeletion(to: logger)
        let opener = BlockOpener(
            dictionaries: dictionaries, trees: trees,
            only: store.recovered.awaitsDownlink ? seat.author.number : nil)
        indexing = TerritoryIndexing(
            store: store, index: index, opener: opener, blind: files.blind, catalogue: law.catalogue)
        try indexing.begin()
        // Last step before the node is made. From here on, this directory counts as the one where the author writes.
        let isInPlace = try DirectoryMark(directory: files.directory).renew(in: store)
        let leaves = try LeafCounter(keyring: files.keyring)
        // The keyring can come from a backup. One key for two blocks would destroy both persons' data at once.
        if let last = try store.lastLeaf() { leaves.advance(to: last + LeafCounter.reservation) }
        drafters = DrafterPool(law: law) { [blind = files.blind] law in
            Drafter(
                law: law,
                sealer: BlockSealer(
                    author: seat.author, tree: tree, salt: salt, leaves: leaves, dictionaries: dictionaries),
                blind: blind, territory: seat.territory)
        }
        let sealer = Mutex(
            BlockSealer(
                author: seat.author, tree: tree, salt: salt, leaves: leaves, dictionaries: dictionaries))
        moving = QuarantineMover(
            store: store, blind: files.blind, catalogue: { law.catalogue }
        ) { [keyring = files.keyring] unopened, document, at throws(StorageError) in
            try ShardBlocks(in: store, opener: opener, keyring: keyring, law: law.current)
                .damage(among: unopened, of: document, at: at)
        } open: { entry, at, salt in
            opener.plains(of: entry, at: at, salt: salt)
        } seal: { plain, slot, document throws(StorageError) in
            try sealer.withLock { sealer throws(StorageError) in
                try sealer.reseal(plain, slot: slot, of: document)
            }
        }
        storing = TerritoryStoring(
            store: store, index: index, keyring: files.keyring, opener: opener, law: law, blind: files.blind,
            logger: logger)
        role = Territory(
            seat: seat, state: store.recovered, told: store.toldIndex, trust: isInPlace ? .unconfirmed : .copied,
            hasIndex: index.lacks == 0, partner: partner)
        (self.law, self.store, self.index, self.opener) = (law, store, index, opener)
    }
}
