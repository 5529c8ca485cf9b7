/// The replica's view of the Raft log: the term of every entry, and the bytes of the newest ones.
///
/// Terms change only with leaders, so they are stored as runs. The log matching check (thesis §3.5), the comparison for
/// a vote and the search for a common entry read nothing from the store, however long the log is.
struct RaftLog: Hashable, Sendable {
    /// Last entry that was compacted or installed. Nothing earlier is known.
    private(set) var base: LogPosition
    private(set) var last: LogIndex
    /// First entry of each term after the base, with ascending indices and terms. Entries before the first run have the
    /// base's term.
    private(set) var runs: [LogPosition]
    private(set) var cache = EntryCache()

    var lastMark: LogPosition { LogPosition(index: last, term: runs.last?.term ?? base.term) }

    /// Returns the term of an index from the base through the last entry; nil for any other index.
    func term(at index: LogIndex) -> Term? {
        guard index >= base.index, index <= last else { return nil }
        for run in runs.reversed() where run.index <= index {
            return run.term
        }
        return base.term
    }

    func mark(at index: LogIndex) -> LogPosition? {
        term(at: index).map { LogPosition(index: index, term: $0) }
    }

    func holds(_ mark: LogPosition) -> Bool { term(at: mark.index) == mark.term }

    /// Returns the last entry up to `index` whose term is at most `term`. A log that has `term` at `index` can agree
    /// with this log at most up to there. The search skips whole terms, so it needs one message per term, not per entry
    /// (thesis §3.5, at the end). Before the base the term is unknown and given as zero.
    func furthestAgreement(index: LogIndex, term: Term) -> LogPosition {
        var place = min(index, last)
        for run in runs.reversed() where run.index <= place {
            if run.term <= term {
                return LogPosition(index: place, term: run.term)
            }
            place = run.index.previous
        }
        guard place >= base.index else { return LogPosition(index: place, term: 0) }
        return base.term <= term ? LogPosition(index: place, term: base.term) : base
    }

    mutating func append(_ entry: RaftEntry) {
        append(entry.mark)
        cache.append(entry)
    }

    /// Appends an entry whose bytes are not kept in memory.
    mutating func append(_ mark: LogPosition) {
        precondition(mark.index == last.next, "an entry goes to the end of the log")
        precondition(mark.term >= lastMark.term, "terms never fall along the log")
        if mark.term != lastMark.term {
            runs.append(mark)
        }
        last = mark.index
    }

    /// Removes the entries from `index` on.
    mutating func truncate(from index: LogIndex) {
        precondition(index > base.index, "what was compacted is committed and stays")
        while let run = runs.last, run.index >= index {
            runs.removeLast()
        }
        last = min(last, index.previous)
        cache.removeSuffix(from: index)
    }

    /// Removes the entries up to `index`, which becomes the base.
    mutating func compact(through index: LogIndex) {
        guard let mark = mark(at: index) else { preconditionFailure("compaction beyond the log") }
        let following = runs.firstIndex { $0.index > index } ?? runs.count
        runs.removeFirst(following)
        base = mark
        cache.removePrefix(through: index)
    }

    /// Replaces the whole log by a snapshot that ends at `mark`.
    mutating func reset(to mark: LogPosition) {
        self = RaftLog(base: mark, last: mark.index, runs: [])
    }

    /// Returns the entries from `first` through `last` within the limit, at least one. Nil if memory lacks one of them.
    func cached(from first: LogIndex, through last: LogIndex, costLimit: Int) -> [RaftEntry]? {
        cache.slice(from: first, through: last, costLimit: costLimit)
    }

    mutating func shrinkCache(to limit: Int, through index: LogIndex) {
        cache.shrink(to: limit, through: index)
    }
}
