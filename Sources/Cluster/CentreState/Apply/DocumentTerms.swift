import Law
import Records
import StoreBase
import Vault
import Wire

extension NationLaw {
    /// True if the centre's index finds records by the ids of their documents.
    var indexesDocumentIDs: Bool { level >= .sixth }
    /// True if the centre's index finds intake warnings by sender.
    var indexesDoubtSenders: Bool { level >= .sixth }
}

extension CentrePreparer {
    /// Returns the tokens that find a record by the id of any of its documents.
    func idTokens(of documents: [CentreDocument]) -> [Token] {
        guard law.nation.indexesDocumentIDs else { return [] }
        return documents.map { document in
            let term = SearchTerm.documentID(document.entry.document)
            return blind.token(term.domain, term.text)
        }
    }
}
