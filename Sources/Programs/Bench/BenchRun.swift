import Contract
import Foundation
package import Node
import Terminal

/// A run of benchmarks on new nodes. Each figure is printed beside its goal and beside the limit of the machine.
package struct BenchRun {
    private let cases: Set<BenchCase>
    private let sizes: BenchSizes
    private let isFull: Bool
    private let years: Int
    private let file: String?
    private let parent: String
    private let house: LocalNodeFactory

    /// Most years of the case `years`.
    package static let mostYears = 11

    /// - Parameters:
    ///   - count: number of documents in each case; nil for the default sizes.
    ///   - isFull: true for the sizes in the goals, false for smaller ones.
    ///   - years: year after which the case `years` ends.
    ///   - file: file to which the figures are also written, as JSON.
    ///   - parent: absolute path of the directory for the nodes' folder.
    ///   - house: opens the nodes that run in this process.
    package init(
        cases: Set<BenchCase>, count: Int?, isFull: Bool, years: Int, file: String?, parent: String,
        house: LocalNodeFactory
    ) {
        self.cases = cases
        sizes = BenchSizes.of(cases, count: count, isFull: isFull)
        self.isFull = isFull
        self.years = years
        self.file = file
        self.parent = parent
        self.house = house
    }

    /// - Returns: number of goals that do not hold.
    package func execute() async throws -> Int {
        let figures = try await figures()
        Console.say(Figure.table(figures))
        let broken = figures.count { $0.holds == false }
        let success = figures.isEmpty ? "Nothing was measured." : "Every goal holds at this size."
        Console.say(broken == 0 ? success : "\(broken) of the goals do not hold.")
        if let file { try write(figures, to: file) }
        return broken
    }

    private func figures() async throws -> [Figure] {
        var figures: [Figure] = []
        if cases.contains(.peers) {
            figures += try await onStage { try await PeersBench(stage: $0, sizes: sizes).run() }
        }
        if !cases.isDisjoint(with: BenchCase.alone) {
            figures += try await onStage { try await TerritoryBench(stage: $0, sizes: sizes).run(cases) }
        }
        if cases.contains(.partner) {
            figures += try await onStage { try await PartnerBench(stage: $0, sizes: sizes).run() }
        }
        if !cases.isDisjoint(with: BenchCase.national) {
            figures += try await onStage { try await NationBench(stage: $0, sizes: sizes).run(cases) }
        }
        if cases.contains(.report) {
            figures += try await onStage { try await FormsBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.offline) {
            figures += try await onStage { try await OfflineBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.rebuild) {
            figures += try await onStage { try await RebuildBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.derive) {
            figures += try await onStage { try await DeriveBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.merge) {
            figures += try await onStage { try await MergeBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.law) { figures += try LawBench().run() }
        if cases.contains(.many) {
            figures += try await onStage { try await ManyBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.centre) {
            figures += try await onStage { try await CentreBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.wanted) {
            figures += try await onStage { try await WantedBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.destroy) {
            figures += try await onStage { try await DestroyBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.starts) {
            figures += try await onStage { try await StartsBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.large) {
            figures += try await onStage { try await LargeBench(stage: $0, sizes: sizes).run() }
        }
        if cases.contains(.years) {
            figures += try await onStage(named: YearsBench.folder) {
                try await YearsBench(stage: $0, sizes: sizes, years: years).run()
            }
        }
        if cases.contains(.stored) {
            figures += try await onStage(named: YearsBench.folder) {
                try await FormsBench(stage: $0, sizes: sizes).runOnStoredCards()
            }
        }
        return figures
    }

    private func onStage(
        named name: String? = nil, _ body: (Stage) async throws -> [Figure]
    ) async throws -> [Figure] {
        let stage = try Stage(in: parent, named: name, house: house)
        defer { stage.close() }
        return try await body(stage)
    }

    private func write(_ figures: [Figure], to file: String) throws {
        let value = JSONValue.members([
            "full": .bool(isFull), "cores": .count(UInt64(ProcessInfo.processInfo.activeProcessorCount)),
            "figures": .array(figures.map(\.json)),
        ])
        guard FileManager.default.createFile(atPath: file, contents: Data(value.bytes(pretty: true))) else {
            throw Failure("\(file) cannot be written.", remedy: "Name another file.")
        }
    }

    /// Shows the current step if standard error is a terminal.
    static func showStep(_ text: String) {
        if Console.isTerminal(2) { Console.write(Array("\(text)\n".utf8), to: 2) }
    }
}
