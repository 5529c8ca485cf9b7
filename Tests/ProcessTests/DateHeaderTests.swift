import TestSupport
import Testing

extension ProcessTests {
    @Suite struct DateHeader {
        @Test func successesAndErrorsStateTheirDate() throws {
            let cluster = try TestCluster()
            for path in ["livez", "v1/nowhere"] {
                let socket = cluster.centre.directory + "/esep.sock"
                let response = try Tool(["curl", "-si", "--unix-socket", socket, "http://node/\(path)"])
                let date = response.output.firstMatch(of: /[Dd]ate: \w{3}, \d\d \w{3} \d{4} [\d:]{8} GMT/)
                #expect(date != nil, "\(response)")
            }
        }
    }
}
