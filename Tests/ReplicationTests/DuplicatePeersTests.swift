@testable import Replication
import TestSupport
import Testing

/// Distinction between a restarted process and two processes under one number.
struct DuplicatePeersTests {
    private let now = ContinuousClock.now

    /// Lets several processes greet in turn, four times a second.
    ///
    /// - Returns: the lives that were accepted.
    private func greet(
        _ lives: inout DuplicatePeers, _ processes: [UInt64], from start: Duration, to end: Duration,
        isConnected: Bool = false
    ) -> Set<UInt64> {
        var accepted: Set<UInt64> = []
        var time = start
        while time < end {
            for life in processes {
                if lives.admits(life, isConnected: isConnected, now: now + time) { accepted.insert(life) }
                time += .milliseconds(250)
            }
        }
        return accepted
    }

    @Test func aRestartedNodeIsAcceptedAtOnce() {
        var lives = DuplicatePeers()
        for life in 1...5 as ClosedRange<UInt64> {
            #expect(changing(&lives) { $0.admits(life, isConnected: false, now: now) })
            // This is a second connection of the same process.
            #expect(changing(&lives) { $0.admits(life, isConnected: true, now: now) })
        }
        #expect(!lives.hasCopy(now: now))
    }

    @Test func aNodeThatLostItsPowerIsAcceptedWhenItsOldProcessStaysSilent() {
        var lives = DuplicatePeers()
        #expect(changing(&lives) { $0.admits(1, isConnected: false, now: now) })
        #expect(!changing(&lives) { $0.admits(2, isConnected: true, now: now) })
        #expect(greet(&lives, [2], from: .zero, to: DuplicatePeers.patience) == [])
        #expect(greet(&lives, [2], from: DuplicatePeers.patience, to: DuplicatePeers.patience * 2) == [2])
        #expect(!lives.hasCopy(now: now + DuplicatePeers.patience * 2))
    }

    @Test func twoProcessesAreBothRefusedAndLaterOnlyTheOriginalIsAccepted() {
        var lives = DuplicatePeers()
        #expect(changing(&lives) { $0.admits(1, isConnected: false, now: now) })
        #expect(!changing(&lives) { $0.admits(2, isConnected: true, now: now) })
        #expect(greet(&lives, [2, 1], from: .zero, to: .seconds(20)) == [])
        #expect(lives.hasCopy(now: now + .seconds(20)))
        // First only the copy runs, for any length of time. Then only the original runs.
        #expect(greet(&lives, [2], from: .seconds(20), to: .seconds(60)) == [])
        #expect(greet(&lives, [1], from: .seconds(60), to: .seconds(70)) == [1])
        #expect(!lives.hasCopy(now: now + .seconds(70)))
        // The copy is still refused, even while the original is not connected.
        #expect(!changing(&lives) { $0.admits(2, isConnected: false, now: now + .seconds(80)) })
    }

    @Test func aLateGreetingOfAnEndedProcessDoesNotMakeItACopy() {
        var lives = DuplicatePeers()
        #expect(changing(&lives) { $0.admits(1, isConnected: false, now: now) })
        #expect(!changing(&lives) { $0.admits(2, isConnected: true, now: now) })
        // This greeting was sent before the process ended, and is read after the greeting of the next process.
        #expect(!changing(&lives) { $0.admits(1, isConnected: false, now: now + .milliseconds(900)) })
        #expect(greet(&lives, [2], from: .seconds(1), to: .seconds(10)) == [2])
        #expect(changing(&lives) { $0.admits(2, isConnected: false, now: now + .seconds(11)) })
    }
}
