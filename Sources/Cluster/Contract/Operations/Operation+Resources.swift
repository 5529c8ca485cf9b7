/// Operations about the other bodies' systems that the information exchange calls.
extension Operation {
    package static let listResources = Operation(
        "listResources",
        .get(
            "/v1/resources", .centre, "List the connected resources of the information exchange.",
            traits: [.needsNoRecords],
            answer: .one(ResourcesAnswer.self)))
    package static let connectResource = Operation(
        "connectResource",
        .post(
            "/v1/resources", .operatorCentre, .writes,
            "Set the HTTPS address and the CA of a listed resource. Needs the centre.", traits: [.needsNoRecords],
            example: ResourceConnectRequest(
                resource: "VEHICLES", record: "2026/00000017", url: "https://vehicles.example.kz/esep",
                authority: "-----BEGIN CERTIFICATE-----…", act: exampleAct),
            answer: .one(ResourcesAnswer.self)))
    package static let disconnectResource = Operation(
        "disconnectResource",
        .post(
            "/v1/resources/{code}/disconnect", .operatorCentre, .writes, "Stop calling a resource. Needs the centre.",
            traits: [.needsNoRecords],
            example: ResourceDisconnectRequest(act: exampleAct), answer: .one(ResourcesAnswer.self)))
}

package struct ResourceConnectRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ResourceConnectRequest", Self.self)

    /// Code by which requests name the resource.
    package var resource: String
    /// Number of its `RS-1`.
    package var record: String
    package var url: String
    /// CA of the server, in PEM.
    package var authority: String
    package var act: ActFields
    @DefaultedMember package var isDryRun: Bool

    package init(resource: String, record: String, url: String, authority: String, act: ActFields) {
        (self.resource, self.record, self.url, self.authority, self.act) = (resource, record, url, authority, act)
        isDryRun = false
    }
}

package struct ResourceDisconnectRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ResourceDisconnectRequest", Self.self)

    package var act: ActFields

    package init(act: ActFields) { self.act = act }
}

package struct ResourcesAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Resources", Self.self)

    package struct Resource: PlainAnswer {
        package var resource: String
        package var record: String
        /// Name and owner according to the `RS-1`.
        package var name: String
        package var url: String
        /// False if the `RS-1` is removed, cancelled or not valid yet. The resource is then not called.
        package var isInForce: Bool

        package init(resource: String, record: String, name: String, url: String, isInForce: Bool) {
            (self.resource, self.record, self.name, self.url, self.isInForce) = (resource, record, name, url, isInForce)
        }
    }

    package var resources: [Resource]
    /// CA of the centre's client certificates, in PEM.
    package var clientAuthority: String
    @OptionalMember package var isRepeat: Bool = false

    package init(resources: [Resource], clientAuthority: String) {
        (self.resources, self.clientAuthority) = (resources, clientAuthority)
    }
}
