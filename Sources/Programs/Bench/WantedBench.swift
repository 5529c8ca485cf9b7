import Client
import Contract
import Foundation
import Generator
import Law
import Terminal

/// Measures the processor time of wanted checks at a centre of one node beside PostgreSQL, in alternating rounds. It
/// also measures the time and memory that the watch list needs after a start.
///
/// Both servers get their checks from 16 clients over a local socket, and sync every commit. The checks go through all
/// wanted persons before one is asked again.
struct WantedBench {
    let stage: Stage
    let sizes: BenchSizes

    /// Time in which a server ends the work that follows its last response.
    static let pause = Duration.milliseconds(200)
    private static let clients = 16
    private static let rounds = 3
    private static let mostChecks = 1_600
    private static let mostOtherCards = 5_000
    /// A file has this many rows for each single check, because a row is cheap and the clock is coarse.
    private static let rowsForCheck = 3
    /// With fewer notices, the caches of the node outweigh the list.
    private static let noticesOfMemoryGoal = 100_000

    private enum Workload: String, CaseIterable {
        case hitByNumber = "hit by IIN"
        case missByNumber = "miss by IIN"
        case hitByName = "hit by name and birth date"
        case missByName = "miss by name and birth date"
        case file = "row of a file, 1 % wanted"
        case fullResponse = "full response, hit by IIN"

        /// The largest ratio to one check in PostgreSQL.
        var goal: Double? {
            switch self {
            case .file: 0.5
            case .fullResponse: nil
            default: 1
            }
        }

        func isHit(_ position: Int) -> Bool {
            switch self {
            case .hitByNumber, .hitByName, .fullResponse: true
            case .missByNumber, .missByName: false
            case .file: position.isMultiple(of: 100)
            }
        }

        /// Returns the question without the facts that this workload does not state.
        func question(about person: PersonFindRequest) -> PersonFindRequest {
            var question = person
            switch self {
            case .hitByName, .missByName: question.iin = nil
            case .file: break
            default: (question.surname, question.name, question.patronymic, question.birth) = (nil, nil, nil, nil)
            }
            return question
        }
    }

    func run() async throws -> [Figure] {
        BenchRun.showStep("wanted: a centre with \(sizes.notices) notices")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        let kind = try Self.noticeKind()
        let otherCount = min(sizes.notices, Self.mostOtherCards)
        let files = [
            (path: try stage.documents("KZ-75", count: otherCount, seed: 71), count: otherCount),
            (path: try stage.documents("KZ-75", kind: kind, count: sizes.notices, seed: 72), count: sizes.notices),
        ]
        var persons = try AskedPersons(notices: files[1].path, otherCards: files[0].path)
        var starts: [(seconds: Double, megabytes: Double)] = []
        for file in files {
            try await territory.withClient { client in
                _ = try await Load.stream(file.path, count: file.count, to: client)
                try await NationBench.awaitEmptyBacklog(client)
            }
            starts.append(try await restart(centre, asking: persons.nextStranger()))
        }
        let peer = PeerProgram.find("postgres") == nil ? nil : try await WantedPeer(on: stage, files: files)
        if peer == nil { Console.say("The case wanted has no comparison: it needs PostgreSQL (Debian: postgresql).") }
        let costs = try await costs(at: centre, beside: peer, of: &persons)
        return costs + [
            Figure(.wanted, "start to first check, without the notices", starts[0].seconds, "s"),
            Figure(.wanted, "start to first check, \(sizes.notices) notices", starts[1].seconds, "s"),
            Figure(
                .wanted, "resident memory for a notice",
                (starts[1].megabytes - starts[0].megabytes) * 1_000_000 / Double(sizes.notices), "bytes",
                goal: sizes.notices >= Self.noticesOfMemoryGoal ? .atMost(1_500) : nil),
        ]
    }

    /// Returns the code of the card kind that opens a search for a wanted person.
    private static func noticeKind() throws -> String {
        let kind = try Catalogue.embedded().newest.kinds.first { kind in
            ["wanted_ground", "measure"].allSatisfy { kind.field(path: $0) != nil }
        }
        guard let kind else { throw Failure("The built-in law has no wanted notice.") }
        return kind.code
    }

    /// Restarts the centre.
    ///
    /// - Returns: seconds until a check is answered, and the resident memory after the work that follows the start.
    private func restart(
        _ centre: StageNode, asking question: PersonFindRequest
    ) async throws -> (seconds: Double, megabytes: Double) {
        try await awaitIdle(centre)
        // An error that is no sign of a start must end the run here, because the loop below retries all errors.
        _ = try await centre.withClient { try await Self.state(of: question, $0) }
        centre.end()
        let begun = ContinuousClock.now
        try centre.start()
        try await centre.withClient { client in
            try await NationBench.untilTrue("a wanted check") { (try? await Self.state(of: question, client)) != nil }
        }
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        try await awaitIdle(centre)
        return (seconds, try centre.memory().now)
    }

    /// Waits until the centre uses less than a twentieth of a core.
    private func awaitIdle(_ centre: StageNode) async throws {
        for _ in 0..<30 + sizes.notices / 200 {
            let before = try centre.processorSeconds()
            try await Task.sleep(for: .seconds(1))
            if try centre.processorSeconds() - before < 0.05 { return }
        }
        Console.say("The centre does not become idle, so the figures of the case wanted include background work.")
    }

    private func costs(
        at centre: StageNode, beside peer: WantedPeer?, of persons: inout AskedPersons
    ) async throws -> [Figure] {
        let checks = min(sizes.notices, Self.mostChecks) / Self.clients * Self.clients
        var ours: [Workload: [Double]] = [:]
        var theirs: [Workload: [Double]] = [:]
        for round in 1...Self.rounds {
            BenchRun.showStep("round \(round) of \(Self.rounds)")
            for workload in Workload.allCases {
                let questions = (0..<checks * (workload == .file ? Self.rowsForCheck : 1)).map {
                    workload.question(about: workload.isHit($0) ? persons.nextWanted() : persons.nextStranger())
                }
                ours[workload, default: []].append(1e6 * (try await seconds(of: questions, workload, at: centre)))
                guard let peer else { continue }
                let result = try await peer.check(Array(questions.prefix(checks)), clients: Self.clients)
                // PostgreSQL keeps one spelling of each person, and two notices can differ.
                guard 10 * result.found >= 9 * (0..<checks).count(where: workload.isHit) else {
                    throw Failure("PostgreSQL did not find the wanted persons: \(workload.rawValue).")
                }
                theirs[workload, default: []].append(1e6 * result.seconds)
            }
        }
        return Workload.allCases.map { workload in
            Figure(
                .wanted, workload.rawValue, "µs of CPU", rounds: ours[workload] ?? [], beside: "PostgreSQL, one check",
                theirs[workload] ?? [], goal: { other in workload.goal.map { .atMost($0 * other) } })
        }
    }

    /// Returns the processor time of the centre for one question. Throws unless the verdicts are the expected ones.
    private func seconds(
        of questions: [PersonFindRequest], _ workload: Workload, at centre: StageNode
    ) async throws -> Double {
        let before = try centre.processorSeconds()
        let states = try await centre.withClient { client in
            workload == .file
                ? try await Self.states(ofRows: questions, client)
                : try await Self.states(of: questions, inFull: workload == .fullResponse, client)
        }
        try await Task.sleep(for: Self.pause)
        let seconds = try centre.processorSeconds() - before
        let hits = states.indices.filter(workload.isHit)
        guard states.count == questions.count, hits.allSatisfy({ [.wanted, .askFirst, .perhaps].contains(states[$0]) })
        else { throw Failure("A wanted person was not found: \(workload.rawValue).") }
        // Generated persons have few names, so some strangers resemble a wanted person.
        guard 2 * states.count(where: { $0 == .noOpenSearch }) >= states.count - hits.count else {
            throw Failure("Most strangers were not cleared: \(workload.rawValue).")
        }
        return seconds / Double(questions.count)
    }

    private static func state(of question: PersonFindRequest, _ client: Client) async throws -> WantedAnswer.State {
        try WantedCheckAnswer(bytes: try await client.bytes(.checkWanted, body: question.json.bytes())).wanted.state
    }

    /// Asks each question in a request of its own. Each client has an equal share of them.
    private static func states(
        of questions: [PersonFindRequest], inFull: Bool, _ client: Client
    ) async throws -> [WantedAnswer.State?] {
        try await withThrowingTaskGroup(of: [(Int, WantedAnswer.State?)].self) { tasks in
            for first in 0..<clients {
                tasks.addTask {
                    var own: [(Int, WantedAnswer.State?)] = []
                    for position in stride(from: first, to: questions.count, by: clients) {
                        if inFull {
                            let bytes = try await client.bytes(.findPersons, body: questions[position].json.bytes())
                            own.append((position, try PersonFindAnswer(bytes: bytes).wanted?.state))
                        } else {
                            own.append((position, try await state(of: questions[position], client)))
                        }
                    }
                    return own
                }
            }
            return try await tasks.reduce(into: []) { $0 += $1 }.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    private static func states(ofRows rows: [PersonFindRequest], _ client: Client) async throws -> [WantedAnswer.State?]
    {
        var states: [WantedAnswer.State?] = []
        for first in stride(from: 0, to: rows.count, by: WantedListRequest.maxRows) {
            let part = rows.dropFirst(first).prefix(WantedListRequest.maxRows).map { WantedListRequest.Row($0) }
            let request = WantedListRequest(rows: part, basis: rows[first].basis, purpose: rows[first].purpose)
            let answer = try WantedListAnswer(
                bytes: try await client.bytes(.checkWantedList, body: request.json.bytes()))
            states += answer.rows.map { $0.wanted?.state }
        }
        return states
    }
}

/// Supplies questions with all facts about wanted persons, and about persons of whom no card is known.
private struct AskedPersons {
    private var wanted: [PersonFindRequest] = []
    private var known: Set<String> = []
    private var wantedAsked = 0
    private var strangersAsked = 0

    init(notices: String, otherCards: String) throws {
        for line in try Load.lines(notices, limit: .max) {
            let person = try JSONReader.read(line)["person"]
            func text(_ member: String) -> String? {
                if case .string(let text)? = person?[member] { text } else { nil }
            }
            guard let iin = text("iin"), known.insert(iin).inserted else { continue }
            wanted.append(Self.question(iin, text("surname"), text("name"), text("patronymic"), text("birth_date")))
        }
        guard !wanted.isEmpty else { throw Failure("No generated notice names an IIN.") }
        known.formUnion(try Load.lines(otherCards, limit: .max).compactMap(NationBench.number))
        guard known.count <= People.adults * 9 / 10 else {
            throw Failure("Nearly all generated persons are wanted.", remedy: "Use a smaller --count.")
        }
    }

    mutating func nextWanted() -> PersonFindRequest {
        wantedAsked += 1
        return wanted[wantedAsked % wanted.count]
    }

    mutating func nextStranger() -> PersonFindRequest {
        while true {
            strangersAsked += 1
            let person = People.person(People.adults - 1 - strangersAsked % People.adults)
            let iin = String(format: "%012ld", person.iin)
            if known.contains(iin) { continue }
            return Self.question(iin, person.surname, person.name, person.patronymic, person.born.text)
        }
    }

    private static func question(
        _ iin: String, _ surname: String?, _ name: String?, _ patronymic: String?, _ birth: String?
    ) -> PersonFindRequest {
        PersonFindRequest(
            iin: iin, surname: surname, name: name, patronymic: patronymic, birth: birth, basis: "benchmark",
            purpose: "measuring")
    }
}
