"""TZ and time.tzset: named zones, rules of POSIX and mistakes, in winter, in summer and while the clocks change."""
import logging
import os
import sqlite3
import time
from datetime import UTC, datetime

from observe import saw

ZONES = [
    'Asia/Tokyo', ':Europe/Berlin', 'America/New_York', 'Australia/Sydney', 'Asia/Kolkata', 'America/Sao_Paulo',
    '/usr/share/zoneinfo/Europe/London', 'JST-9', 'UTC+3', 'GMT', 'CET-1CEST,M3.5.0,M10.5.0/3', '<+0330>-3:30', 'Asia/Tokio', 'UTC',
]
MOMENTS = [datetime(*day, tzinfo=UTC).timestamp() for day in ((1999, 7, 1), (2026, 1, 15, 23), (2026, 7, 15), (2060, 7, 15))]
for zone in ZONES:
    os.environ['TZ'] = zone
    time.tzset()
    saw(zone, time.tzname, time.timezone, time.altzone, time.daylight)
    for moment in MOMENTS:
        local = time.localtime(moment)
        aware = datetime.fromtimestamp(moment).astimezone()
        saw(list(local), time.strftime('%z %Z', local), time.mktime(local) == moment, aware.isoformat(), aware.tzname())

os.environ['TZ'] = 'Europe/Berlin'
time.tzset()
for clock in ((2026, 3, 29, 2, 30), (2026, 10, 25, 2, 30), (2026, 7, 1, 12, 0), (2026, 1, 1, 12, 0)):
    saw(clock, [datetime(*clock, fold=fold).timestamp() for fold in (0, 1)], [time.mktime((*clock, 0, 0, 0, summer)) for summer in (0, 1)])
saw(time.mktime((2026, 14, 35, 0, 0, 0, 0, 0, -1)), time.ctime(MOMENTS[1]))
saw(sqlite3.connect(':memory:').execute("select datetime('2026-07-01 12:00', 'localtime')").fetchone())
saw(logging.Formatter(datefmt='%H:%M %z').converter(MOMENTS[2]).tm_hour)
