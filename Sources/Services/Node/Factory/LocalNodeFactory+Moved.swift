import Contract
import Foundation
package import NodeBase
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard

extension LocalNodeFactory {
    /// Confirms, on behalf of an operator, that nothing was written under the author number of a stopped territory's
    /// node after its files were copied. The node then keeps that number. A stopped centre with one voter continues as
    /// after a recovery. Throws if the files were not copied.
    ///
    /// - Parameter sentence: Sentence that the operator must type. With nil, the function only returns the sentence.
    package func declareMoved(_ options: OpenOptions, sentence: String?, at now: UInt64 = SystemClock.wallMilliseconds)
        async throws(NodeError) -> String
    {
        let directory = NodeDirectory(options.directory)
        if let own = try? NodeConfiguration.load(directory), own.role == .centre {
            return try await declareMoved(
                CentreDirectoryTrust(directory: directory, configuration: own), options, sentence, at: now)
        }
        let files = try OpenedFiles.open(options)
        let own = files.configuration
        let expected = "Nothing was written under author \(own.author) after these files were copied"
        let isInPlace = try NodeError.translating { () throws(StorageError) -> Bool in
            let store = try TerritoryStore(path: files.directory.store, seat: own.territorySeat, formers: own.logs)
            defer { try? store.close() }
            guard try !DirectoryMark(directory: files.directory).isInPlace(store) else { return true }
            if sentence == expected { try store.keep(nil) }
            return false
        }
        guard !isInPlace else { throw .filesInPlace }
        guard sentence == nil || sentence == expected else { throw .notTheSentence(expected) }
        return expected
    }

    /// Confirms, on behalf of an operator, that the copied files of a node of the centre are its last state. The node
    /// keeps its number and its vote. For a territory this is the same as `declareMoved`.
    package func declareComplete(_ options: OpenOptions, sentence: String?) async throws(NodeError) -> String {
        let directory = NodeDirectory(options.directory)
        guard (try? NodeConfiguration.load(directory))?.role == .centre else {
            return try await declareMoved(options, sentence: sentence)
        }
        try RecoveryBar.check(directory)
        let files = try OpenedFiles.open(options)
        defer { try? files.keyring.close() }
        let place = CentreDirectoryTrust(directory: directory, configuration: files.configuration)
        guard try place.isCopied() else { throw .filesInPlace }
        // A backup is made while the node runs, so it is never the last state.
        if try place.isRestored() { try place.check() }
        let expected =
            "\(files.configuration.name) was stopped before these files were copied, has not run since, "
            + "and its original will never run again"
        guard let sentence else { return expected }
        guard sentence == expected else { throw .notTheSentence(expected) }
        try NodeError.translated(place.take())
        return expected
    }

    /// Continues a centre with a single voter from copied files. As after a recovery, the node gets a new number and
    /// the centre a new generation, so that other nodes ignore the original.
    private func declareMoved(
        _ place: CentreDirectoryTrust, _ options: OpenOptions, _ sentence: String?, at now: UInt64
    ) async throws(NodeError) -> String {
        // The log of a begun recovery can already name the new voter, so the checks below would give wrong advice.
        try RecoveryOrder.checkNoneBegun(place.directory)
        // The plan asks the other voters, and would advise to start this node because they run.
        try place.checkUnlessSoleVoter()
        let answer = try await planRecovery(
            RecoveryOptions(
                directories: [options.directory], summaries: [], going: nil, secretFile: options.secretFile,
                isWhole: false), at: now)
        guard let node = answer.remains.first, let centre = node.centre, centre.isCopied == true else {
            throw .filesInPlace
        }
        let voters = Set(centre.voters + centre.outgoing)
        guard voters == [UInt64(node.number)] else { throw place.refusal(voters: voters) }
        let expected = "\(node.name) goes on from entry \(centre.last), and no other copy of it runs"
        guard let sentence else { return expected }
        guard sentence == expected else { throw .notTheSentence(expected) }
        // An empty `copy` means that there is no backup. The original directory serves as one.
        let order = RecoveryOrder(
            node, centre, try answer.requiredPlan(), officer: NSUserName(), sentence: expected, copy: "")
        try order.save(place.directory)
        let (prepared, files) = try prepared(options, sentence: expected)
        _ = try complete(prepared, files, at: now)
        return expected
    }
}

extension NodeError {
    fileprivate static let filesInPlace = NodeError(
        .conflict, "These files were not copied, so the node can continue with them. Nothing was changed.",
        remedy: "Start the node.")

    fileprivate static func notTheSentence(_ expected: String) -> NodeError {
        NodeError(
            .refused, "The typed sentence is wrong. Nothing was changed.", remedy: "Type exactly: \"\(expected)\".",
            field: "sentence")
    }
}
