/// Limits for requests and answers. An error message for an exceeded size names the limit.
package enum Limits {
    /// Bytes of one document. A card of 35 fields has about 600 bytes; the largest known card with free text has about
    /// 20,000.
    package static let documentBytes = 256 * 1024
    /// Bytes of the body of any other request.
    package static let requestBytes = 64 * 1024
    /// Bytes of a request that enacts an edition. The request contains all files of the edition.
    package static let editionBytes = 6 * 1024 * 1024
    /// Request with a list of officers.
    package static let officerListBytes = 1024 * 1024
    /// Request with a list of wanted checks. A row with all facts in Cyrillic has about 200 bytes.
    package static let wantedListBytes = 1024 * 1024
    /// Time for which a node waits for the leader's answer to a list of officers, or to a consent.
    package static let longAnswerSeconds: Int64 = 540
    /// Bytes of one frame of a bundle.
    package static let bundleBytes = 5 * 1024 * 1024
    /// Bytes of all header fields of a request.
    package static let headerBytes = 16 * 1024
    package static let headerFields = 64
    /// Bytes of a request's path and query.
    package static let targetBytes = 4096
    /// Connections served at the same time. Further ones wait in the system's queue. With the files of
    /// `OpenFileLimit.wanted`, a node can serve so many. Three machines with slow requests leave places for others.
    package static let connections = 960
    /// Requests that wait or are answered at the same time, for each group of threads (`QuestionThreads`).
    package static let questions = 1_024
    /// The same limit for lists, and for reports. Together they leave half of `connectionsOfAddress` to other requests.
    package static let heavyQuestions = 64
    /// Connections of one client address. A large office behind one address needs fewer.
    package static let connectionsOfAddress = 256
    /// Seconds after which an idle connection is closed.
    package static let idleSeconds = 60
    /// Seconds for the TLS handshake, and for the header of a request on the network.
    package static let headerSeconds = 10
    /// Seconds in which the whole body of a request must arrive. Each kilobyte adds a second. Streams of documents have
    /// no such limit.
    package static let bodySeconds = 30
    /// Seconds in which the rest of a body must arrive after its answer.
    package static let restSeconds = 10
    /// Seconds after which the right of the caller of a stream is checked again.
    package static let streamRightSeconds = 2
    /// Bytes of an answer that a node forwards. With its head it must fit into a frame of 8 MiB.
    package static let forwardedBytes = 7 * 1024 * 1024
    /// Maximum number of rows in the breakdowns of a report with several periods: 25 to 50 MiB of JSON.
    package static let seriesParts = 100_000
    /// Default and maximum number of lines in a list.
    package static let listLines = 100
    package static let listLinesMost = 10_000
    /// Greatest number of lines before a page of a list. The node reads them again for each page.
    package static let skippedLinesMost = 1_000_000
    /// Subjects that one decision can sort into persons.
    package static let sortedSubjects = 16
    /// Cards that one decision can give to another person. Their numbers must fit into a journal entry.
    package static let partedRecords = 200
    /// Records that one act can destroy because their storage term has ended.
    package static let expiredRecords = 200
    /// Messages that one request takes out of the outbox.
    package static let outboxMessages = 100
    /// Default and maximum lifetime of a join token in seconds.
    package static let tokenSeconds: UInt64 = 3600
    package static let tokenSecondsMost: UInt64 = 7 * 24 * 3600
    /// Names in a certificate of a server.
    package static let certificateNames = 20
}
