/// Address for questions about the published figures, and the licence under which others may use them.
package struct OpenTerms: Hashable, Sendable {
    /// Text for people, such as an e-mail address; empty if there is none.
    package var contact: String
    /// Web address of the licence; empty if the body that publishes has not chosen one.
    package var licence: String

    package init(contact: String = "", licence: String = "") {
        self.contact = contact
        self.licence = licence
    }
}
