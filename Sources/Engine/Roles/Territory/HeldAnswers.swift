import Records

/// Responses that wait until the partner has stored the entries they refer to. None waits longer than
/// `PartnerLimits.waitMilliseconds`, which also bounds their number.
struct HeldAnswers: Sendable {
    enum Answer: Sendable {
        case outcomes(Ticket, [SubmitOutcome])
        case recorded(Ticket, at: LogAddress)
        /// Permission for a read that shows the number of this entry.
        case shows(Ticket, at: LogAddress)
    }

    private var waiting: [(answer: Answer, needs: EntryIndex, since: UInt64)] = []

    /// Time since which the oldest answer waits, by the monotonic clock.
    var oldest: UInt64? { waiting.first?.since }

    mutating func add(_ answer: Answer, of own: AuthorNumber, now: UInt64) {
        let needs =
            switch answer {
            case .outcomes(_, let outcomes): outcomes.reduce(0) { max($0, $1.index(in: own)) }
            case .recorded(_, let at), .shows(_, let at): at.index
            }
        waiting.append((answer, needs, now))
    }

    /// Releases the answers that name no own entry after `index`.
    mutating func release(upTo index: EntryIndex, into effects: inout [TerritoryTurn.EffectAfterCommit]) {
        for held in waiting where held.needs <= index {
            switch held.answer {
            case .outcomes(let ticket, let outcomes): effects.append(.answer(ticket, outcomes))
            case .recorded(let ticket, let at), .shows(let ticket, let at): effects.append(.recorded(ticket, at: at))
            }
        }
        waiting.removeAll { $0.needs <= index }
    }

    /// Answers all callers, without the numbers of own entries after `last`.
    mutating func withhold(
        after last: LogAddress, because reason: String, into effects: inout [TerritoryTurn.EffectAfterCommit]
    ) {
        release(upTo: last.index, into: &effects)
        for held in waiting {
            switch held.answer {
            case .outcomes(let ticket, let outcomes):
                let shown = outcomes.map {
                    $0.index(in: last.author) > last.index ? .unavailable(.indefinite(reason)) : $0
                }
                effects.append(.answer(ticket, shown))
            // An audit entry has no number, and reads are served with one copy.
            case .recorded(let ticket, let at): effects.append(.recorded(ticket, at: at))
            case .shows(let ticket, _): effects.append(.answer(ticket, [.unavailable(.indefinite(reason))]))
            }
        }
        waiting = []
    }
}

extension SubmitOutcome {
    /// Returns the index of the entry whose number is shown; 0 if that is no entry of this author.
    fileprivate func index(in author: AuthorNumber) -> EntryIndex {
        switch self {
        case .registered(let at, _), .repeated(let at, _): at.author == author ? at.index : 0
        case .otherContent, .refused, .unreadable, .unavailable: 0
        }
    }
}
