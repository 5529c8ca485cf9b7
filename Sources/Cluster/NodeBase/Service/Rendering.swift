package import Contract
package import Law
import Records

/// Conversion of the node's answers into answers of the API. Names of fields come from the catalogue.
package struct Rendering {
    let kinds: [String: CardKind]

    /// Takes each card kind from the newest edition that has it. Field numbers keep their meaning in later editions, so
    /// the newest names are right for older values, too.
    package init(catalogue: Catalogue) {
        var kinds: [String: CardKind] = [:]
        for edition in catalogue.editions {
            for kind in edition.kinds { kinds[kind.code] = kind }
        }
        self.kinds = kinds
    }

    /// Returns a field with the name that answers use, even if no edition has the field.
    func field(_ number: FieldNumber, of kind: String) -> (field: Field?, path: String) {
        let field = kinds[kind]?.field(number)
        return (field, field?.path ?? "field-\(number)")
    }

    /// Returns an object with the values by dotted path, in the given order. A set is always an array.
    package func fields(_ fields: [ShownField], kind: String) -> JSONValue {
        .object(
            fields.map { shown in
                let (field, path) = field(shown.field, of: kind)
                let values = shown.values.map { value($0, of: field) }
                let isSet = field?.isSet ?? (values.count != 1)
                return .init(path, isSet ? .array(values) : values.first ?? .null)
            })
    }

    /// Returns a value as a document contains it.
    package func value(_ value: Value, of field: Field?) -> JSONValue {
        switch value {
        case .text(let text): .string(text)
        case .integer(let integer): .integer(integer)
        case .decimal(let unscaled, let scale): .string(Decimals.text(unscaled: unscaled, scale: scale))
        case .day(let day): .string(day.text)
        case .time(let milliseconds): .string(Moments.text(signed: milliseconds))
        case .flag(let flag): .bool(flag)
        case .unknown: .string("unknown")
        case .group(let members):
            .object(
                members.map { member in
                    let inner = field?.members.first { $0.number == member.field }
                    return .init(inner?.path ?? "field-\(member.field)", self.value(member.value, of: inner))
                })
        }
    }
}

extension NodeService {
    /// Converts records to answers with the catalogue in force.
    package var rendering: Rendering { Rendering(catalogue: catalogue) }
}

extension RecordListAnswer.Line {
    package init(
        number: String?, provisional: String, kind: String, territory: String, state: ShownState, first: FirstDocument
    ) {
        self.init(
            number: number, provisional: provisional, kind: kind, territory: territory, state: state.rawValue,
            at: first.milliseconds.map(Moments.text), sender: first.sender, document: first.document,
            caseNumber: first.caseNumber)
        if first.isZero { act = DocumentAct.zero.word }
    }
}

extension Problem {
    package func answer(in language: Language) -> DocumentProblemAnswer {
        // Programs that know no holds show the remedy, too.
        // No correction releases a cancellation, and its remedy says so.
        let consequence = code == HoldMark.cancellationCode ? "" : holds.map { $0.consequence[language] + "; " } ?? ""
        return DocumentProblemAnswer(
            code: code, field: path, message: message[language], remedy: consequence + remedy[language],
            holds: holds?.rawValue)
    }
}
