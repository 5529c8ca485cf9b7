import CFiles
import Foundation

/// Memory that the allocator keeps for reuse. Each thread draws from one of many arenas, so without a limit a node
/// grows by a backup's buffers and page cache whenever a backup runs on another thread.
package enum FreedMemory {
    /// Limits it for the rest of the process: to 2 MiB at the end of an arena, and to a minute's worth inside it.
    package static func limit() {
        esep_fix_malloc_thresholds(2 << 20, 4 << 20)
        Thread.detachNewThread {
            while true {
                poll(nil, 0, 60_000)
                esep_trim_malloc()
            }
        }
    }
}
