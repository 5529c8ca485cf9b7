import Foundation
import Portal
import TestSupport
import Testing

@Suite struct ResponseSpoolTests {
    @Test(arguments: [0, 300, 1 << 20])
    func bytesKeepTheirOrderWhetherOrNotTheFileHasRoom(fileBytes: Int) throws {
        let folder = try TemporaryFolder()
        let spool = ResponseSpool(directory: folder.url.path, blockBytes: 64, fileBytes: fileBytes)
        var (written, read): ([UInt8], [UInt8]) = ([], [])
        for line in 1...200 {
            let bytes = Array("line \(line)\n".utf8)
            spool.append(bytes)
            written += bytes
            if line % 30 == 0 { read += try spool.take() ?? [] }
        }
        #expect(spool.isFull == (fileBytes <= 300))
        while let block = try spool.take() { read += block }
        #expect(read == written && !spool.isFull)
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.url.path).isEmpty)
    }
}
