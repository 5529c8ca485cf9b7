import TestSupport

extension Seat {
    /// Waits until a restored centre answers queries about persons again.
    func waitForLostDecisions() throws {
        let find = ["person", "find", "--iin", "850707100017", "--basis", "case 1", "--purpose", "test"]
        try untilTrue("the lost decisions are back", tries: 600) { try !run(find).errors.contains("has lost data") }
    }
}
