import Simulation

/// Step of a seed of `RestoreWorld`. Each step has its own dice, so a run can leave out some steps.
struct OperatorStep {
    enum Kind: String {
        case register, destroy
        case enactEdition, passDays
        case replaceAuthority
        case backUpCentre, backUpTerritory, rehearse, restoreCentre, restoreTerritory
        case joinTerritory, cutLine, restartCentre, restartTerritory
        case kill
        case losePartner, newKeysAtOnePartner, losePartnerAndCentre, decideAtBoth
        case changeAccess, rollBackCentre
    }

    var number: Int
    var kind: Kind
    var dice: SplitMix

    private static let weights: [(kind: Kind, weight: Int)] = [
        (.register, 7), (.destroy, 3), (.enactEdition, 4), (.passDays, 2), (.replaceAuthority, 2), (.backUpCentre, 3),
        (.backUpTerritory, 2), (.rehearse, 1), (.restoreCentre, 3), (.restoreTerritory, 2), (.joinTerritory, 1),
        (.cutLine, 1), (.restartCentre, 1), (.restartTerritory, 1),
    ]

    /// Draws the steps of a seed, in any order. A seed leaves out some kinds and prefers others.
    static func draw(seed: UInt64) -> [OperatorStep] {
        var dice = SplitMix(seed: seed ^ 0xBAC)
        if SystemRung.restoresWithPartners.contains(seed) { return drawForPartners(&dice) }
        if SystemRung.withRollbacks.contains(seed) { return drawForRollbacks(&dice, hasPartners: seed % 2 == 1) }
        var urn = weights.flatMap { kind, weight in
            Array(repeating: kind, count: weight * (kind == .register ? 1 : dice.pick([0, 1, 1, 2])))
        }
        if seed >= SystemRung.withKills { urn += Array(repeating: .kill, count: urn.count / 4) }
        return (0..<dice.next(in: 10...20)).map { number in
            OperatorStep(number: number, kind: dice.pick(urn), dice: SplitMix(seed: dice.next()))
        }
    }

    private static func drawForRollbacks(_ dice: inout SplitMix, hasPartners: Bool) -> [OperatorStep] {
        var urn: [Kind] = [.register, .changeAccess, .changeAccess, .destroy, .cutLine, .restartCentre, .kill]
        if !hasPartners { urn += [.joinTerritory, .backUpCentre, .restoreCentre, .restoreCentre] }
        var kinds = (0..<dice.next(in: 4...9)).map { _ in dice.pick(urn) }
        for _ in 0...dice.next(below: 2) { kinds.insert(.rollBackCentre, at: dice.next(in: 0...kinds.count)) }
        return kinds.enumerated().map { OperatorStep(number: $0, kind: $1, dice: SplitMix(seed: dice.next())) }
    }

    /// Draws a few steps around those three that only this world simulates for partners.
    private static func drawForPartners(_ dice: inout SplitMix) -> [OperatorStep] {
        let urn: [Kind] = [
            .register, .register, .register, .destroy, .enactEdition, .replaceAuthority, .cutLine, .restartCentre,
            .restartTerritory, .kill, .losePartner,
        ]
        var kinds = (0..<dice.next(in: 2...5)).map { _ in dice.pick(urn) }
        for kind in [Kind.newKeysAtOnePartner, .losePartnerAndCentre, .decideAtBoth] {
            kinds.insert(kind, at: dice.next(in: 0...kinds.count))
        }
        return kinds.enumerated().map { OperatorStep(number: $0, kind: $1, dice: SplitMix(seed: dice.next())) }
    }
}
