import NodeBase
import Testing
import Wire

@Suite struct ReleaseTests {
    /// Messages tell operators which release to install for a level.
    @Test func theFirstNumberOfTheReleaseIsTheNewestLevel() {
        #expect(Release.version.hasPrefix("\(Level.newest.number)."))
    }
}
