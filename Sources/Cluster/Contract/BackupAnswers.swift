/// `POST /v1/backups`. The node itself reads and writes these places, so they are absolute paths on its machine.
package struct BackupRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("BackupRequest", Self.self)

    /// Folder for the backups of this node.
    package var to: String
    /// File with the public key. Only somebody who can write on the node's machine chooses who can open a backup.
    package var keyFile: String
    /// Folder for the backup of the node's keys; nil if the last backup of the keys is still current.
    package var keysTo: String?
    /// Number of backups that remain; nil to delete none.
    package var keep: UInt64?
    /// True to accept a backup that no existing backup of the keys opens.
    @OptionalMember package var withoutKeys: Bool?

    package init(to: String, keyFile: String, keysTo: String? = nil, keep: UInt64? = nil, withoutKeys: Bool? = nil) {
        self.to = to
        self.keyFile = keyFile
        self.keysTo = keysTo
        self.keep = keep
        self.withoutKeys = withoutKeys
    }
}

/// Last backup of a node that was read back in full: member `backup` of `GET /v1/node` and `/v1/backups`.
package struct LastBackupAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("LastBackup", Self.self)

    /// Moment that the backup shows.
    package var madeAt: String
    /// Last entry of a territory's log, or last applied index of the centre's Raft log.
    package var position: UInt64
    /// Folder of the backup on the node's machine.
    package var place: String
    /// Moment at which the backup had been read back and compared.
    package var verified: String

    package init(madeAt: String, position: UInt64, place: String, verified: String) {
        self.madeAt = madeAt
        self.position = position
        self.place = place
        self.verified = verified
    }
}

/// Damage in a database: member `damage` of `GET /v1/node`. No backup is made of a damaged store or keyring.
package struct DamageAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Damage", Self.self)

    package var foundAt: String
    /// Name of the file in the node's directory.
    package var file: String
    /// First finding, such as the number of a damaged page.
    package var finding: String

    package init(foundAt: String, file: String, finding: String) {
        self.foundAt = foundAt
        self.file = file
        self.finding = finding
    }
}

/// Last rehearsed restore of a node's backup: member `rehearsal` of `GET /v1/node`.
package struct RehearsalAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Rehearsal", Self.self)

    package var at: String
    /// Moment and position that the backup shows.
    package var madeAt: String
    package var position: UInt64
    package var seconds: UInt64
    /// Fault that the rehearsal found; nil if the backup can be restored.
    package var fault: String?

    package init(at: String, madeAt: String, position: UInt64, seconds: UInt64, fault: String?) {
        self.at = at
        self.madeAt = madeAt
        self.position = position
        self.seconds = seconds
        self.fault = fault
    }
}

/// `GET /v1/backups`: state of the backup that this node makes, or made last since its start.
package struct BackupAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Backup", Self.self)

    package enum State: String, CaseIterable, MemberValue {
        case none, running, done, failed
    }

    package var state: State
    /// Present step, in a few words.
    package var step = ""
    /// Bytes of the step that are done, and all of them.
    package var done: UInt64 = 0
    package var total: UInt64 = 0
    /// Size of the store, and of the pieces that no earlier backup has.
    package var bytes: UInt64 = 0
    package var newBytes: UInt64 = 0
    /// File with the newest backup of the keys, and its moment; nil if there is none.
    package var keys: String?
    package var keysMadeAt: String?
    /// Deleted older backups.
    package var deleted: [String] = []
    /// Reason of a failure, and what to do next.
    package var problem: String?
    package var remedy: String?
    /// The verified backup; nil until there is one.
    @OptionalMember package var backup: LastBackupAnswer?
    @OptionalMember package var warnings: [String] = []

    package init(state: State) { self.state = state }
}
