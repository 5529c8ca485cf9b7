package import CentreState
import Law
package import NodeBase
import Roles
import Storage
package import StoreBase

extension TerritoryCodes {
    /// Reads the codes that the centre knows.
    ///
    /// - Parameter includesFormerRegions: true for a request about stored cards, which can be of any edition.
    package init(_ store: CentreStore, _ law: LawInForce, includesFormerRegions: Bool = false) throws(NodeError) {
        let (seats, bodies) = try NodeError.translated((try store.seats(), try store.bodies()))
        let catalogue = law.catalogue
        let regions = includesFormerRegions ? catalogue.editions.flatMap(\.regions) : catalogue.newest.regions
        self.init(
            seated: Set(seats.map(\.territory)).subtracting(Self.reserved),
            added: Set(bodies.filter { $0.closedBy == nil }.map(\.code)),
            closed: Dictionary(
                uniqueKeysWithValues: bodies.compactMap { body in body.closedBy.map { (body.code, $0) } }),
            regions: regions.map(\.code))
    }
}
