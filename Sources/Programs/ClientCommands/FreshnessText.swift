import Client
package import Contract
import Terminal

/// Notes under a national answer: how recent its data is, and which territories have more to send.
package enum FreshnessText {
    /// Returns one line with the last received entry and its age for each territory.
    static func heard(_ freshness: [FreshnessAnswer]) -> String {
        let each = freshness.map { one in
            let heard = DisplayText.age(one.ageSeconds) + (one.closing ? "; BEING CLOSED, more can arrive" : "")
            let age = one.refused ? "entries MISSING" : heard
            return "\(one.territory) to entry \(one.frontier) (\(age))"
        }
        return each.isEmpty ? "No territory has sent data yet." : "Data received: " + each.joined(separator: ", ") + "."
    }

    /// Returns a line for each territory that has more entries to send or a capped line.
    static func heldBack(_ territories: [TerritoryAnswer]) -> [String] {
        territories.compactMap { one in
            let waits = one.backlog.flatMap { $0 > 0 ? "\(DisplayText.grouped($0)) entries still to come" : nil }
            let parts = [waits, one.cap.map(text)].compactMap(\.self)
            return parts.isEmpty ? nil : "\(territories.title(of: one)): \(parts.joined(separator: "; "))"
        }
    }

    /// Returns a text such as `held back until 20:00: data flows 20:00-06:00 (UTC+5), at most 16.0 KiB a second`.
    package static func text(_ cap: LineCapAnswer) -> String {
        var parts: [String] = []
        if let from = cap.from, let to = cap.to {
            parts.append((cap.isOpen ? "" : "held back until \(from): ") + "data flows \(from)-\(to) (UTC+5)")
        }
        if let rate = cap.bytesPerSecond { parts.append("at most \(DisplayText.bytes(rate)) a second") }
        return parts.joined(separator: ", ")
    }
}

extension Client {
    /// Returns the territories for a note under an answer; nil if the caller's role may not list them.
    func territoriesForNote() async throws -> [TerritoryAnswer]? {
        do {
            return try await list(.listTerritories)
        } catch let problem as ProblemAnswer where problem.status == 403 {
            return nil
        }
    }

    /// Returns a note about territories that have more to send. The answer is complete without the note, so a failed
    /// request only changes the note.
    func heldBackNote() async -> String {
        do {
            return FreshnessText.heldBack(try await territoriesForNote() ?? []).map { "\n" + $0 }.joined()
        } catch {
            return "\nIt is not known whether territories have more to send: see `esep territory list`."
        }
    }

    /// Returns the note with the last received entry of each territory, for answers that do not contain it.
    func freshness() async -> String {
        do {
            guard let territories = try await territoriesForNote() else { return "" }
            return ([FreshnessText.heard(territories.freshness)] + FreshnessText.heldBack(territories)).joined(
                separator: "\n")
        } catch {
            return "It is not known how recent the data is: see `esep territory list`."
        }
    }
}
