package import Records

/// An officer's cancellation of a card that its sender has signed. It waits for a supervisor.
///
/// It is stored as a correction without effect, with a mark. So the card counts at every node, also offline and in an
/// older version. The supervisor's confirmation is an ordinary cancellation, and a restoration is the rejection.
package enum HeldCancellation {
    package static let code = "R373"

    /// Sentinel places, used by no value. An entry replaces the first one in the opening to ask for the cancellation. A
    /// restoration replaces the second one in the opening, and in each request that it ends.
    package static let (placeOfRequest, placeOfEnd) = (UInt16.max - 5, UInt16.max - 6)
}

extension DocumentEntry {
    package var asksForCancellation: Bool { !entries(markedAt: HeldCancellation.placeOfRequest).isEmpty }

    /// True if the entry restores its record, or rejects a held cancellation.
    package var undoesCancellation: Bool { !entries(markedAt: HeldCancellation.placeOfEnd).isEmpty }

    fileprivate func entries(markedAt place: UInt16) -> [LogAddress] {
        guard act == .correct else { return [] }
        // Each merge asks every document, and few have a mark, so this allocates nothing for the others.
        var marked: [LogAddress] = []
        for write in writes where write.field == RecordField.cancelled {
            for dot in write.replaces where dot.place == place { marked.append(dot.at) }
        }
        return marked
    }
}

extension Array where Element: OpenedDocument {
    /// The requests of one record that no restoration has ended. They are held unless the record is cancelled.
    package var cancellationRequests: [Element] {
        // A key path of a generic element is interpreted at run time, which costs more than the test.
        guard contains(where: { $0.entry.asksForCancellation }) else { return [] }
        let ended = Set(resolvingNames.flatMap { $0.entry.entries(markedAt: HeldCancellation.placeOfEnd) })
        return filter { $0.entry.asksForCancellation && !ended.contains($0.at) }
    }
}
