"""Starts a centre and a territory, generates a client from their contract, and checks what an agency does with it.

usage: stage.py ESEP FOLDER    FOLDER is empty and on PYTHONPATH, as is Tests/Interop; it gets the nodes and the client
"""

import datetime
import importlib
import json
import pathlib
import re
import subprocess
import sys

from nodes import ACT, TODAY, Cluster, wait_until

HERE = pathlib.Path(__file__).parent
SENDER = "POLICE-75"


def generate_client(contract, folder):
    """Fails if the generator leaves out anything but streams."""
    (folder / "openapi.json").write_text(json.dumps(contract))
    # The hooks only format the code.
    (folder / "generator.json").write_text('{"post_hooks": []}')
    done = subprocess.run(
        [sys.executable, "-m", "openapi_python_client", "generate", "--path", "openapi.json", "--meta", "none",
         "--config", "generator.json", "--output-path", "esep_client"],
        cwd=folder, capture_output=True, text=True, timeout=900, check=False)
    printed = done.stdout + done.stderr
    assert done.returncode == 0 and "Unable to" not in printed and "will not be generated" not in printed, printed
    importlib.invalidate_caches()


def the_client_knows_every_field_of_every_example(contract):
    models = importlib.import_module("esep_client.models")
    examples = contract["paths"]["/v1/documents"]["post"]["requestBody"]["content"]["application/json"]["examples"]
    assert {"COR", "CAN", "ZERO", "CR-1"} <= set(examples)
    for name, example in examples.items():
        card = example["value"]
        typed = getattr(models, card["form_code"].replace("-", "")).from_dict(card)
        assert not hasattr(typed, "additional_properties") and typed.to_dict() == card, name


class Stage:
    def __init__(self, cluster):
        self.cluster = cluster
        self.centre = cluster.start_centre()
        self.territory = cluster.start_territory(self.centre, "KZ-75", "kz-75-1")
        act = ["--act", ACT["act"], "--basis", ACT["basis"], "--data", self.centre.directory]
        cluster.run("sender", "register", SENDER, *act)
        cluster.add_officer(self.centre, "police-75", "registrar", "KZ-75")
        end = str(TODAY + datetime.timedelta(days=30))
        issued = cluster.run("officer", "token", "police-75", "--sender", SENDER, "--to", end, *act, "--json")
        self.token = json.loads(issued)["token"]
        wait_until("the territory knows the token", lambda: self.ask("GET", "/v1/box")[0] == 200)

    def ask(self, method, path, body=None):
        return self.territory.ask(method, path, body, self.token)

    def record(self, number):
        """Returns a record as the centre has merged it."""
        wait_until("the centre has all documents", lambda: self.territory.backlog() == 0)
        why = ["--basis", "test", "--purpose", "test"]
        return json.loads(self.cluster.run("record", "show", number, *why, "--json", "--data", self.centre.directory))

    def articles(self, number):
        return sorted((one["code"], one["part"]) for one in self.record(number)["fields"]["articles"])

    def register(self, file, kind, accepted=(0,)):
        """Returns the receipts and the rejects of a file."""
        outputs = [pathlib.Path(self.cluster.folder, file.name + ending) for ending in (".receipts", ".rejects")]
        self.cluster.run(
            "register", "--kind", kind, "--file", str(file), "--receipts", str(outputs[0]), "--rejects",
            str(outputs[1]), "--data", self.territory.directory, accepted=accepted)
        texts = [output.read_text() if output.exists() else "" for output in outputs]
        for output in outputs:
            output.unlink(missing_ok=True)
        return [[json.loads(line) for line in text.splitlines()] for text in texts]


def refusal(program, agency, card):
    try:
        return agency.send(card)
    except program.Refused as refused:
        return refused.args[0]


def a_program_submits_repeats_corrects_and_cancels(stage, program, agency):
    theft, fraud = program.article("CC-188", "2"), program.article("CC-190", "1")
    card = agency.offence("a-1", "267500031000101", [theft, program.article("CC-189", "1")])
    first, again = agency.send(card), agency.send(card)
    assert (first.repeat, again.repeat, again.number) == (False, True, first.number)
    assert refusal(program, agency, agency.offence("a-1", "267500031000101", [theft])) == [("V004", "doc_id")]

    correction = agency.correction(card, "a-2", first.number, articles=[theft, fraud], case_body="Бостандық")
    corrected, again = agency.send(correction), agency.send(correction)
    assert (corrected.repeat, again.repeat, again.number) == (False, True, corrected.number)
    assert stage.articles(first.number) == [("CC-188", "2"), ("CC-190", "1")]
    assert stage.record(first.number)["fields"]["case_body"] == "Бостандық"
    agency.send(agency.correction(card, "a-3", "a-2", articles=[theft], case_body=None))
    record = stage.record(first.number)
    assert "case_body" not in record["fields"] and len(record["fields"]["articles"]) == 1, record
    assert record["discrepancies"] == [], record

    agency.send(agency.cancellation("a-4", first.number))
    assert stage.record(first.number)["state"] == "cancelled"
    assert agency.send(correction).number == corrected.number


def a_letter_names_the_card_that_it_answers(stage, agency):
    first = agency.suggestion("s-1", "Жұмыс орнын қосу.")
    numbers = {card.doc_id: agency.send(card).number for card in (first, agency.suggestion("s-2", "Кодты қосу."))}
    agency.send(agency.correction(first, "s-3", numbers["s-1"], words="Оқу орнын қосу."))
    stage.record(numbers["s-2"])
    outcomes = {"s-2": "DECLINED", "s-1": "ACCEPTED"}
    for doc_id, outcome in outcomes.items():
        fields = [f"outcome={outcome}", "reply=Қаралды."]
        stage.cluster.run("desk", "take", numbers[doc_id], *fields, "--data", stage.centre.directory)
    wait_until("both letters are in the box", lambda: len(agency.letters()) == 2)
    letters = {doc_id: (one.about.number, one.state) for doc_id, one in agency.letters().items()}
    assert letters == {doc_id: (numbers[doc_id], outcomes[doc_id]) for doc_id in numbers}, letters


def the_examples_of_the_manual_are_accepted_as_a_stream(stage):
    manual = (HERE.parents[2] / "ops/docs/using/agencies.md").read_text()
    cards = [json.loads(text) for text in re.findall(r"```json\n(.*?)```", manual, re.DOTALL)]
    assert [card["kind"] for card in cards] == ["NEW", "COR", "CAN", "ZERO"]
    file = pathlib.Path(stage.cluster.folder, "manual.ndjson")
    file.write_text("".join(json.dumps(card) + "\n" for card in cards))
    first, again = stage.register(file, "auto")[0], stage.register(file, "auto")[0]
    numbers = [receipt["number"] for receipt in first]
    assert len(set(numbers)) == 4 and [one["repeat"] for one in again] == numbers
    record = stage.record(numbers[0])
    assert record["state"] == "cancelled" and len(record["fields"]["articles"]) == 2, record
    assert "marks" not in record["fields"], record
    status, problem = stage.ask("POST", "/v1/documents", cards)
    assert status == 422 and "this is a list" in problem["problems"][0]["message"], problem


def a_row_of_a_table_corrects_its_card(stage):
    number = stage.register(HERE / "first.xlsx", "CR-1")[0][0]["number"]
    corrected = stage.register(HERE / "corrected-row.xlsx", "CR-1")[0][0]
    assert stage.record(number)["fields"]["victims_count"] == 2 and stage.articles(number) == [("CC-188", "2")]
    assert stage.register(HERE / "corrected-row.xlsx", "CR-1")[0][0]["repeat"] == corrected["number"]
    rejects = stage.register(HERE / "wrapped.json", "auto", accepted=(2,))[1]
    assert len(rejects) == 1 and "«documents»" in rejects[0]["message"], rejects


def main():
    esep, folder = sys.argv[1:]
    cluster = Cluster(esep, folder)
    try:
        stage = Stage(cluster)
        contract = stage.territory.ask("GET", "/v1/openapi.json")[1]
        generate_client(contract, pathlib.Path(folder))
        the_client_knows_every_field_of_every_example(contract)
        program = importlib.import_module("program")
        agency = program.Agency(stage.territory.url, stage.token, SENDER, str(TODAY))
        a_program_submits_repeats_corrects_and_cancels(stage, program, agency)
        a_letter_names_the_card_that_it_answers(stage, agency)
        the_examples_of_the_manual_are_accepted_as_a_stream(stage)
        a_row_of_a_table_corrects_its_card(stage)
        print("agency: the generated client has submitted, repeated, corrected, cancelled and read its letters")
    finally:
        cluster.stop()


if __name__ == "__main__":
    main()
