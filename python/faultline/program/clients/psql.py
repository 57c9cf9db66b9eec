"""The part of psql that scripts and health checks use: it runs SQL from -c, -f or its input, and prints rows."""

import argparse
import os
import re
import shlex
import sys
from pathlib import Path
from typing import Any

import psycopg
from psycopg.conninfo import make_conninfo
from psycopg.sql import Identifier, Literal

from . import refuse

# What matters in a script: quotes, comments, a command of psql itself, a cast, a variable, and the semicolon.
TOKEN = re.compile(
    r"""\b[eE]'(?:[^'\\]|\\.)*'|'[^']*'|"[^"]*"|(\$\w*\$).*?\1|--[^\n]*|/\*.*?\*/|\\[^\n]*|::|:(['"]?)(\w+)\2|;""",
    re.DOTALL,
)
COPY_IN = re.compile(r"COPY\b.*\bFROM\s+STDIN\b", re.IGNORECASE | re.DOTALL)
END_OF_DATA = re.compile(r"^\\\.\r?$|\Z", re.MULTILINE)
COPY_FILE = re.compile(r"(.*?\bFROM)\s+(?!program\b|p?stdin\b)(?:'([^']*)'|([^\s;]+))(.*)", re.IGNORECASE)
NUMBERS = {20, 21, 23, 26, 700, 701, 1700}
DATABASES = 'SELECT datname AS "Name", pg_get_userbyid(datdba) AS "Owner" FROM pg_database ORDER BY 1'


class Stop(Exception):
    """Ends a script: at \\q, or after an error with ON_ERROR_STOP."""


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="psql", add_help=False)
    for short, long in (("h", "host"), ("p", "port"), ("U", "username"), ("d", "dbname")):
        parser.add_argument(f"-{short}", f"--{long}")
    flags = (("t", "tuples-only"), ("A", "no-align"), ("q", "quiet"), ("l", "list"), ("1", "single-transaction"))
    for short, long in flags:
        parser.add_argument(f"-{short}", f"--{long}", action="store_true")
    parser.add_argument("-e", "--echo-queries", "-a", "--echo-all", action="store_true")
    # A lab's psql never asks for a password, and reads no start-up file.
    parser.add_argument("-w", "--no-password", "-X", "--no-psqlrc", action="store_true")
    parser.add_argument("-c", "--command", dest="sources", action="append")
    parser.add_argument("-f", "--file", dest="sources", action="append", type=Path)
    parser.add_argument("-v", "--set", "--variable", action="append", default=[])
    parser.add_argument("database", nargs="?")
    parser.add_argument("user", nargs="?")
    arguments, unknown = parser.parse_known_args()
    if unknown:
        refuse(f"a lab's `psql` has no option {unknown[0]}. Leave it out, or write this step in Python.")
    return arguments


def read_address(arguments: argparse.Namespace) -> str:
    database = arguments.dbname or arguments.database or ("postgres" if arguments.list else "")
    is_address = "://" in database or "=" in database
    given = {
        "host": arguments.host,
        "port": arguments.port,
        "user": arguments.username or arguments.user,
        "dbname": None if is_address else database,
    }
    return make_conninfo(database if is_address else "", **{name: value for name, value in given.items() if value})


def print_rows(result: Any, arguments: argparse.Namespace) -> None:
    columns = range(result.nfields)
    names = [result.fname(column).decode() for column in columns]
    rows = [[bytes(result.get_value(row, c) or b"").decode() for c in columns] for row in range(result.ntuples)]
    count = f"({len(rows)} row{'' if len(rows) == 1 else 's'})"
    if arguments.no_align:
        head, lines, end = ["|".join(names)], ["|".join(row) for row in rows], []
    else:
        widths = [max(len(row[c]) for row in [names, *rows]) for c in columns]
        align = [">" if result.ftype(c) in NUMBERS else "<" for c in columns]
        head = ["|".join(f" {names[c]:^{widths[c]}} " for c in columns), "+".join("-" * (w + 2) for w in widths)]
        lines = ["|".join(f" {row[c]:{align[c]}{widths[c]}} " for c in columns).rstrip() for row in rows]
        end = [""]
    for line in [*lines, *end] if arguments.tuples_only else [*head, *lines, count, *end]:
        print(line)


class Session:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self._arguments = arguments
        self._address = read_address(arguments)
        self._variables = dict(setting.partition("=")[::2] for setting in arguments.set)
        self.connection = psycopg.connect(self._address, autocommit=True)
        self.has_failed = False

    def run_file(self, file: Path) -> None:
        text = sys.stdin.read() if str(file) == "-" else file.read_text()
        statement, at = "", 0
        while token := TOKEN.search(text, at):
            statement, at = statement + text[at : token.start()], token.end()
            if token[0] == ";" or token[0].split()[0].rstrip(";") == "\\gexec":
                data = None
                if COPY_IN.match(statement.lstrip()) and (end := END_OF_DATA.search(text, at)):
                    data, at = text[at : end.start()].partition("\n")[2], end.end()
                self.run_sql(statement, data, runs_result=token[0] != ";")
                statement = ""
            elif token[0].startswith("\\"):
                self.run_command(token[0], file.parent)
            else:
                statement += " " if token[0].startswith(("--", "/*")) else self._substitute(token)
        self.run_sql(statement + text[at:])

    def _substitute(self, token: re.Match[str]) -> str:
        if token[3] not in self._variables:
            return token[0]
        value = self._variables[token[3]]
        return (Literal(value) if token[2] == "'" else Identifier(value)).as_string() if token[2] else value

    def run_sql(self, statement: str, data: str | None = None, runs_result: bool = False) -> None:
        """`data`: the rows for COPY. `runs_result`: each value of the result is a statement, as with \\gexec."""
        if not statement.strip():
            return
        if self._arguments.echo_queries:
            print(statement.strip())
        self.has_failed = False
        cursor = self.connection.cursor()
        try:
            if data is None:
                cursor.execute(statement.encode())
            else:
                with cursor.copy(statement.encode()) as copy:
                    copy.write(data)
        except psycopg.Error as error:
            print(f"ERROR:  {error}", file=sys.stderr)
            self.has_failed = True
            if self._variables.get("ON_ERROR_STOP", "off").lower() not in ("0", "off", "false"):
                raise Stop from None
            return
        if runs_result:
            for value in [value for row in cursor for value in row if value is not None]:
                self.run_sql(str(value))
        else:
            self._print(cursor)

    def _print(self, cursor: psycopg.Cursor[Any]) -> None:
        while True:
            if cursor.description is not None:
                print_rows(cursor.pgresult, self._arguments)
            elif cursor.statusmessage and not self._arguments.quiet:
                print(cursor.statusmessage)
            if not cursor.nextset():
                return

    def run_command(self, line: str, folder: Path) -> None:
        """Runs a command of psql itself. `folder` is that of the script."""
        name, _, rest = line.strip().rstrip(";").partition(" ")
        words = shlex.split(TOKEN.sub(self._substitute, rest))
        match name[1:], words:
            case "q" | "quit", _:
                self.has_failed = False
                raise Stop
            case "l" | "list", _:
                self.run_sql(DATABASES)
            case "c" | "connect", [database, *user] if len(user) < 2:
                self.connection.close()
                self._address = make_conninfo(self._address, dbname=database, user=user[0] if user else None)
                self.connection = psycopg.connect(self._address, autocommit=True)
            case "i" | "include", [file]:
                self.run_file(Path(file))
            case "ir" | "include_relative", [file]:
                self.run_file(folder / file)
            case "set", [variable, *value]:
                self._variables[variable] = "".join(value)
            case "echo", _:
                print(*words)
            case "copy", _ if found := COPY_FILE.match(rest):
                self.run_sql(f"COPY {found[1]} STDIN {found[4]}", Path(found[2] or found[3]).read_text())
            # pg_dump writes these, to guard against a hostile server.
            case "restrict" | "unrestrict", _:
                pass
            case _:
                refuse(f"a lab's `psql` has no command {line.strip()}. Write it as SQL.")


def main() -> int:
    """Returns psql's exit code: 1 if the last -c has failed, 2 without a connection, 3 if a script has stopped."""
    arguments = read_arguments()
    os.environ.setdefault("PGUSER", "root")
    try:
        session = Session(arguments)
        try:
            return run_sources(session, arguments)
        finally:
            session.connection.close()
    except (psycopg.Error, OSError) as error:
        print(f"psql: error: {error}", file=sys.stderr)
        return 1 if isinstance(error, OSError) else 2


def run_sources(session: Session, arguments: argparse.Namespace) -> int:
    if arguments.single_transaction:
        session.connection.execute("BEGIN")
    code = 0
    for source in [DATABASES] if arguments.list else arguments.sources or [Path("-")]:
        try:
            if isinstance(source, Path):
                session.run_file(source)
            elif source.lstrip().startswith("\\"):
                session.run_command(source, Path())
            else:
                session.run_sql(source)
        except Stop:
            if session.has_failed:
                return 3 if isinstance(source, Path) else 1
        code = int(session.has_failed and not isinstance(source, Path))
    if arguments.single_transaction:
        session.connection.execute("COMMIT")
    return code
