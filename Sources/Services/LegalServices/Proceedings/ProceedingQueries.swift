package import CentreState
package import Contract
package import Law
package import NodeBase
import Records
import Storage
package import StoreBase
import TerritoryShard

/// Proceedings of the nation, as the centre shows them. The centre holds every card.
package struct ProceedingQueries {
    let store: CentreStore
    let law: LawInForce
    let cards: any ProceedingStore
    let queries: RecordQueries

    package init(store: CentreStore, law: LawInForce, cards: any ProceedingStore, queries: RecordQueries) {
        self.store = store
        self.law = law
        self.cards = cards
        self.queries = queries
    }

    private var today: Day { SystemClock.today }

    package func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        guard filter.reach == .nation else { return ProceedingListAnswer(proceedings: [], next: nil) }
        let place = try filter.after.map { text throws(NodeError) in
            let parts = text.split(separator: "-").compactMap { Int64($0) }
            guard parts.count == 2 else { throw .wrongCursor(text) }
            return CentreProceedings.Place(until: parts[0], anchor: parts[1])
        }
        let lines = try NodeError.translated(
            store.proceedings.open(
                codes: filter.codes, lateOn: filter.isLate ? today : nil, after: place, limit: filter.limit))
        let rendering = ProceedingRendering(language: filter.language, today: today)
        var found: [ProceedingListAnswer.Line] = []
        for line in lines {
            let one = try SkippedRecords.skipping(store.records.name(ofDamaged: line.anchor)) { () throws(NodeError) in
                try NodeError.translated(store.records.record(at: line.anchor)).flatMap(queries.read)
                    .flatMap(cards.proceeding(openedBy:))
            }
            if let one { found.append(rendering.line(one)) }
        }
        let last = lines.count < filter.limit ? nil : lines.last
        return ProceedingListAnswer(
            proceedings: found,
            next: last.map { "\($0.until.map { Int64($0.number) } ?? CentreProceedings.endless)-\($0.anchor)" })
    }

    package func proceeding(
        _ number: String, language: Language, caller: Caller
    ) async throws(NodeError) -> ProceedingAnswer {
        let found = try await openProceeding(number, caller)
        var answer = ProceedingRendering(language: language, today: today).proceeding(found)
        answer.facts = found.facts(for: caller, Rendering(catalogue: law.catalogue))
        answer.heading = try cards.heading(of: found, on: today, in: language)
        return answer
    }

    func openProceeding(_ number: String, _ caller: Caller) async throws(NodeError) -> FoundProceeding {
        let record = try await queries.found(number, caller).record
        guard let found = try cards.proceeding(concerning: record) else { throw .noProceeding(number) }
        return found
    }

    package func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        let found = try await openProceeding(number, caller)
        try found.requireDecided(by: caller)
        let opening = try await queries.shown(found.number(of: found.state.opening), as: "letter.show", caller)
        let step = found.record(of: found.state.last)
        return LetterAnswer(
            text: try ProceedingRendering(language: language, today: today)
                .letter(
                    found, step: step, opening: opening, from: law.current.officers.officer(of: step),
                    names: PaperNames(law.current), for: caller))
    }

    /// Tells everybody what is public about the proceeding with this number. The refusal does not tell whether the
    /// number belongs to another card.
    package func check(_ call: ServiceCall) throws(NodeError) -> ProceedingCheckAnswer {
        let (number, language) = (call.name("number"), try call.language())
        let bin = try call.query["bin"].map(FirmNumber.init)
        let stored = try NodeError.translating { () throws(StorageError) in try store.records.find(number) }
        guard let record = stored.flatMap(queries.read), let found = try cards.proceeding(concerning: record),
            let answer = try cards.publicFacts(of: found, bin: bin, on: today, in: language)
        else {
            throw NodeError(
                .notFound, "Nothing public has the number \(number).", remedy: "Compare the number with the document.",
                field: "number")
        }
        return answer
    }
}
