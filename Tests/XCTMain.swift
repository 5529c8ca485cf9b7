import Testing

/// Entry point of all tests. `swift test` first calls it to list and run XCTest cases, of which there are none.
@main struct TestMain {
    static func main() async {
        if CommandLine.arguments.contains("--dump-tests-json") {
            print(#"{"name":"All tests","tests":[]}"#)
        } else if !CommandLine.arguments.contains("--testing-library") {
            // With `--filter`, SwiftPM also passes the matching XCTest cases, as `''`.
            print("There are no XCTest cases. `--testing-library swift-testing` runs the tests.")
        } else {
            await Testing.__swiftPMEntryPoint() as Never
        }
    }
}
