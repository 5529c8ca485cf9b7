/// File in the directory of a node that the centre continues without. Its text says why. The node never starts again.
package enum EndMark {
    package static func path(_ directory: String) -> String { directory + "/given-up" }

    package static let remedy: Sentence =
        "Join as a new node with a new token, in an empty directory. This directory stays as it is."
}
