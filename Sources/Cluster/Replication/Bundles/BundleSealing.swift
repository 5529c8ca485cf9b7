import Contract
package import NodeBase
package import Transport
package import Vault
package import Wire

/// Writer and reader of bundle frames. The body is compressed with LZ4, encrypted in an envelope, and signed.
package enum BundleSealing {
    /// Name for the error of a closure. The compiler does not count such an error as a use of its import.
    package typealias SigningError = TransportError

    private static let dictionary = LZ4Dictionary([])

    /// Fields in the head of a frame, without the lengths.
    package struct Head {
        var what: BundleFrame.What
        package var cluster: [UInt8]
        package var author: UInt32
        package var first: UInt64
        package var last: UInt64
        package var keyNumber: UInt32
        package var wallMilliseconds: UInt64
        var reply = BundleFrame.Reply.none
        var certificate: [UInt8] = []

        package init(
            what: BundleFrame.What, cluster: [UInt8], author: UInt32, first: UInt64, last: UInt64, keyNumber: UInt32,
            wallMilliseconds: UInt64, reply: BundleFrame.Reply = BundleFrame.Reply.none, certificate: [UInt8] = []
        ) {
            self.what = what
            self.cluster = cluster
            self.author = author
            self.first = first
            self.last = last
            self.keyNumber = keyNumber
            self.wallMilliseconds = wallMilliseconds
            self.reply = reply
            self.certificate = certificate
        }
    }

    package static func sealed(
        _ head: Head, _ body: [UInt8], to reader: [UInt8],
        signing: ([UInt8]) throws(SigningError) -> [UInt8]
    ) throws(NodeError) -> BundleFrame {
        guard body.count <= BundleFrame.rawLimit else {
            throw NodeError(
                .refused, "A frame of \(body.count) bytes exceeds the limit of \(BundleFrame.rawLimit) bytes.")
        }
        var frame = BundleFrame(
            head.what, cluster: head.cluster, author: head.author, first: head.first, last: head.last,
            keyNumber: head.keyNumber, rawLength: UInt32(body.count), wallMilliseconds: head.wallMilliseconds,
            reply: head.reply, certificate: head.certificate)
        // An offline territory does not know the release of its centre, so an older centre must refuse the frame.
        if !frame.isOfCentre { frame.version = UInt8(Release.level) }
        do {
            let packed = LZ4Block.compress(body, dictionary: dictionary)
            (frame.key, frame.sealed) = try Envelope.seal(
                packed, to: reader, drawn: SystemRandom.secret(), head: frame.envelopeHead)
            frame.signature = try signing(frame.signed)
        } catch {
            throw NodeError(.inner, "A frame could not be encrypted or signed: \(error).")
        }
        return frame
    }

    package static func body(of frame: BundleFrame, with secret: Secret) throws(NodeError) -> [UInt8] {
        do {
            let packed = try Envelope.open(frame.sealed, key: frame.key, with: secret, head: frame.envelopeHead)
            return try LZ4Block.expand(
                packed, rawLength: Int(frame.rawLength), limit: BundleFrame.rawLimit, dictionary: dictionary)
        } catch {
            throw .changedBundle("its content cannot be decrypted")
        }
    }

    package static func messages(_ body: [UInt8]) throws(NodeError) -> BundleMessages {
        do throws(WireError) {
            return try BundleMessages(decoding: body)
        } catch {
            throw NodeError(
                .refused, "The file has a message that this program cannot read: \(error). This part was not imported.",
                remedy: "Compare the versions of this program at both ends.", field: "bundle")
        }
    }

    package static func frame(_ bytes: [UInt8]) throws(NodeError) -> BundleFrame {
        do throws(BundleFrame.Failure) {
            return try BundleFrame(decoding: bytes)
        } catch {
            throw named(error)
        }
    }

    /// Returns the last downlink position in a frame; nil if the frame has no part of a downlink.
    package static func downlinkEnd(of bytes: [UInt8]) throws(NodeError) -> UInt64? {
        let decoded = try frame(bytes)
        return decoded.what == .receipt ? decoded.last : nil
    }

    /// Returns the error message for a file that is not a valid frame.
    static func named(_ failure: BundleFrame.Failure) -> NodeError {
        switch failure {
        case .notABundle:
            NodeError(
                .invalid, "The file is not a bundle.",
                remedy: "Give a file that `esep bundle export` or `esep bundle import --receipt` has written.",
                field: "bundle")
        case .unknownVersion(let version):
            NodeError(
                .refused,
                "The bundle has version \(version), which only a later release can read. It was not imported.",
                remedy: "Install the release that wrote the bundle here, then import the bundle again.", field: "bundle"
            )
        case .truncated: .changedBundle("its end is missing")
        case .malformed(let why): .changedBundle(why)
        }
    }
}

extension NodeError {
    package static func changedBundle(_ why: String) -> NodeError {
        NodeError(
            .refused, "The bundle was damaged or changed: \(why). This part was not imported.",
            remedy: "Copy the file again, or export again.", field: "bundle")
    }

    package static func foreignBundle(_ why: String) -> NodeError {
        NodeError(
            .refused, "The bundle is not for this node: \(why). This part was not imported.",
            remedy: "Import the bundle at the node for which it was written.", field: "bundle")
    }
}
