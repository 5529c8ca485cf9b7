import Glibc
package import Vault

extension EpochSlot.Cost {
    /// Cost of new key slots and password hashes. Tests lower it with `ESEP_INSECURE_TEST_KEYS=1`. Only an assertion
    /// reads that variable, so the optimised binary, which users install, always has the standard cost.
    package static let ofNewKeys: EpochSlot.Cost = {
        var cost = standard
        func lowerForTests() -> Bool {
            if let value = getenv("ESEP_INSECURE_TEST_KEYS"), String(cString: value) == "1" { cost.logRounds = 10 }
            return true
        }
        assert(lowerForTests())
        return cost
    }()
}
