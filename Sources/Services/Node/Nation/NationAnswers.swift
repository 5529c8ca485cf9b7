package import Law

/// Search term for persons and organisations.
package enum PersonQuery: Hashable, Sendable {
    case iin(String)
    case bin(String)
    /// Matches present and previous names, in any known spelling. Missing parts are empty.
    case name(surname: String, name: String, birth: Day?, patronymic: String = "", document: String = "")
}

package struct AccountFilter: Hashable, Sendable {
    package var type: String?
    package var state: String?
    package var limit: Int

    package init(type: String? = nil, state: String? = nil, limit: Int) {
        self.type = type
        self.state = state
        self.limit = limit
    }
}
