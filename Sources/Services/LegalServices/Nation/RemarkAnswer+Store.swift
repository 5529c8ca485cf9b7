import CentreState
import Contract
import Law
import Records

extension RemarkAnswer {
    init(_ remark: StoredRemark) {
        self.init(
            code: remark.code, fact: remark.fact?.rawValue, account: remark.account, state: remark.state,
            day: remark.day?.text, until: remark.until?.text, territory: remark.territory,
            record: remark.record.map { ConfirmedNumber($0).text })
    }
}
