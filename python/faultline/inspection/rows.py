"""Reads the last rows of one table, as text."""

from typing import Any, TypedDict

from .bounded import COMPUTED, FAILURES, STORED, BoundedConnection, explain, quote

# Characters of all values together, after which no further row is read. A table may have 2,000 columns.
MAX_CHARACTERS = 1_000_000
SHOWN_BYTES = 16
# The `hidden` of PRAGMA table_xinfo for a virtual table's arguments, and for a column that is computed when it is read.
ARGUMENT, GENERATED = 1, 2


class Table(TypedDict):
    database: str
    schema: str
    name: str
    isView: bool
    columns: list[dict[str, Any]]
    count: int | None


def read_rows(connection: BoundedConnection, table: Table, most_rows: int, longest_value: int) -> dict[str, Any]:
    rows: list[dict[str, Any]] = []
    try:
        # The schema is read first, because a view's bounds are too tight for it.
        connection.execute("SELECT 1 FROM sqlite_master LIMIT 0")
        connection.allow(COMPUTED if table["isView"] else STORED)
        described = connection.execute(f"PRAGMA table_xinfo({quote(table['name'])})")
        columns = [column for column in described if column[6] != ARGUMENT]
        table["columns"] = [
            {"name": name, "type": kind, "isNullable": not is_required, "isKey": key > 0, "default": default}
            for _, name, kind, is_required, default, key, _ in columns
        ]
        room = MAX_CHARACTERS
        for written, *values in connection.execute(f"{build_select(connection, table, columns)} LIMIT {most_rows}"):
            texts = [to_text(value, longest_value) for value in values]
            rows.append({"written": written, "values": texts})
            room -= sum(len(text or "") for text in texts)
            if room < 0:
                break
    except FAILURES as error:
        return {"table": table, "rows": rows, "error": explain(error)}
    return {"table": table, "rows": rows}


def build_select(connection: BoundedConnection, table: Table, columns: list[Any]) -> str:
    """The first value of each row is its rowid, or 0 if it has none."""
    values = ", ".join("'(computed)'" if hidden == GENERATED else f"t.{quote(name)}" for _, name, *_, hidden in columns)
    source = f"{quote(table['name'])} AS t"
    if table["isView"]:
        return f"SELECT 0, {values} FROM {source}"
    # This pragma describes a table only if it is WITHOUT ROWID.
    keys = [f"t.{quote(name)} DESC" for *_, name in connection.execute(f"PRAGMA index_info({quote(table['name'])})")]
    if keys:
        return f"SELECT 0, {values} FROM {source} ORDER BY {', '.join(keys)}"
    taken = {name.lower() for _, name, *_ in columns}
    rowid = next((name for name in ("rowid", "_rowid_", "oid") if name not in taken), None)
    if rowid is None:
        return f"SELECT 0, {values} FROM {source}"
    return f"SELECT t.{rowid}, {values} FROM {source} ORDER BY 1 DESC"


def to_text(value: object, longest: int) -> str | None:
    if value is None:
        return None
    if isinstance(value, bytes):
        start = value[:SHOWN_BYTES].hex()
        return f"x'{start}'" if len(value) <= SHOWN_BYTES else f"x'{start}…' ({len(value):,} bytes)"
    text = str(value)
    return text if len(text) <= longest else f"{text[:longest]}…"
