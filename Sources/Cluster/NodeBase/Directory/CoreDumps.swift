import CFiles

/// Core files, which would contain keys and personal data in clear.
package enum CoreDumps {
    /// Forbids core files until the process ends. Call this before the process reads a key.
    package static func forbid() { esep_forbid_core_dumps() }
}
