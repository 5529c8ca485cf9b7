import CFiles

/// Memory that the allocator keeps for reuse.
package enum FreedMemory {
    /// Limits it to 2 MiB at the end of each arena. By default an arena keeps up to twice the largest buffer that was
    /// ever freed, so a node would grow by several MiB whenever a backup runs on another thread.
    package static func limit() { esep_fix_malloc_thresholds(2 << 20, 4 << 20) }
}
