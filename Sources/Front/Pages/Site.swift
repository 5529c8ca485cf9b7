import Contract

/// List of all pages. Each folder lists its own.
package enum Site {
    package static let pages: [any Page] =
        ClerkPages.all + CardPages.all + ProceedingPages.all + NationPages.all + FigurePages.all + SitePages.all
}
