import Records
import Synchronization

extension NodeIndex {
    /// Does one slice of the background work.
    func workOnce() throws(StorageError) -> Bool {
        try worker.withLock { worker throws(StorageError) -> Bool in
            var next = worker.job.take()
            if let job = next, !job.isWriting, state.withLock({ !$0.waiting.isEmpty }) {
                (worker.paused, next) = (job, nil)
            }
            if next == nil { next = try nextJob(&worker) }
            guard let job = next else { return false }
            // A failed slice is undone in the file. Its job is dropped and restarts later with new run numbers.
            worker.job = try slice(of: job)
            worker.slices += 1
            if worker.slices.isMultiple(of: IndexLimits.slicesPerCheckpoint) || worker.job == nil {
                try file.checkpoint()
            }
            if worker.job != nil || worker.paused != nil { return true }
            return state.withLock { !$0.waiting.isEmpty || $0.mergeable(limits) != nil }
        }
    }

    /// Returns the next job. Full lots come first, because they occupy memory, and a stop waits until they are written.
    /// Too many runs would slow every lookup, so merges follow.
    private func nextJob(_ worker: inout Worker) throws(StorageError) -> IndexJob? {
        let (lot, merge) = state.withLock { ($0.waiting.first, $0.mergeable(limits)) }
        if let lot {
            try makeStoreDurable?()
            var building: [RunBuilder] = []
            for table in IndexTable.allCases where lot[table].count > 0 {
                let rows = lot[table].rows.sorted()
                building.append(
                    RunBuilder(
                        number: worker.nextRun, table: table, level: 0, cursors: [RowCursor(sorted: rows)],
                        expectedRows: rows.count, limits: limits))
                worker.nextRun += 1
            }
            return .write(lot: lot, building: building, done: [])
        }
        if let paused = worker.paused.take() { return paused }
        guard let merge else { return nil }
        let rowCount = merge.runs.reduce(0) { $0 + $1.rowCount }
        let builder = RunBuilder(
            number: worker.nextRun, table: merge.table, level: merge.level + 1,
            cursors: merge.runs.map { RowCursor($0) }, expectedRows: rowCount, limits: limits)
        worker.nextRun += 1
        return .merge(builder, sources: merge.runs)
    }

    /// Does one slice of a job. Returns the remaining job, or nil at its end.
    private func slice(of job: IndexJob) throws(StorageError) -> IndexJob? {
        switch job {
        case .write(let lot, let building, let done):
            return try writeSlice(lot, building, done)
        case .merge(let builder, let sources):
            return try mergeSlice(builder, sources)
        case .clear(let clearances):
            return try clearSlice(clearances)
        }
    }

    private func writeSlice(
        _ lot: IndexMemtable, _ waitingBuilders: [RunBuilder], _ finished: [IndexRun]
    ) throws(StorageError) -> IndexJob? {
        var building = waitingBuilders
        var done = finished
        let kinds = state.withLock { $0.kinds }
        try file.transaction { connection in
            if let run = try building.first.map({ _ in try building[0].write(limits.blocksPerSlice, connection) }),
                let run
            {
                building.removeFirst()
                done.append(run)
            }
            if building.isEmpty {
                for run in done { try IndexFile.list(run, connection) }
                try IndexFile.cover(lot.covered, kinds: kinds, connection)
            }
        }
        guard building.isEmpty else { return .write(lot: lot, building: building, done: done) }
        state.withLock { state in
            state.waiting.removeFirst()
            for run in done { state.runs[run.table.rawValue].append(run) }
            for (author, index) in lot.covered { state.covered[author] = index }
        }
        return nil
    }

    private func mergeSlice(_ waitingBuilder: RunBuilder, _ sources: [IndexRun]) throws(StorageError) -> IndexJob? {
        var builder = waitingBuilder
        let finished = try file.transaction { connection in
            let run = try builder.write(limits.blocksPerSlice, connection)
            if let run {
                for source in sources { try IndexFile.unlist(source, connection) }
                try IndexFile.list(run, connection)
            }
            return run
        }
        guard let run = finished else { return .merge(builder, sources: sources) }
        let gone = Set(sources.map(\.number))
        state.withLock { state in
            state.runs[run.table.rawValue].removeAll { gone.contains($0.number) }
            state.runs[run.table.rawValue].append(run)
        }
        return .clear(sources.map { IndexJob.Clearance(run: $0.number, next: 0, blockCount: $0.blockCount) })
    }

    private func clearSlice(_ waiting: [IndexJob.Clearance]) throws(StorageError) -> IndexJob? {
        var clearances = waiting
        guard let first = clearances.first else { return nil }
        let end = min(first.next + limits.blocksPerSlice * 4, first.blockCount)
        try file.transaction { connection in
            try IndexFile.delete(run: first.run, blocks: first.next..<end, connection)
        }
        if end == first.blockCount {
            clearances.removeFirst()
        } else {
            clearances[0].next = end
        }
        return clearances.isEmpty ? nil : .clear(clearances)
    }
}
