// This empty test target makes SwiftPM find `XCTMain.swift` in the parent folder. See `Package.swift`.
