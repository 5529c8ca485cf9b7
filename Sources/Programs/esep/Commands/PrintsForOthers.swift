import ClientCommands

extension NodeStart: PrintsForOthers {}
extension NodeStatusCommand: PrintsForOthers {}
extension MemberList: PrintsForOthers {}
extension BundleStatus: PrintsForOthers {}
extension BackupKeyCommand: PrintsForOthers {}
extension BackupCreate: PrintsForOthers {}
extension BackupList: PrintsForOthers {}
extension BackupVerify: PrintsForOthers {}
extension BackupRehearse: PrintsForOthers {}
extension GenerateCommand: PrintsForOthers {}
extension BenchCommand: PrintsForOthers {}
