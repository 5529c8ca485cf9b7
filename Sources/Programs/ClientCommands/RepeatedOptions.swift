import ArgumentParser
import Foundation

extension Command {
    /// Returns the options that take one value and are given several times. The parser keeps only the last value.
    static func repeatedOptions(in arguments: [String]) -> [String] {
        let names = arguments.prefix { $0 != "--" }.filter { $0.hasPrefix("--") }.map {
            String($0.dropFirst(2).prefix { $0 != "=" })
        }
        guard Set(names).count < names.count,
            let help = try? JSONSerialization.jsonObject(with: Data(_dumpHelp().utf8)) as? [String: Any],
            let known = (help["command"] as? [String: Any])?["arguments"] as? [[String: Any]]
        else { return [] }
        return known.filter { $0["kind"] as? String == "option" && $0["isRepeating"] as? Bool == false }
            .compactMap { ($0["preferredName"] as? [String: Any])?["name"] as? String }
            .filter { name in names.count { $0 == name } > 1 }
    }
}
