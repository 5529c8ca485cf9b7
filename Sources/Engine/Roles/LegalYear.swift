import Records

/// Returns the year for the number of a new entry.
///
/// Timestamps never go back. After a clock that ran ahead is corrected, the timestamps are still ahead, so the year
/// comes from the clock. If the clock itself has fallen back, as with an empty battery, the year comes from the
/// timestamp. Without another clock, the distance between the two decides which of them is wrong.
func numberYear(of stamp: Stamp, at moment: Moment, by clock: ClockWatch) -> UInt16 {
    let isFromWrongClock = stamp.milliseconds > moment.wallMilliseconds + 2 * UInt64(ClockWatch.wrongMilliseconds)
    let isClocksYear = clock.isProven(moment) || isFromWrongClock && !clock.isBehind(moment)
    return legalYear(ofMilliseconds: isClocksYear ? moment.wallMilliseconds : stamp.milliseconds)
}

/// Returns the year at UTC+5, the legal time, of a time in milliseconds since 1970 (UTC).
///
/// The algorithm counts days in eras of 400 years that begin on 1 March, so that the leap day is the last day of a
/// year.
func legalYear(ofMilliseconds milliseconds: UInt64) -> UInt16 {
    let days = Int64((milliseconds + 5 * 3_600_000) / 86_400_000) + 719_468
    let era = days / 146_097
    let dayOfEra = days % 146_097
    let yearOfEra = (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let isAfterDecember = dayOfYear >= 306
    return UInt16(clamping: era * 400 + yearOfEra + (isAfterDecember ? 1 : 0))
}
