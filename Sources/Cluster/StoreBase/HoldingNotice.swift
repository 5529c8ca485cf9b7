/// Code of a notice that tells a territory whether it still receives the entries of a record. The notice's text
/// is the packed address of the record.
package enum HoldingNotice: String {
    case released, regained
}
