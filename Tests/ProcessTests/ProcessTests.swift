import Testing

/// Tests with real processes of `esep` on loopback, with real files, TLS and SIGKILL.
///
/// Tests of processes are all in this suite. The runner starts few at once, because each test starts several nodes and
/// mostly waits for elections and restarts. Faults happen at random moments from a printed seed. A test repeats a query
/// until the expected answer comes, but only a limited number of times.
@Suite struct ProcessTests {}
