"""Lists the tables of each file, and chooses the one whose rows are read. The shapes are in table-inspection.ts."""

from contextlib import closing
from typing import Any

from .bounded import FAILURES, BoundedConnection, explain, quote
from .rows import Table, read_rows

MAX_TABLES = 200
MAX_NAME_LENGTH = 1000

# A virtual table has no pages and computes its rows, so it is treated as a view.
TABLES = f"""
SELECT CAST(name AS TEXT), type = 'view' OR NOT ifnull(rootpage, 0) FROM sqlite_master
WHERE type IN ('table', 'view') AND substr(name, 1, 7) <> 'sqlite_' AND length(name) <= {MAX_NAME_LENGTH}
ORDER BY 1 LIMIT {MAX_TABLES + 1}"""


def inspect(copies: dict[str, str], choice: dict[str, str], most_rows: int, longest_value: int) -> dict[str, Any]:
    """`copies`: by the path of each file in its service, the path of its copy."""
    databases = [list_tables(name, path) for name, path in copies.items()]
    table = choose([table for database in databases for table in database["tables"]], choice)
    if table is None:
        return {"databases": databases, "selected": None}
    with closing(open_copy(copies[table["database"]])) as connection:
        return {"databases": databases, "selected": read_rows(connection, table, most_rows, longest_value)}


def open_copy(path: str) -> BoundedConnection:
    connection = BoundedConnection(path)
    # In this mode a write-ahead log needs no shared memory.
    connection.execute("PRAGMA locking_mode = EXCLUSIVE")
    return connection


def list_tables(database: str, path: str) -> dict[str, Any]:
    try:
        with closing(open_copy(path)) as connection:
            found = connection.execute(TABLES).fetchall()
            tables = [
                Table(
                    database=database,
                    schema="",
                    name=name,
                    isView=bool(is_view),
                    columns=[],
                    count=None if is_view else count_rows(connection, name),
                )
                for name, is_view in found[:MAX_TABLES]
            ]
    except FAILURES as error:
        return {"name": database, "tables": [], "error": explain(error)}
    return {"name": database, "tables": tables, "hasMoreTables": len(found) > MAX_TABLES}


def count_rows(connection: BoundedConnection, table: str) -> int | None:
    try:
        # count(*) would be a single instruction, which nothing interrupts if a damaged file has pages in a loop.
        return connection.execute(f"SELECT count(1) FROM {quote(table)}").fetchone()[0]
    except FAILURES:
        return None


def choose(tables: list[Table], choice: dict[str, str]) -> Table | None:
    """The named table or view, or else the first table of the named file, or else the first of all."""
    in_file = [table for table in tables if table["database"] == choice.get("database")]
    named = [table for table in in_file if table["name"] == choice.get("name")]
    return next(iter(named + [table for table in in_file + tables if not table["isView"]]), None)
