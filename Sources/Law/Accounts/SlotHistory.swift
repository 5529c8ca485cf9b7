package import Records

/// Persons and organisations whom one slot of a card has named. A correction can put another one there, or nobody.
package struct SlotHistory: Hashable, Sendable {
    package struct Change: Hashable, Sendable {
        /// Greatest stamp of the record's entries after the correction. The least stamp for the opening.
        package var since: Stamp
        /// Persons are counted from 1 in the order in which the slot first named them. 0 is nobody.
        package var person: Int

        package init(since: Stamp, person: Int) {
            self.since = since
            self.person = person
        }
    }

    /// The present subject; nil if the slot is empty.
    package var subject: SubjectNumber?
    /// The first person and each later change, in the order of applying. Empty if the slot has named nobody else.
    package var changes: [Change] = []

    package init(subject: SubjectNumber?) {
        self.subject = subject
    }

    /// Person or organisation for whom a record opens an account entry.
    struct Holder {
        var concerns: AccountEvent.Concerns
        /// Time from which on the slot names the holder.
        var since: Stamp = Self.start
        /// Time of the correction that removed the holder; nil if the slot still names them.
        var left: Stamp?

        static let start = Stamp(bits: 0)
    }

    /// Returns those whom the slot named at any time of a period, in the order in which it first named them.
    ///
    /// - Parameter end: nil for a period that lasts.
    func holders(from first: Stamp, until end: Stamp?) -> [Holder] {
        let present = subject.map { AccountEvent.Concerns.subject($0) }
        if changes.isEmpty { return present.map { [Holder(concerns: $0)] } ?? [] }
        let never = Stamp(bits: .max)
        let ends = changes.dropFirst().map(\.since) + [never]
        return Set(changes.map(\.person)).subtracting([0]).sorted().compactMap { person -> Holder? in
            let spans = zip(changes, ends).filter { $0.0.person == person }
            guard let start = spans.first?.0.since, let last = spans.last?.1,
                spans.contains(where: { $0.0.since < end ?? never && $0.1 > first })
            else { return nil }
            if last == never { return Holder(concerns: present ?? .nobody, since: start) }
            return Holder(concerns: .nobody, since: start, left: last)
        }
    }
}
