import Contract
import Foundation
import Terminal

/// Wanted checks in PostgreSQL, as a lower bound for a system built on it.
///
/// It stores the cards as `jsonb`, with tables for persons and register entries. A check is one prepared statement. It
/// reads the person, exact namesakes, their entries and cards, and the freshness of the logs. It commits an audit row
/// with four secondary indexes. It neither decrypts nor compares misspelt names.
struct WantedPeer {
    private let server: PostgresPeer
    private let stage: Stage

    /// - Parameter files: files of cards, each with its number of lines.
    init(on stage: Stage, files: [(path: String, count: Int)]) async throws {
        self.stage = stage
        server = try await PostgresPeer(on: stage)
        for file in files { _ = try server.copy(file.path, count: file.count) }
        _ = try server.run(["-c", Self.schema, "-c", "VACUUM ANALYZE", "-c", "CHECKPOINT"])
    }

    /// Runs one check for each question.
    ///
    /// - Parameter questions: their number is a multiple of `clients`, and at least twice as large.
    /// - Returns: processor seconds of the server for one check, and the number of checks that found a person.
    func check(_ questions: [PersonFindRequest], clients: Int) async throws -> (seconds: Double, found: Int) {
        try store(questions)
        // Each run of `pgbench` opens its sessions and plans the statement again. A short run measures that cost.
        let setup = try await seconds(transactionsOfEach: 1, clients: clients)
        let all = try await seconds(transactionsOfEach: questions.count / clients, clients: clients)
        let count = "SELECT count(person) FROM (SELECT person FROM audit ORDER BY id DESC LIMIT \(questions.count)) a"
        let output = try server.run(["-At", "-c", count])
        guard let found = Int(output.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw Failure("PostgreSQL did not count its audit rows: \(output)")
        }
        return (max(0, all - setup) / Double(questions.count - clients), found)
    }

    /// Stores the questions in a table, because `pgbench` can vary only numbers.
    private func store(_ questions: [PersonFindRequest]) throws {
        let file = stage.path("questions.tsv")
        let lines = questions.enumerated().map { number, question in
            let facts = [question.iin, question.surname, question.name, question.patronymic, question.birth]
            return (["\(number)"] + facts.map { $0 ?? #"\N"# }).joined(separator: "\t") + "\n"
        }
        try Data(lines.joined().utf8).write(to: URL(fileURLWithPath: file))
        _ = try server.run(["-c", "TRUNCATE question", "-c", #"\copy question FROM '\#(file)'"#, "-c", "ANALYZE"])
    }

    private func seconds(transactionsOfEach count: Int, clients: Int) async throws -> Double {
        try await Task.sleep(for: WantedBench.pause)
        let before = try server.processorSeconds()
        try server.repeating(Self.script, count: count * clients, clients: clients, with: ["done=0", "all=\(clients)"])
        try await Task.sleep(for: WantedBench.pause)
        return try server.processorSeconds() - before
    }

    private static let schema = """
        CREATE TABLE document AS SELECT id, body::jsonb AS body FROM card;
        ALTER TABLE document ADD PRIMARY KEY (id);
        DROP TABLE card;
        CREATE TABLE person AS
          SELECT DISTINCT ON (coalesce(p->>'iin', id::text)) id, p->>'iin' AS iin, p->>'surname' AS surname,
            p->>'name' AS name, p->>'patronymic' AS patronymic, p->>'birth_date' AS birth
          FROM (SELECT id, body->'person' AS p FROM document WHERE body ? 'person') d
          ORDER BY coalesce(p->>'iin', id::text), id DESC;
        ALTER TABLE person ADD PRIMARY KEY (id);
        CREATE UNIQUE INDEX ON person (iin);
        CREATE INDEX ON person (surname, name, birth);
        CREATE TABLE entry AS
          SELECT d.id AS document, coalesce(p.id, d.id) AS person, body->>'form_code' AS type, 'open' AS state,
            body->>'event_date' AS since, body->>'region' AS territory
          FROM document d LEFT JOIN person p ON p.iin = body->'person'->>'iin';
        CREATE INDEX ON entry (person);
        CREATE TABLE frontier AS SELECT n AS territory, n AS applied, now() AS at FROM generate_series(1, 2) n;
        CREATE TABLE audit (
          id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, at timestamptz, officer text, action text, person bigint,
          terms text, basis text, purpose text);
        CREATE INDEX ON audit (at);
        CREATE INDEX ON audit (officer, id);
        CREATE INDEX ON audit (action, id);
        CREATE INDEX ON audit (person, id);
        CREATE TABLE question (n int PRIMARY KEY, iin text, surname text, name text, patronymic text, birth text);
        """

    private static let script = #"""
        \set n :done * :all + :client_id
        \set done :done + 1
        WITH asked AS (SELECT * FROM question WHERE n = :n),
        holder AS (SELECT p.* FROM asked q JOIN person p ON p.iin = q.iin),
        names AS (SELECT surname, name, birth FROM asked UNION ALL SELECT surname, name, birth FROM holder),
        found AS (SELECT * FROM holder UNION SELECT p.* FROM names JOIN person p USING (surname, name, birth)),
        logged AS (
          INSERT INTO audit (at, officer, action, person, terms, basis, purpose)
          SELECT now(), 'bench', 'person.find', (SELECT min(id) FROM found), CAST(asked AS text), 'benchmark',
            'measuring'
          FROM asked)
        SELECT (SELECT json_agg(f) FROM frontier f), (SELECT json_agg(p) FROM found p),
          (SELECT json_agg(json_build_array(e, d.body))
           FROM found p JOIN entry e ON e.person = p.id JOIN document d ON d.id = e.document);

        """#
}
