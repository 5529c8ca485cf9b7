import Records

extension Serial {
    /// `year << 32 | serial`: sorts as numbers do.
    package var packed: Int64 { Int64(year) << 32 | Int64(serial) }

    package init(packed: Int64) {
        self.init(year: UInt16(clamping: packed >> 32), serial: UInt32(truncatingIfNeeded: packed))
    }
}
