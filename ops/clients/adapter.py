#!/usr/bin/env python3
"""Serves a SQLite table to Esep's information exchange. See ops/docs/using/exchange.md.

The table needs the text columns iin, surname, name and birth_date (YYYY-MM-DD). Every column is released.
The server listens on loopback, behind a proxy that verifies the centre's certificate.
"""

import argparse
import json
import sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

MAX_REQUEST_BYTES = 16_384
MAX_ROWS = 10_000


def fold(text: object) -> str:
    return str(text).strip().casefold()


def find(database: Path, table: str, person: dict[str, str]) -> list[dict[str, Any]]:
    """Returns the rows with the person's IIN, or without an IIN those with the name and birth date."""
    condition = "iin = :iin" if "iin" in person else (
        "birth_date = :birth_date AND fold(surname) = fold(:surname) AND fold(name) = fold(:name)")
    quoted = table.replace('"', '""')
    with closing(sqlite3.connect(f"{database.resolve().as_uri()}?mode=ro", uri=True)) as connection:
        connection.row_factory = sqlite3.Row
        connection.create_function("fold", 1, fold)
        rows = connection.execute(f'SELECT * FROM "{quoted}" WHERE {condition}', person).fetchmany(MAX_ROWS + 1)
    if len(rows) > MAX_ROWS:
        raise ValueError("too many rows")
    records = [dict(row) for row in rows]
    if "iin" in person or "patronymic" not in person:
        return records
    return [one for one in records if fold(one.get("patronymic") or "") in ("", fold(person["patronymic"]))]


class Handler(BaseHTTPRequestHandler):
    timeout = 10
    database: Path
    table: str

    def do_POST(self) -> None:
        try:
            length = max(0, min(int(self.headers["Content-Length"]), MAX_REQUEST_BYTES))
            request = json.loads(self.rfile.read(length))
            records = find(self.database, self.table, request["person"])
            response = {"request": request["request"], "status": "found" if records else "no_record"}
            body = json.dumps(response | {"records": records}, ensure_ascii=False, default=bytes.hex).encode()
            self.log_message("request %r of %r: %s", request["request"], request["body"], response["status"])
        except (KeyError, TypeError, ValueError, sqlite3.Error) as error:
            # A failure must never look like "no_record".
            self.log_error("%s: %s", type(error).__name__, error)
            self.send_error(500)
            return
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", type=Path)
    parser.add_argument("table")
    parser.add_argument("--port", type=int, default=8080)
    options = parser.parse_args()
    Handler.database, Handler.table = options.database, options.table
    ThreadingHTTPServer.request_queue_size = 64
    try:
        for columns in (["iin"], ["surname", "name", "birth_date"]):
            find(options.database, options.table, dict.fromkeys(columns, "?"))
        server = ThreadingHTTPServer(("127.0.0.1", options.port), Handler)
    except (OSError, sqlite3.Error) as error:
        parser.error(f"cannot serve {options.table} of {options.database}: {error}")
    server.serve_forever()


if __name__ == "__main__":
    main()
