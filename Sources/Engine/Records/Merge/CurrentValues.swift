import Basics

/// The values of a record that are not replaced. It has the view of a `RecordState` with the same documents, but keeps
/// no replaced value, so one more amendment costs the same after any number of others.
struct CurrentValues {
    private let opening: LogAddress?
    /// The dot that counts for each value that several openings repeat.
    private let aliases: [Dot: Dot]
    private var replaced: Set<Dot>
    /// The values of each field that has any, ascending by dot.
    private var versions: [FieldNumber: [FieldVersion]] = [:]
    private var fieldsByDot: [Dot: FieldNumber] = [:]
    /// True if damaged data uses one dot in two fields, so that `fieldsByDot` is incomplete.
    private var hasRepeatedDots = false

    init(openings: some Sequence<RecordMerge.Document>) {
        var state = RecordState()
        for document in openings { state.apply(document.source, clear: document.writes, opened: []) }
        let aliases = state.aliases
        self.aliases = aliases
        opening = state.sources.first?.at
        replaced = Set(state.replaced.map { aliases[$0] ?? $0 })
        for (field, current) in state.currentByField() {
            versions[field] = current
            for version in current { index(version.dot, in: field) }
        }
    }

    mutating func apply(_ amendment: RecordMerge.Document) {
        var own = RecordState()
        own.apply(amendment.source, clear: amendment.writes, opened: [])
        for dot in own.replaced { replace(aliases[dot] ?? dot) }
        for one in own.written where !replaced.contains(one.dot) {
            let place = versions[one.field]?.insertionPoint { !(one.dot < $0.dot) } ?? 0
            versions[one.field, default: []].insert(amendment.version(one.value, place: one.dot.place), at: place)
            index(one.dot, in: one.field)
        }
    }

    func view(isSet: (FieldNumber) -> Bool) -> RecordView {
        RecordView(opening: opening, current: versions.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }, isSet)
    }

    private mutating func index(_ dot: Dot, in field: FieldNumber) {
        if let other = fieldsByDot.updateValue(field, forKey: dot), other != field { hasRepeatedDots = true }
    }

    private mutating func replace(_ dot: Dot) {
        guard replaced.insert(dot).inserted, let own = fieldsByDot.removeValue(forKey: dot) else { return }
        for field in hasRepeatedDots ? Array(versions.keys) : [own] {
            versions[field]?.removeAll { $0.dot == dot }
            if versions[field]?.isEmpty == true { versions[field] = nil }
        }
    }
}
