import Alphabets

extension Names {
    /// Returns a key that is equal only for names that are equal up to alphabet.
    package static func exact(_ name: String) -> String { spell(Alphabets.composed(name)) }

    /// Returns the `exact` key of the father's name in a patronymic.
    package static func exactFather(_ patronymic: String) -> String { father(Alphabets.composed(patronymic)) }
}
