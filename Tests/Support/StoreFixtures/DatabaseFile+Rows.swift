import Foundation
import Law
import Records
import Roles
import Storage
import Synchronization
import TerritoryShard
import Uplink
import Vault
import Wire

extension DatabaseFile {
    /// Returns the number of rows in the table `rows`.
    package func countRows() throws -> Int64 {
        try read { connection in
            let select = try connection.statement("SELECT count(*) FROM rows")
            defer { select.reset() }
            _ = try select.next()
            return select.integer(0)
        }
    }
}
