import Testing

/// Entry point of the tests that the scripts build. It saves the index that SwiftPM needs to generate one.
@main struct TestMain {
    static func main() async { await Testing.__swiftPMEntryPoint() as Never }
}
