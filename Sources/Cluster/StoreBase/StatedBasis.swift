package import Law
package import Records

extension AccessEntry {
    /// Field of the encrypted notes that holds the basis.
    package static let basisField: FieldNumber = 1
}

extension [Write] {
    /// Basis in the decrypted notes of an access entry; empty if they state none.
    package var statedBasis: String {
        guard case .text(let text)? = first(where: { $0.field == AccessEntry.basisField })?.value else { return "" }
        return text
    }
}
