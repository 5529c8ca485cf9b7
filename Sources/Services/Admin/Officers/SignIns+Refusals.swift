import Contract
import Law
import NodeBase

extension NodeError {
    /// Error for all wrong credentials. The text is always the same, so that it does not reveal which logins exist.
    static let notAccepted = NodeError(
        .notSignedIn, "Login, password or one-time code is not accepted. Nothing was done.", remedy: checkOrReset)

    static let ownPasswordRefused = NodeError(
        .forbidden, "The present password or the one-time code is not accepted. Nothing was changed.",
        remedy: checkOrReset, field: "password")

    private static let checkOrReset: Sentence =
        "Check them, and wait for the next one-time code. An operator issues a new password: `esep officer reset`."

    static let sessionEnded = NodeError(
        .notSignedIn, "The session or token is not valid, or has ended. Nothing was done.",
        remedy: "Sign in again: `esep sign-in`. An operator issues a new token: `esep officer token`.")

    /// Only a caller with the right password gets this error.
    static func wrongCodes(milliseconds: UInt64) -> NodeError {
        NodeError(
            .slowedDown, "There were too many wrong one-time codes with this password, so the login must wait.",
            remedy: "Try again in \((milliseconds + 59_999) / 60_000) min. "
                + "If the codes were not yours, ask an operator for a new password: `esep officer reset`.",
            field: "code")
    }

    static func slowedDown(milliseconds: UInt64) -> NodeError {
        let seconds = (milliseconds + 999) / 1000
        return NodeError(
            .slowedDown,
            "There were too many attempts with this login or from this address. This one was not checked.",
            remedy: "Wait \(seconds) \(seconds == 1 ? "second" : "seconds"), then try again.")
    }

    /// Refusal of an officer after the last day of the login. Only a caller with the right password gets this error.
    static func loginEnded(_ last: Day) -> NodeError {
        NodeError(
            .notSignedIn, "The last day of this login was \(last.text). Nothing was done.",
            remedy: "An operator gives it a later one: `esep officer reset`.", field: "login")
    }

    /// Refusal of a token after its last day. Only its holder can see it.
    static func tokenEnded(_ last: Day) -> NodeError {
        NodeError(
            .notSignedIn, "The last day of this token was \(last.text). Nothing was done.",
            remedy: "An operator issues a new token: `esep officer token`.")
    }
}
