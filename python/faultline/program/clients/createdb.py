"""PostgreSQL's `createdb` and `dropdb`."""

import argparse
import os
import sys

import psycopg
from psycopg.sql import Identifier

from . import refuse


def main() -> int:
    tool, *args = sys.argv[1:]
    parser = argparse.ArgumentParser(prog=tool, add_help=False)
    for short, long in (("h", "host"), ("p", "port"), ("U", "username"), ("O", "owner"), ("T", "template")):
        parser.add_argument(f"-{short}", f"--{long}")
    parser.add_argument("-w", "--no-password", action="store_true")
    parser.add_argument("--if-exists", action="store_true")
    parser.add_argument("name", nargs="?")
    given, unknown = parser.parse_known_args(args)
    if unknown:
        refuse(f"a lab's `{tool}` has no option {unknown[0]}. Leave it out, or write this step with psql.")
    user = given.username or os.environ.get("PGUSER", "root")
    name = Identifier(given.name or os.environ.get("PGDATABASE", user)).as_string()
    clauses = {"OWNER": given.owner, "TEMPLATE": given.template}
    statement = (
        f"CREATE DATABASE {name}" + "".join(f" {key} {Identifier(v).as_string()}" for key, v in clauses.items() if v)
        if tool == "createdb"
        else f"DROP DATABASE {'IF EXISTS ' if given.if_exists else ''}{name}"
    )
    try:
        with psycopg.connect(host=given.host, port=given.port, user=user, dbname="postgres", autocommit=True) as db:
            db.execute(statement.encode())
    except psycopg.Error as error:
        print(f"{tool}: error: {error}", file=sys.stderr)
        return 1
    return 0
