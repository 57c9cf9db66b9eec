"""Kafka's tools for waiting for a broker, making topics and filling them. The first argument names the tool."""

import argparse
import asyncio
import logging
import re
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from aiokafka import AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewPartitions, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.errors import KafkaError, TopicAlreadyExistsError

from . import refuse

# The seconds for which Java's clients try to reach a broker: default.api.timeout.ms.
PATIENCE = 60
ACTIONS = ("create", "list", "describe", "alter", "delete")
# The source of a setting that was made for the topic itself.
DYNAMIC_TOPIC_CONFIG = 1


class Failed(Exception):
    """The tool prints this, and exits with 1."""


def new_parser(tool: str, *server: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=tool, add_help=False, allow_abbrev=False)
    parser.add_argument("--bootstrap-server", *server)
    return parser


def parse(parser: argparse.ArgumentParser, args: list[str]) -> argparse.Namespace:
    given, unknown = parser.parse_known_args(args)
    if unknown:
        way = "Write --bootstrap-server with a broker's address" if "--zookeeper" in unknown[0] else "Leave it out"
        refuse(f"a lab's `{parser.prog}` has no option {unknown[0]}. {way}, or write this step with aiokafka.")
    if given.bootstrap_server is None:
        raise Failed("--bootstrap-server must be specified")
    return given


@asynccontextmanager
async def connect(servers: str, patience: float = PATIENCE, brokers: int = 1) -> AsyncIterator[AIOKafkaAdminClient]:
    """Waits until the cluster has so many brokers."""
    deadline = time.monotonic() + patience
    while time.monotonic() < deadline:
        admin = AIOKafkaAdminClient(bootstrap_servers=addresses(servers))
        try:
            if await is_ready(admin, brokers):
                yield admin
                return
        finally:
            await admin.close()
        await asyncio.sleep(1)
    raise Failed(f"Timed out waiting for a node assignment at {servers}")


def addresses(servers: str) -> list[str]:
    return [server.rpartition("://")[2] for server in servers.split(",")]


async def is_ready(admin: AIOKafkaAdminClient, brokers: int) -> bool:
    try:
        await admin.start()
        cluster = await admin.describe_cluster()
    except KafkaError:
        return False
    return len(cluster["brokers"]) >= brokers and cluster["controller_id"] >= 0


async def topics(tool: str, args: list[str]) -> None:
    parser = new_parser(tool)
    for flag in (*ACTIONS, "if-exists", "if-not-exists", "exclude-internal"):
        parser.add_argument(f"--{flag}", action="store_true")
    parser.add_argument("--topic")
    parser.add_argument("--partitions", type=int, default=-1)
    parser.add_argument("--replication-factor", type=int, default=-1)
    parser.add_argument("--config", action="append", default=[])
    given = parse(parser, args)
    if sum(getattr(given, action) for action in ACTIONS) != 1:
        raise Failed("Command must include exactly one action: --list, --describe, --create, --alter or --delete")
    if given.topic is None and not (given.list or given.describe):
        raise Failed('Missing required argument "[topic]"')
    if given.config and not given.create:
        raise Failed("Option [config] can only be used with option [create]")
    async with connect(given.bootstrap_server) as admin:
        if given.create:
            return await create(admin, given)
        found = matching(await admin.describe_topics(), given)
        names = [topic["topic"] for topic in found]
        if given.list:
            print("\n".join(names))
        elif given.describe:
            for topic in found:
                await describe(admin, topic)
        elif names and given.alter:
            await admin.create_partitions({name: NewPartitions(given.partitions) for name in names})
        elif names:
            await admin.delete_topics(names)


def matching(all_topics: list[Any], given: argparse.Namespace) -> list[Any]:
    pattern = (given.topic or ".*").replace(",", "|")
    found = [
        topic
        for topic in sorted(all_topics, key=lambda topic: topic["topic"])
        if re.fullmatch(pattern, topic["topic"]) and not (given.exclude_internal and topic["is_internal"])
    ]
    if not found and given.topic and not (given.list or given.if_exists):
        raise Failed(f"Topic '{given.topic}' does not exist as expected")
    return found


async def create(admin: AIOKafkaAdminClient, given: argparse.Namespace) -> None:
    if not all("=" in setting for setting in given.config):
        raise Failed('Invalid topic config: all configs to be added must be in the format "key=val".')
    topic = NewTopic(given.topic, 1, 1, topic_configs=dict(setting.split("=", 1) for setting in given.config))
    # The constructor refuses -1, which stands for the broker's default.
    topic.num_partitions, topic.replication_factor = given.partitions, given.replication_factor
    [(_, code, message)] = (await admin.create_topics([topic])).topic_errors
    if code == 0:
        print(f"Created topic {given.topic}.")
    elif code != TopicAlreadyExistsError.errno or not given.if_not_exists:
        raise Failed(message)


async def describe(admin: AIOKafkaAdminClient, topic: Any) -> None:
    name, partitions = topic["topic"], topic["partitions"]
    [response] = await admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, name)])
    entries = response.resources[0][-1]
    own = ",".join(f"{key}={value}" for key, value, _, source, *_ in entries if source == DYNAMIC_TOPIC_CONFIG)
    factor = len(partitions[0]["replicas"])
    print(f"Topic: {name}\tPartitionCount: {len(partitions)}\tReplicationFactor: {factor}\tConfigs: {own}")
    for one in partitions:
        replicas, in_sync = (",".join(map(str, one[key])) for key in ("replicas", "isr"))
        place = f"Partition: {one['partition']}\tLeader: {one['leader']}"
        print(f"\tTopic: {name}\t{place}\tReplicas: {replicas}\tIsr: {in_sync}")


async def produce(tool: str, args: list[str]) -> None:
    parser = new_parser(tool, "--broker-list")
    parser.add_argument("--topic", required=True)
    parser.add_argument("--property", "--reader-property", action="append", default=[])
    given = parse(parser, args)
    properties = dict(setting.partition("=")[::2] for setting in given.property)
    for name in sorted(properties.keys() - {"parse.key", "key.separator"}):
        refuse(f"a lab's `{tool}` has no property {name}. Leave it out, or write this step with aiokafka.")
    servers = given.bootstrap_server
    async with connect(servers), AIOKafkaProducer(bootstrap_servers=addresses(servers), acks="all") as producer:
        for number, line in enumerate(sys.stdin, 1):
            key, value = None, line.rstrip("\r\n")
            if properties.get("parse.key") == "true":
                key, separator, value = value.partition(properties.get("key.separator", "\t"))
                if not separator:
                    raise Failed(f"No key separator found on line number {number}: '{key}'")
            await producer.send_and_wait(given.topic, value.encode(), None if key is None else key.encode())


async def list_brokers(tool: str, args: list[str]) -> None:
    """Scripts wait with `kafka-broker-api-versions`. This names the brokers, without their versions."""
    async with connect(parse(new_parser(tool), args).bootstrap_server, patience=1) as admin:
        for broker in (await admin.describe_cluster())["brokers"]:
            print(f"{broker['host']}:{broker['port']} (id: {broker['node_id']} rack: null) -> (\n)")


async def wait_for_brokers(tool: str, args: list[str]) -> None:
    if args[:1] != ["kafka-ready"]:
        refuse(f"a lab's `{tool}` has only kafka-ready. Wait with `nc -z HOST PORT` instead.")
    parser = new_parser(tool, "-b", "--bootstrap-broker-list")
    parser.add_argument("brokers", type=int)
    parser.add_argument("timeout", type=int)
    given = parse(parser, args[1:])
    async with connect(given.bootstrap_server, given.timeout, given.brokers):
        pass


TOOLS = {
    "kafka-topics": topics,
    "kafka-console-producer": produce,
    "kafka-broker-api-versions": list_brokers,
    "cub": wait_for_brokers,
}

if __name__ == "__main__":
    logging.disable()
    try:
        asyncio.run(TOOLS[sys.argv[1]](sys.argv[1], sys.argv[2:]))
    except (Failed, KafkaError) as error:
        print(f"Error while executing {sys.argv[1]} : {error}")
        sys.exit(1)
