"""A service's own database: PostgreSQL, or else SQLite on a volume."""

import logging
import os
import time

from sqlalchemy.exc import OperationalError
from sqlmodel import Session, SQLModel, create_engine, inspect

URL = os.environ.get("DATABASE_URL", "sqlite:////data/data.db")

log = logging.getLogger(__name__)
# The ping discards connections to a server that has been replaced.
engine = create_engine(URL, hide_parameters=True, pool_pre_ping=True)


def wait_for_tables() -> None:
    """In a new cluster, the database and its migration start with us."""
    while True:
        try:
            existing = inspect(engine).get_table_names()
            if set(SQLModel.metadata.tables) <= set(existing):
                return
            log.info("waiting for the migration")
        except OperationalError as error:
            log.warning("waiting for the database: %r", error.orig)
        time.sleep(1)


def connect() -> Session:
    return Session(engine, expire_on_commit=False)
