"""Reads copies of a service's SQLite files for the Database panel (SPEC J44). No process of a lab imports it."""
