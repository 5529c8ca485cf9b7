"""Starts a centre and a territory with an officer of every role, and lets `schemathesis` of PyPI try the API of both.

usage: api.py ESEP SCHEMATHESIS FOLDER MINUTES    FOLDER is empty and gets the nodes; MINUTES is shared by all callers
"""

import datetime
import json
import os
import subprocess
import sys
import time

from nodes import ACT, NATIONAL, TODAY, Cluster, proof, wait_until

esep, schemathesis, folder, minutes = sys.argv[1:]
# These would end the session, block all writes or end the node in the middle of the run. They are called at the end.
ENDING_SESSION = ["/v1/password", "/v1/sign-out"]
LAST = [*ENDING_SESSION, "/v1/centre/drain", "/v1/stop"]
EXCLUDED = ["resetOwnPassword", "signOut", "drainCentre", "stopNode"]
# After setup, only officers with different IINs can ask for an approval.
IINS = ["800101300016", "800101300026", "800101300036", "800101300046", "800101300056", "800101300066", "800101300076"]

CONFIGURATION = """
color = false
max-time = {seconds}
request-timeout = 60
warnings = false
# These two judge the tool's own generator, and fail by chance. It discards values with a slash in a path, and every
# number of a record has one.
suppress-health-check = ["filter_too_much", "too_slow"]
{credentials}
[checks]
enabled = false
# Status 500 is a fault. The other ones tell the caller to wait, to repeat the request or to find a line.
not_a_server_error = {{ enabled = true, expected-statuses = ["2xx", "3xx", "4xx", 502, 503, 504, 507] }}
status_code_conformance.enabled = true
content_type_conformance.enabled = true
response_schema_conformance.enabled = true

[phases]
stateful.enabled = false

[[operations]]
include-operation-id = {excluded}
enabled = false
"""


def require_officers(centre, first, second):
    """The first operator asks, and the second one agrees."""
    request = ACT | {"requires_officers": True}
    status, problem = centre.ask("POST", "/v1/config", request, centre.sign_in(first))
    if problem.get("code") != "needs-second-officer":
        sys.exit(f"a second officer was not asked for: {status} {problem}")
    session = centre.sign_in(second)
    waiting = [one for one in centre.ask("GET", "/v1/approvals", session=session)[1] if one["state"] == "waiting"]
    path = f"/v1/approvals/{waiting[0]['number']}"
    status, config = centre.ask("POST", path, {"verb": "approve"}, session)
    if not config.get("requires_officers"):
        sys.exit(f"officers are not required: {status} {config}")


def try_api(node, name, session, seconds):
    """Lets schemathesis send requests. Returns true if it finds no fault."""
    credentials = '[auth.openapi]\nbearer = { bearer = "${ESEP_SESSION}" }' if session else ""
    path = f"{folder}/{name}.toml"
    with open(path, "w") as file:
        file.write(CONFIGURATION.format(seconds=seconds, credentials=credentials, excluded=json.dumps(EXCLUDED)))
    done = subprocess.run(
        [schemathesis, "--config-file", path, "run", node.url + "/v1/openapi.json"],
        env=os.environ | {"ESEP_SESSION": session or ""}, capture_output=True, text=True, cwd=folder)
    cases = [line.strip() for line in done.stdout.splitlines() if " generated" in line]
    print(f"{name}: {cases[0] if cases else 'no requests'}", flush=True)
    if done.returncode != 0 or not cases:
        print(done.stdout[-20_000:], done.stderr[-2_000:], file=sys.stderr)
        return False
    if node.process.poll() is not None:
        print(f"{name}: the node has ended", file=sys.stderr)
        return False
    # Without this check, a run whose session had ended would find nothing.
    if session and node.ask("GET", "/v1/config", session=session)[0] == 401:
        print(f"{name}: the session ended during the run", file=sys.stderr)
        return False
    return True


def main():
    cluster = Cluster(esep, folder)
    try:
        centre = cluster.start_centre()
        territory = cluster.start_territory(centre, "KZ-75", "kz-75-1")
        territory.register(cluster.generate("KZ-75", 300, seed=71))
        act = ["--act", ACT["act"], "--basis", ACT["basis"], "--data", centre.directory]
        cluster.run("sender", "register", "POLICE-75", *act)
        registrar = cluster.add_officer(centre, "registrar-1", "registrar", "KZ-75")
        end = str(TODAY + datetime.timedelta(days=30))
        issued = cluster.run("officer", "token", "registrar-1", "--sender", "POLICE-75", "--to", end, *act, "--json")
        # Until officers are required, the system account adds them without a second officer.
        officers = {role: cluster.add_officer(centre, role + "-1", role, iin=iin) for role, iin in zip(NATIONAL, IINS)}
        second = cluster.add_officer(centre, "operator-2", "operator", iin=IINS[len(NATIONAL)])
        require_officers(centre, officers["operator"], second)
        session = territory.sign_in(registrar)
        wait_until(
            "the territory requires officers",
            lambda: territory.ask("GET", "/v1/config", session=session)[1].get("requires_officers"))

        seconds = int(float(minutes) * 60 / (len(NATIONAL) + 4))
        good = [try_api(territory, "registrar", session, seconds)]
        good.append(try_api(territory, "program", json.loads(issued)["token"], seconds))
        good.append(try_api(territory, "nobody at the territory", None, seconds))
        good.append(try_api(centre, "nobody at the centre", None, seconds))
        for role in NATIONAL:
            session = centre.sign_in(officers[role])
            good.append(try_api(centre, role, session, seconds))
        for path in LAST:
            request = {} if path == "/v1/centre/drain" else None
            if path == "/v1/password":
                # The sign-in has used the present code.
                time.sleep(31)
                request = proof(officers["operator"])
            status, answer = centre.ask("POST", path, request, session)
            print(f"POST {path}: {status}")
            good.append(status < 300)
            if path == "/v1/password" and status == 200:
                officers["operator"]["password"] = answer["password"]
            if path in ENDING_SESSION:
                session = centre.sign_in(officers["operator"])
        return 0 if all(good) else 1
    finally:
        cluster.stop()


if __name__ == "__main__":
    sys.exit(main())
