import Law
import Records
import StoreBase
import Vault
import Wire

extension CentrePreparer {
    /// Returns the tokens that find a record by the id of any of its documents.
    func idTokens(of documents: some Collection<CentreDocument>) -> [Token] {
        documents.map { document in
            let term = SearchTerm.documentID(document.entry.document)
            return blind.token(term.domain, term.text)
        }
    }
}
