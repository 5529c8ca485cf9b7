/// Operations about electronic collections for state bodies.
extension Operation {
    package static let listCollections = Operation(
        "listCollections",
        .get(
            "/v1/collections", .centre,
            "List the statistical collections of finished periods, with recipients, copies and delivery status.",
            traits: [.isLong],
            query: [.optional("from", "Earliest due date, such as 2026-01-01. Default: half a year ago.")],
            answer: .one(CollectionsAnswer.self)))
    package static let changeCollections = Operation(
        "changeCollections",
        .post(
            "/v1/collections", .operatorCentre, .writes,
            "Record that a collection was sent or received, or assign its recipients by official order. Audited.",
            example: CollectionRequest(
                verb: "confirm", collection: "CRIME", period: "2026-Q3", recipients: ["AP"], proof: "receipt 4-77"),
            answer: .one(CollectionsAnswer.self)))
}
