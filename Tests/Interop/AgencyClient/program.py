"""An agency's program. It knows only the client that `openapi-python-client` generates from /v1/openapi.json."""

import attrs
from esep_client import AuthenticatedClient, models
from esep_client.api.default import open_box, submit_documents


class Refused(Exception):
    pass


class Agency:
    def __init__(self, url, token, sender, day):
        self.client = AuthenticatedClient(url, token, raise_on_unexpected_status=True, httpx_args={"trust_env": False})
        self.day = day
        self.envelope = {
            "sender_subject": sender, "sender_unit": "Тіркеу бөлімі", "official": "Сейтқали Б. Е.", "doc_date": day}
        self.place = {
            "region": models.CodeRegion("KZ-75"), "settlement": 1526384, "event_date": day,
            "confidentiality": models.CodeConfidentiality.SERVICE, "ground": models.CodeProcessingGround("1")}

    def send(self, card):
        """Returns the acknowledgement. After a lost answer, call this again with the same card."""
        answer = submit_documents.sync(client=self.client, body=card)
        if not isinstance(answer, models.Acknowledgement):
            raise Refused([(problem.code, problem.field) for problem in answer.problems or []] or answer.code)
        return answer

    def offence(self, doc_id, case_no, articles):
        moment = self.day + "T00:00:00+05:00"
        return models.CR1(
            form_code="CR-1", kind=models.CodeDocumentKind.NEW, doc_id=doc_id, **self.envelope, **self.place,
            branch=models.CodeBranch.CRIM, unit=models.CodeUnit.OFFENCE, case_no=case_no,
            registration_no=case_no + "-1", reported_at=moment, registered_at=moment, act_from=self.day,
            act_to=self.day, articles=articles, severity=models.CodeSeverity.MEDIUM, victims_count=0,
            damage=models.CR1Damage(amount="185000.00", currency=models.CodeCurrency.KZT))

    def correction(self, card, doc_id, number, **changes):
        """Returns the whole card again, as it should be."""
        return attrs.evolve(
            card, kind=models.CodeDocumentKind.COR, doc_id=doc_id, supersedes=number,
            correction_reason=models.CodeCorrectionReason.ERR, **changes)

    def cancellation(self, doc_id, number):
        return models.CR1(
            form_code="CR-1", kind=models.CodeDocumentKind.CAN, doc_id=doc_id, **self.envelope, supersedes=number,
            correction_reason=models.CodeCorrectionReason.DUP)

    def suggestion(self, doc_id, words):
        return models.SG1(
            form_code="SG-1", kind=models.CodeDocumentKind.NEW, doc_id=doc_id, **self.envelope, **self.place,
            about=models.CodeSuggestionAbout.CARDS, body="Алматы қаласының полиция департаменті", words=words)

    def letters(self):
        """Returns the letters by the id of the card that they answer."""
        box = open_box.sync(client=self.client)
        if not isinstance(box, models.Box):
            raise Refused(box.code)
        return {letter.about.doc_id: letter for letter in box.letters}


def article(code, part):
    return models.CR1Articles.from_dict({"code": code, "part": part})
