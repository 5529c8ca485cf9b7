import Law
import Records
import StoreBase
import Wire

/// Editions by which voters decide.
extension CentreLaw {
    /// Returns the edition whose rules for the whole nation hold on a day.
    func edition(decidingOn day: Day) -> Edition {
        catalogue.edition(on: day)
    }

    /// Looks something up as `Catalogue.find` does.
    func find<Value>(on day: Day, _ lookup: (Edition) -> Value?) -> Value? {
        catalogue.find(on: day, lookup)
    }

    /// Returns the kind by which voters read a stored record.
    func kind(of record: CentreReading.Record) -> CardKind? {
        record.kind(in: catalogue)
    }
}

extension CentreReading.Record {
    /// Returns the record's kind as the editions of its own documents describe it.
    func kind(in catalogue: Catalogue) -> CardKind? {
        catalogue.kind(kind, writtenUnder: documents.map(\.entry.edition))
    }
}
