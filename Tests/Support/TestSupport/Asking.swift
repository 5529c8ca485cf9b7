import Glibc

/// Repeats a question until the answer is true. A growing pause after each one leaves the processor to the nodes.
/// It grows further after a slow question, such as a run of the program. The limits only end a test that fails.
///
/// A question that throws is repeated as well: a node that opens its files again accepts no connection for a moment.
///
/// - Parameters:
///   - tries: least number of questions before the test fails.
///   - seconds: least time before the test fails. A busy machine can stop for seconds.
package func untilTrue(
    _ claim: @autoclosure () -> String, tries: Int = 400, seconds: Int = 60, file: StaticString = #fileID,
    line: UInt = #line, _ holds: () throws -> Bool
) throws {
    let begun = ContinuousClock.now
    var asked = 0
    var failure: (any Error)?
    while asked < tries || ContinuousClock.now - begun < .seconds(seconds) {
        asked += 1
        let start = ContinuousClock.now
        do {
            if try holds() { return }
            failure = nil
        } catch {
            failure = error
        }
        let isSlow = asked > 2 && ContinuousClock.now - start > .milliseconds(200)
        poll(nil, 0, Int32(isSlow ? min(1_000, 100 * asked) : min(200, 10 * asked)))
        // The long pause counts as a question, so that a test fails after about the same time.
        if isSlow, asked > 10 { asked += 1 }
    }
    let last = failure.map { "; the last time: \($0)" } ?? ""
    throw Child.Failure(description: "\(file):\(line): not true after \(asked) tries: \(claim())\(last)")
}
