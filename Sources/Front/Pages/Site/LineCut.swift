package import Contract
import Law

extension Frame.LineCut {
    /// Returns nil if the territory is connected to the centre.
    package init?(_ own: OwnTerritoryAnswer, _ visit: Visit) {
        guard !own.isConnected else { return nil }
        self.init(
            since: FieldWords.moment(own.since).map(visit.moment) ?? "",
            waiting: visit.number(Int(clamping: own.waitingDocuments ?? own.waiting)))
        if visit.may(.listUnsent) { list = visit.link(BacklogPage().path) }
    }
}
