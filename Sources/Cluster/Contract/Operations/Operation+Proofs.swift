/// Operations that prove to an auditor what stands in the logs.
extension Operation {
    package static let listHeads = Operation(
        "listHeads",
        .get(
            "/v1/journal/heads", .centre,
            "List the signed heads of the tree over all logs, the newest first.", query: [.limit],
            answer: .list(HeadAnswer.self)))
    package static let proveEntry = Operation(
        "proveEntry",
        .get(
            "/v1/journal/proof", .centre,
            "Prove that an entry stands in the logs. The proof can be checked without a node.",
            query: [
                .required(
                    "entry", "Number of a document, or log and index as the journal shows them, such as KZ-75/12."),
                .optional("since", "Size of an earlier head. The proof then shows that nothing was changed since."),
            ], answer: .one(ProofAnswer.self)))

    static let proofs = [listHeads, proveEntry]
}
