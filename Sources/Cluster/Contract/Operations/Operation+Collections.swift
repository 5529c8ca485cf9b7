/// Operations about electronic collections for state bodies.
extension Operation {
    package static let listCollections = Operation(
        "listCollections",
        .get(
            "/v1/collections", .centre,
            "List the electronic collections of ended periods, with recipients, copies and receipts.",
            traits: [.isLong],
            query: [.optional("from", "First due day, such as 2026-01-01. Default: half a year ago.")],
            answer: .one(CollectionsAnswer.self)))
    package static let changeCollections = Operation(
        "changeCollections",
        .post(
            "/v1/collections", .operatorCentre,
            "Note who got the file of a collection, who has confirmed it, or whom an act names. Journaled.",
            example: CollectionRequest(
                verb: "confirm", collection: "CRIME", period: "2026-Q3", recipients: ["AP"], proof: "receipt 4-77"),
            answer: .one(CollectionsAnswer.self)))
}
