import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Kind of proceeding that no program knows. The centre enacts its file while all nodes run.
    @Suite(.serialized) struct UnseenProceeding {
        @Test func anEnactedFileWorksWithoutALineAndItsStepsMerge() throws {
            let cluster = try TestCluster()
            let centre = try Desk(cluster.centre)
            let (near, far) = (try Desk(cluster.join("KZ-39")), try Desk(cluster.join("KZ-75")))
            try Self.enact(cluster)
            for desk in [near, far] { try desk.waitForKind("PS-1") }

            let shared = try near.open("PS-1", ["escort": "Lim"])
            try near.seat.waitForEmptyBacklog()
            _ = try cluster.centre.done(
                ["record", "transfer", shared, "--to", "KZ-75", "--act", "7", "--basis", "order on passes"])
            try untilTrue("both territories hold the request") {
                try far.seat.recordCount(territory: "KZ-39") == 1
            }
            cluster.centre.stop()
            try Self.worksWithoutALine(near)

            // Neither territory can know the other's step.
            let issued = try near.done(shared, "decision=ISSUED", "valid_until=\(Today.text(daysAgo: -3))")
            let refused = try far.done(shared, "decision=REFUSED", "reasons=PA-02")
            #expect(try near.state(shared) == "ISSUED" && far.state(shared) == "REFUSED")

            try cluster.centre.start()
            let all = [centre, near, far]
            for desk in all {
                try untilTrue("\(desk.seat.name) shows the fork") { try desk.show(shared)["forked"].flag == true }
                let shown = try desk.show(shared)
                #expect(shown["state"].text == "ISSUED", "the earlier step stands: \(shown)")
                let steps = shown["steps"].list.map { [$0["number"].text, $0["standing"].text] }
                #expect(steps == [[issued, "counted"], [refused, "forked"]], "\(shown)")
                #expect(shown["next_steps"].list.isEmpty)
            }
            let blocked = try near.take(shared, "decision=BACK")
            #expect(blocked.status == 1 && blocked.errors.contains("P006"), "\(blocked)")
            func reports() throws -> Int {
                try cluster.centre.json(["finding", "list", "--code", "P006", "--open"]).list.count
            }
            #expect(try reports() == 1)

            _ = try cluster.centre.done(["record", "cancel", issued, "--reason", "ERR"])
            for desk in all {
                try untilTrue("\(desk.seat.name) shows the other step") { try desk.state(shared) == "REFUSED" }
                #expect(try desk.show(shared)["forked"].flag == false)
            }
            #expect(try reports() == 0)
            try near.done(shared, "decision=ISSUED", "valid_until=\(Today.text(daysAgo: -3))")
            try untilTrue("the next step reaches the other territory") { try far.state(shared) == "ISSUED" }
        }

        /// Adds the file to the edition in force, checks it, and enacts it from today on.
        private static func enact(_ cluster: TestCluster) throws {
            let folder = cluster.folder.path(Today.text(daysAgo: 0))
            _ = try cluster.centre.done(["catalogue", "export", folder])
            try TestFile.write(Array(file.utf8), to: folder + "/PASS.json")
            _ = try cluster.centre.done(["catalogue", "check", folder])
            _ = try cluster.centre.done(["catalogue", "enact", folder, "--act", "1", "--basis", "test"])
        }

        /// Carries a request from the first card to the last step.
        private static func worksWithoutALine(_ desk: Desk) throws {
            let number = try desk.open("PS-1", ["rooms": "12"])
            let shown = try desk.show(number)
            #expect(shown["state"].text == "ASKED" && shown["name"].text == "Visitor's pass", "\(shown)")
            #expect(shown["grounds"].list.map { $0["code"].text } == ["PA-01"])
            #expect(try desk.list("--proceeding", "PASS").contains(number))
            let early = try desk.take(number, "decision=BACK")
            #expect(early.status == 1 && early.errors.contains("P001"), "\(early)")
            let passed = try desk.take(number, "decision=ISSUED", "valid_until=\(Today.text(daysAgo: 1))")
            #expect(passed.status == 1 && passed.errors.contains("P005"), "\(passed)")
            try desk.done(
                number, "decision=ISSUED", "valid_until=\(Today.text(daysAgo: 1))", "overruled=The guard goes along")
            #expect(try desk.letter(number, "ru").contains("Пропуск в помещение 12: выдан"))
            #expect(try desk.list("--late") == [number])
            try desk.done(number, "decision=BACK", "overruled=The guard went along")
            #expect(try desk.state(number) == "BACK" && desk.list("--late").isEmpty)
        }

        private static let file = """
            {"proceeding":"PASS","opens":"PS-1","law":"Order on passes",
            "labels":["Visitor's pass","Келушінің рұқсатнамасы","Пропуск посетителя"],
            "grounds":{"pass_refusal":[
              ["PA-01","no escort","ертіп жүруші жоқ","нет сопровождающего",["not",["present","escort"]]],
              ["PA-02","closed room","жабық бөлме","закрытое помещение",["in","rooms","0"]]]},
            "cards":[
            {"code":"PS-1","term":1,"labels":["Request for a pass","Рұқсатнама сұрату","Заявка на пропуск"],"fields":[
              {"n":100,"path":"rooms","type":"text:40","labels":["Rooms","Бөлмелер","Помещения"],
                "req":true,"fact":true},
              {"n":101,"path":"escort","type":"text:40","labels":["Escort","Ертіп жүруші","Сопровождающий"],
                "fact":true}],
              "example":{"rooms":"7"}},
            {"code":"PS-2","term":1,"labels":["Decision on a pass","Рұқсатнама шешімі","Решение о пропуске"],"fields":[
              {"n":100,"path":"pass_ref","type":"ref:PS-1","labels":["Request","Сұрату","Заявка"],
                "req":true,"key":true,"fact":true},
              {"n":101,"path":"decision","type":"code:PASS","labels":["Decision","Шешім","Решение"],
                "req":true,"fact":true},
              {"n":102,"path":"reasons","type":"code:pass_refusal","labels":["Reasons","Себептері","Причины"],
                "set":true,"fact":true,"when":["in","decision","REFUSED"]},
              {"n":103,"path":"valid_until","type":"day","labels":["Valid until","Жарамды","Действует до"],
                "fact":true,"when":["in","decision","ISSUED"]},
              {"n":104,"path":"overruled","type":"text:200","labels":["Why a ground is set aside",
                "Негіз неге ескерілмейді","Почему основание отклонено"]}],
              "example":{"pass_ref":"POL-KZ-39/ps1-000001","decision":"ISSUED","valid_until":"2026-12-30"}}],
            "states":[["ASKED","asked","сұралды","запрошен",0,[]],
              ["ISSUED","issued","берілді","выдан",0,["ASKED","REFUSED"]],
              ["REFUSED","refused","бас тартылды","отказано",1,["ASKED"]],
              ["BACK","given back","қайтарылды","возвращён",1,["ISSUED"]]],
            "steps":[{"kind":"PS-1","state":"ASKED","until":["workdays",1,"doc_date"],"by":["registrar"],"at":"any"},
              {"kind":"PS-2","of":"pass_ref","state":"@decision","until":"valid_until","remind":1,
                "by":["registrar","supervisor"],"at":"holder"}],
            "letters":[{"of":"PS-2","text":["Pass to room {of.rooms}: {decision}. {reasons}",
              "{of.rooms} бөлмеге рұқсатнама: {decision}. {reasons}",
              "Пропуск в помещение {of.rooms}: {decision}. {reasons}"]}]}
            """
    }
}
