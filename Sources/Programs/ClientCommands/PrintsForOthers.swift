/// Command that prints neither personal data nor secrets, for readers under other accounts, such as monitoring.
///
/// Every other command closes a file to which its standard output is redirected, so a new command is safe by default.
package protocol PrintsForOthers {}

extension ClusterStatusCommand: PrintsForOthers {}
extension ClusterCheckCommand: PrintsForOthers {}
extension TerritoryList: PrintsForOthers {}
extension CatalogueShow: PrintsForOthers {}
extension CatalogueCodes: PrintsForOthers {}
extension CatalogueEditions: PrintsForOthers {}
extension ReportList: PrintsForOthers {}
extension ReportDue: PrintsForOthers {}
extension ProductBuild: PrintsForOthers {}
