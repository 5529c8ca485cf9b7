package import Storage

extension CentreStore {
    package var pages: DatabasePages { DatabasePages(file, pageBytes: CentreSchema.pageBytes) }
    package var indexPages: DatabasePages { index.pages }
}
