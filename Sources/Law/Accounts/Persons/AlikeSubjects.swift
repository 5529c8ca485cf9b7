/// Subjects of a set, without those that are like two others.
///
/// Two subjects are alike if they differ only in numbers or papers that no other subject of the set has. Every rule
/// treats them alike, so two of them show what becomes of all. A driver whose fines have 5,000 wrong passport numbers,
/// or 5,000 namesakes with their own IINs, are then compared as quickly as two subjects.
struct AlikeSubjects {
    private let members: [KnownSubject]
    /// Positions of the subjects to compare.
    private(set) var kept: [Int] = []
    /// The first two of several alike subjects, and the others.
    private var omitted: [(first: SubjectNumber, second: SubjectNumber, others: [KnownSubject])] = []

    /// A subject without the numbers and papers that only the subject has.
    private struct Likeness: Hashable {
        var said: StatedIdentity
        var hasOwnNumber: Bool
        var hasOwnPaper: Bool
        /// The number of deaths in the set before the subject's last event.
        var outlived: Int
    }

    init(_ members: [KnownSubject]) {
        self.members = members
        guard members.count > 2 else {
            kept = Array(members.indices)
            return
        }
        var (numbers, papers): ([UInt64: Int], [UInt64: Int]) = ([:], [:])
        var digits: [UInt64: Int] = [:]
        for member in members {
            for paper in member.said.paperDigits { digits[paper, default: 0] += 1 }
            if let number = member.said.number { numbers[number, default: 0] += 1 }
            for paper in member.said.papers { papers[paper, default: 0] += 1 }
        }
        let deaths = members.compactMap(\.said.death)
        let decided = Set(members.flatMap { $0.same + $0.others })
        var alike: [Likeness: [Int]] = [:]
        for (place, member) in members.enumerated() {
            guard !decided.contains(member.number), member.same.isEmpty, member.others.isEmpty else {
                kept.append(place)
                continue
            }
            var said = member.said
            let isOwn = said.number.map { numbers[$0] == 1 } ?? false
            if isOwn { said.number = nil }
            said.papers.removeAll { papers[$0] == 1 }
            said.paperDigits.removeAll { digits[$0] == 1 }
            let event = said.death == nil ? member.lastEvent?.month : nil
            let likeness = Likeness(
                said: said, hasOwnNumber: isOwn, hasOwnPaper: said.papers.count < member.said.papers.count,
                outlived: event.map { event in deaths.count { $0 < event } } ?? 0)
            alike[likeness, default: []].append(place)
        }
        for places in alike.values.sorted(by: { $0[0] < $1[0] }) {
            kept += places.prefix(2)
            guard places.count > 2 else { continue }
            omitted.append((members[places[0]].number, members[places[1]].number, places[2...].map { members[$0] }))
        }
        kept.sort()
    }

    /// Returns the persons with the omitted subjects. If the first two alike subjects are one person, the others belong
    /// to it. If not, each of the others is a person alone, like those two.
    func completed(_ persons: [[KnownSubject]]) -> [[KnownSubject]] {
        guard !omitted.isEmpty else { return persons }
        var persons = persons
        for (first, second, others) in omitted {
            let place = persons.firstIndex { $0.contains { $0.number == first } }
            if let place, persons[place].contains(where: { $0.number == second }) {
                persons[place] += others
            } else {
                persons += others.map { [$0] }
            }
        }
        return persons
    }
}
