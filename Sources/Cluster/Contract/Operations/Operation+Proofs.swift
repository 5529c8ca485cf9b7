/// Operations that prove to an auditor what stands in the logs.
extension Operation {
    package static let listHeads = Operation(
        "listHeads",
        .get(
            "/v1/journal/heads", .centre,
            "List the signed heads of the Merkle tree over all logs, newest first.", traits: [.needsNoRecords],
            query: [.limit],
            answer: .list(HeadAnswer.self)))
    package static let proveEntry = Operation(
        "proveEntry",
        .get(
            "/v1/journal/proof", .centre,
            "Get an inclusion proof for a log entry. The proof can be verified without a node.",
            traits: [.needsNoRecords],
            query: [
                .required(
                    "entry", "Number of a document, or log and index as the audit log shows them, such as KZ-75/12."),
                .optional("since", "Size of an earlier head. The proof then shows that nothing was changed since."),
            ], answer: .one(ProofAnswer.self)))

    static let proofs = [listHeads, proveEntry]
}
