import NodeBase
import Testing
import Wire

@Suite struct ReleaseTests {
    /// Nodes compare levels, and their messages name releases.
    @Test func theFirstNumberOfTheReleaseIsTheNewestLevel() {
        #expect(Release.version.hasPrefix("\(Level.newest.number)."))
    }
}
