package import Storage

extension TerritoryStore: DirectoryMarkKeeping {
    package func place() throws(StorageError) -> InodeMark? {
        try file.read { connection in
            return try connection.row("SELECT inode, born, written FROM place WHERE id = 1") { select in
                return InodeMark(
                    inode: UInt64(bitPattern: select.integer(0)), born: UInt64(bitPattern: select.integer(1)),
                    written: UInt64(bitPattern: select.integer(2)))
            }
        }
    }

    package func keep(_ place: InodeMark?) throws(StorageError) {
        try file.transaction { connection in
            guard let place else { return try connection.execute("DELETE FROM place") }
            let save = try connection.statement(
                "INSERT OR REPLACE INTO place(id, inode, born, written) VALUES(1, ?, ?, ?)")
            try save.run(
                Int64(bitPattern: place.inode), Int64(bitPattern: place.born), Int64(bitPattern: place.written))
        }
    }
}
