"""Translates a source of an indicator in forms.json into a query, and separately into SQL."""

FIRST, LAST = "2026-01-01", "2026-12-31"
# Fields of CR-1 that follow from the decisions in a period. No card has them.
DERIVED = {"state", "removal", "outcome", "point"}


class Inexpressible(Exception):
    """No query means the same."""


def with_span(source):
    span, _, field = source.get("span", "any").partition(":")
    limits = {"any": [], "before": [("<", FIRST)], "through": [("<=", LAST)]}.get(span, [(">=", FIRST), ("<=", LAST)])
    return ["all", source.get("if", []), *(["day", field or "counted_on", *limit] for limit in limits)]


def word(value):
    return str(value).lower() if isinstance(value, bool) else str(value)


def conditions(test):
    match test:
        case []:
            return []
        case ["all", *parts]:
            return [one for part in parts for one in conditions(part)]
        case ["not", ["any", *parts]]:
            return conditions(["all", *(["not", part] for part in parts)])
        case ["in", field, *values]:
            return [f"{field}={','.join(map(word, values))}"]
        case ["not", ["in", field, *values]]:
            return [f"{field}!={','.join(map(word, values))}"]
        case ["present", field] if not field.endswith(("_no", "_ref")):
            return [f"{field}!="]
        case ["not", ["present", field]] if not field.endswith(("_no", "_ref")):
            return [f"{field}="]
        case ["cmp", str(field), sign, int(value)] | ["day", field, sign, value]:
            return [f"{field}{sign.replace('==', '=')}{value}"]
    raise Inexpressible(test)


def reads_state(source):
    def fields(test):
        return {one for part in test if isinstance(part, list) for one in fields(part)} | set(map(str, test[1:2]))

    is_own = source["kind"] == "CR-1" and DERIVED & fields(source.get("if", []))
    return bool(is_own) or any(map(reads_state, source.get("joins", [])))


def query(source):
    if reads_state(source):
        raise Inexpressible(source)
    request = {"kind": source["kind"], "where": conditions(with_span(source)), "with": [], "without": []}
    match source["measure"]:
        case ["sum", field]:
            request["sum"] = field
        case ["distinct", 1]:
            request["persons"] = True
        case measure if measure != ["count"] or source["kind"] == "*":
            raise Inexpressible(measure)
    if {"unless", "persons"} & set(source):
        raise Inexpressible(source)
    for join in source.get("joins", []):
        is_repeated = join["kind"] in [source["kind"], *request["with"], *request["without"]]
        if is_repeated or {"unless", "later", "after", "joins"} & set(join) or join["on"] == ["ref", "offence"]:
            raise Inexpressible(join)
        request["with" if join["exists"] else "without"].append(join["kind"])
        request["where"] += [f"{join['kind']}.{one}" for one in conditions(with_span(join))]
        if join["on"][0] != "ref" and "also" not in join:
            request["link"] = "person" if join["on"][0] == "subject" else "case"
    return request


def test_sql(test, row):
    def column(field):
        return f'{row}."{field.replace(".", "_")}"'

    match test:
        case []:
            return "true"
        case ["all" | "any" as sign, *parts]:
            return "(" + (" AND " if sign == "all" else " OR ").join(test_sql(part, row) for part in parts) + ")"
        case ["not", part]:
            return f"({test_sql(part, row)}) IS NOT TRUE"
        case ["in", field, *values]:
            return f"ARRAY[{column(field)}]::text[] && ARRAY{list(map(word, values))}"
        case ["present", field]:
            return f"{column(field)} IS NOT NULL"
        case ["cmp", "age_on_act" | "victim_age" | "age" as field, sign, value]:
            return f"substring({column(field)} FROM '[0-9]+')::int {sign} {value}"
        case ["cmp" | "day", field, sign, value]:
            return f"{column(field)} {sign.replace('==', '=')} '{value}'"
    raise ValueError(test)


def rows_sql(source, row):
    tests = [test_sql(with_span(source), row), *(join_sql(join, row) for join in source.get("joins", []))]
    return f"FROM esep.fact_{source['kind'].replace('-', '_')} {row} WHERE {' AND '.join(tests)}"


def join_sql(join, row):
    other, keys = row + "j", ""
    for key in filter(None, [join["on"], join.get("also")]):
        own, linked = {"ref": ("card", key[1]), "subject": ("person_1", "person_1")}.get(key[0], key)
        keys += f" AND {row}.{own} = {other}.{linked}"
    found = f"{'' if join['exists'] else 'NOT '}EXISTS(SELECT {rows_sql(join, other)}{keys})"
    return "(" + " OR ".join([found, *(join_sql(one, row) for one in join.get("or", []))]) + ")"


def sql(source):
    name, *field = source["measure"]
    measure = {"count": "count(*)", "distinct": "count(DISTINCT person_1)"}.get(name)
    return f"(SELECT coalesce({measure or 'sum(' + field[0].replace('.', '_') + ')'}, 0) {rows_sql(source, 'c')})"
