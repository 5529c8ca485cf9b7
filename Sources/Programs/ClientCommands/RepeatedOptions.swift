import ArgumentParser
import Foundation
import Terminal

/// Options that select the files, persons or records of a command. A later value of other options can override a
/// script's default, but here it would leave the earlier subject unprocessed.
private let selectingOptions: Set<String> = [
    "file", "iin", "bin", "surname", "birth", "document", "organisation", "plate", "case", "number", "subject",
    "sender", "territory", "period", "type", "kind", "indicator",
]

extension Command {
    /// Throws if a repeated option would drop a subject of the command, and warns of other repeated options.
    static func checkRepeatedOptions(in arguments: [String]) throws {
        for name in repeatedOptions(in: arguments) {
            let values = zip(arguments, arguments.dropFirst() + [""]).compactMap { word, next -> String? in
                if word == "--\(name)" { return next }
                return word.hasPrefix("--\(name)=") ? String(word.dropFirst(name.count + 3)) : nil
            }
            guard Set(values).count == 1 || !selectingOptions.contains(name) else {
                throw Failure(
                    "--\(name) is given more than once, but takes one value. Nothing was done.",
                    remedy: "Run the command once for each value.", exit: 64)
            }
            Console.complain("--\(name) is given more than once. Only its last value is used.")
        }
    }

    /// Returns the options that take one value and are given several times. The parser keeps only the last value.
    private static func repeatedOptions(in arguments: [String]) -> [String] {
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
