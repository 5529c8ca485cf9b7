import Foundation
import TestSupport
import Testing

@testable import NodeBase
@testable import Portal

struct FormKeyTests {
    @Test func aFormIsKnownAfterARestartAndNoFileHasItsKey() throws {
        let folder = try TemporaryFolder()
        try TestFile.write([UInt8](repeating: 7, count: 32), to: folder.path("pages.key"))
        func key(_ own: String) -> FormKey {
            FormKey(
                of: NodeIdentity(
                    name: "kz-75-1", role: .centre, cluster: "", directory: folder.url.path, http: nil,
                    certificateFile: nil, keyPEM: own))
        }
        let form = FormSecret(login: "a.serikova", key: key("first"))
        #expect(form.belongs(to: "a.serikova", by: key("first")))
        #expect(!form.belongs(to: "b.ospanov", by: key("first")) && !form.belongs(to: "a.serikova", by: key("second")))
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.url.path).isEmpty)
    }
}
