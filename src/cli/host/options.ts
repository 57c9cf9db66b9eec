import { Option, type Command } from 'commander'
import {
  asDuration,
  asMoment,
  asOrigin,
  asPort,
  asSeed,
  asSpeed,
  collectRepeated,
  KUBECTL_OPTION,
} from '../input/option-parsers.ts'
import { CLUSTER_OPTION } from '../program/shared.ts'

/** The interval (ms) at which a host that nobody watches checks its clock. */
export const IDLE_FRAME = 250

export const DEFAULT_CONTROL = 4180

/** The options that `faultline host` shares with the package's own command. */
export const withHostOptions = (command: Command): Command =>
  command
    .description(
      'Runs the services of a project; the ports that compose.yaml publishes are real ports of this machine (loopback only),\nso curl, a browser or a REST client can reach them. When you edit a file, its service restarts.',
    )
    .option('--seed <n>', 'the random seed; the same seed repeats the same run', asSeed, 1)
    .addOption(
      new Option('--speed <x>', 'virtual seconds per real second, such as 1, 10 or 0.5; max: as fast as possible')
        .argParser(asSpeed)
        .default(1, '1'),
    )
    .addOption(
      new Option('--for <duration>', 'stop after this much virtual time, such as 60s or 10m').argParser(asDuration),
    )
    .addOption(
      new Option(
        '--epoch <date>',
        'the date at which the lab starts, such as 2026-01-01 or 2026-01-01T09:30 (default: now, or with --speed max 1 January 2026)',
      ).argParser(asMoment),
    )
    .option(...CLUSTER_OPTION)
    .option('--wait', 'start no lab yet: a page that connects starts one')
    .option('--any-port', 'if a published port is in use, use a free one and print it')
    .addOption(
      new Option('--control <port>', 'the port that a page connects to; if it is in use, the next free one')
        .argParser(asPort)
        .default(DEFAULT_CONTROL),
    )
    .option(
      '--origin <url>',
      'also accept connections from pages at this origin, not just local ones; can be repeated',
      asOrigin,
    )
    .option('--log <file>', 'write the event log, one JSON object per line')
    .option('--record <file>', 'record all requests, faults and other actions, to replay with run --schedule')
    .option(
      '--before <text>',
      'run a command in a service\'s container before its program, such as "orders alembic upgrade head"; can be repeated',
      collectRepeated,
    )
    .option(
      '--request <text>',
      'send a request, such as "GET http://orders:8001/x [BODY] [@2s]"; can be repeated',
      collectRepeated,
    )
    .option(
      '--fault <json>',
      'inject a fault, such as {"type": "latency", "latency": 3000, "to": "payments", "at": "2s"}, or the faults in a file; can be repeated',
      collectRepeated,
    )
    .option(...KUBECTL_OPTION)
    .option('--schedule <file>', 'replay a run from a file that --record wrote')
