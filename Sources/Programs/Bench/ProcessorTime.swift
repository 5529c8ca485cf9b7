import Foundation

/// User and system time of other processes, in seconds. Its resolution is usually 10 ms.
enum ProcessorTime {
    /// Returns nil if the process no longer exists.
    static func of(_ id: Int32) -> Double? { status(of: id)?.own }

    /// Returns the time of a process and of all its children, whether they still run or have ended.
    static func withChildren(of id: Int32) -> Double? {
        guard let parent = status(of: id) else { return nil }
        let all = ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).compactMap { Int32($0) }
        let running = all.compactMap(status).filter { $0.parent == id }
        return running.reduce(parent.own + parent.ofEndedChildren) { $0 + $1.own }
    }

    private static func status(of id: Int32) -> (parent: Int32, own: Double, ofEndedChildren: Double)? {
        guard let text = try? String(contentsOfFile: "/proc/\(id)/stat", encoding: .utf8) else { return nil }
        // The name of the program stands in brackets, and can contain spaces.
        let fields = text.split(separator: ")").last?.split(separator: " ") ?? []
        guard fields.count >= 15, let parent = Int32(fields[1]) else { return nil }
        let seconds = fields[11...14].map { (Double($0) ?? 0) / Double(sysconf(Int32(_SC_CLK_TCK))) }
        return (parent, seconds[0] + seconds[1], seconds[2] + seconds[3])
    }
}
