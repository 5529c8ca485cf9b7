import ArgumentParser
import Contract
import Testing

@testable import ClientCommands

struct QueryArgumentsTests {
    @Test func theTextOfAQueryMeansWhatTheCommandMeans() throws {
        let line = """
            CR-2 --with CT-1 --without CR-3 --where minor=true --by month --by territory --link case --period 2026 \
            --date doc_date --sum n --compare 2025 --sort rate --persons --rate --share --ascending --top 3
            """
        var request = try QueryCommand.parse(line.split(separator: " ").map(String.init)).request
        #expect(try request.arguments == line && QueryRequest(arguments: "esep query " + line) == request)
        request.where = [#"body!=O'Neil "x" $(y)"#]
        #expect(try QueryRequest(arguments: request.arguments) == request)
    }

    @Test(arguments: ["--list", "--by", "--top x", "--period 2025 --period 2026", "--where 'a=b", "CR-2"])
    func noArgumentIsIgnored(rest: String) {
        #expect(throws: QueryRequest.BadArgument.self) { try QueryRequest(arguments: "CR-1 " + rest) }
    }
}
