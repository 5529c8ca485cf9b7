/// Rule which requests need the consent of a second officer, where the table leaves it open (`secondOfficerForSome`).
package enum SecondOfficer {
    /// Returns true if this request is carried out only after a second officer of the same role has agreed. An invalid
    /// request needs no consent, because it is refused anyway.
    package static func isNeeded(for operation: Operation, _ body: [UInt8]) -> Bool {
        !operation.isDryRun(body) && isNeededWithoutDryRun(for: operation, body)
    }

    /// Returns the same for the real request. Its dry run must fail if nobody could agree.
    package static func isNeededWithoutDryRun(for operation: Operation, _ body: [UInt8]) -> Bool {
        guard let fields = try? JSONFields(JSONReader.read(body)) else { return false }
        func text(_ name: String) -> String { (try? fields.optionalText(name)) ?? "" }
        return switch operation {
        // A node of the centre holds all keys, and a new node of a territory can replace the present one. The centre
        // exempts territories without a node.
        case .issueToken: true
        case .changeMembers: ["remove", "replace", "rekey"].contains(text("verb")) || !text("force").isEmpty
        case .changeBody: ["retire", "reseat"].contains(text("verb"))
        case .rekeyBundles: (try? fields.optionalFlag("closing")) == true
        // An operator sees no person, but learns the password or token that the request creates. If an operator
        // disabled all others, nobody could agree afterwards. The centre exempts the disabling of officers of other
        // roles: it demands the operator's password instead.
        case .changeOfficer, .changeOfficers: true
        // Destroyed data cannot be restored.
        case .changePersonal: text("verb") == "destroy"
        // A load changes past statistics. The centre exempts both requests until `Setting.requiresLoadApproval` is on.
        case .registerSender: !text("before").isEmpty
        case .closeSender: true
        // The address receives the identifiers of persons.
        case .connectResource: true
        // Such an order can end many searches, or put many persons into a register, without a look at each card.
        case .confirmHeld: (try? fields.optionalFlag("all_like")) == true
        default: false
        }
    }
}
