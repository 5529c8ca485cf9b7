import Consensus

/// Way in which a snapshot can replace a damaged store without a loss of acknowledged entries, the term or the vote.
enum SnapshotFit: Equatable {
    /// The member cannot apply the entries after the snapshot: its log begins later, or their keys are destroyed.
    case tooOld
    /// The log contains the snapshot's last entry, and stays as it is.
    case keepingLog
    /// The log lacks the snapshot's last entry. So each of its entries is in the snapshot or can never be committed,
    /// and an empty log with this state replaces it.
    case replacingLog(HardState)

    /// - Parameter keysFrom: index up to which the member lacks keys of entries.
    init(_ head: SnapshotHead, log: StoredState, keysFrom: LogIndex) {
        let mark = head.mark
        let term = (log.terms.last { $0.index <= mark.index } ?? log.base.mark).term
        if mark.index < max(log.base.mark.index, keysFrom) {
            self = .tooOld
        } else if mark.index <= log.last, term == mark.term {
            self = .keepingLog
        } else {
            let own = log.hardState
            let isLater = mark.term > own.term
            self = .replacingLog(
                HardState(term: max(mark.term, own.term), vote: isLater ? nil : own.vote, last: mark.index))
        }
    }
}
