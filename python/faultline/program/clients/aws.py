"""AWS's command, and LocalStack's `awslocal`, for the services that a lab has."""

import argparse
import configparser
import json
import os
import sys
from pathlib import Path
from typing import Any

import jmespath
from botocore import xform_name
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError
from botocore.session import Session

from ...packages.lacking_aws import LackingServiceError
from . import refuse
from .shorthand import read_value

# Its exit codes.
BAD_USAGE, ERROR_RESPONSE, OTHER_ERROR = 252, 254, 255
SECRETS = ("aws_access_key_id", "aws_secret_access_key", "aws_session_token")


def main(tool: str, args: list[str]) -> int:
    parser = argparse.ArgumentParser(prog=tool, add_help=False, allow_abbrev=False)
    for name in ("endpoint-url", "region", "profile", "query", "output"):
        parser.add_argument(f"--{name}")
    # A lab's command has no pager, and always prints one page.
    parser.add_argument("--no-cli-pager", "--no-paginate", action="store_true")
    given, words = parser.parse_known_args(args)
    if len(words) < 2:
        print(f"usage: {tool} [options] <command> <subcommand> [parameters]", file=sys.stderr)
        return BAD_USAGE
    if given.output not in (None, "json", "text"):
        refuse(f"a lab's `{tool}` has no --output {given.output}. Write json or text.")
    service, command, *options = words
    if service == "configure":
        return configure(tool, [command, *options], given.profile or "default")
    try:
        show(call(connect(tool, service, given), command, options), given)
    except LackingServiceError as error:
        refuse(str(error))
    except (ValueError, OSError, ClientError, BotoCoreError) as error:
        print(f"\n{error}", file=sys.stderr)
        is_usage = isinstance(error, ValueError)
        return ERROR_RESPONSE if isinstance(error, ClientError) else BAD_USAGE if is_usage else OTHER_ERROR
    return 0


def configure(tool: str, words: list[str], profile: str) -> int:
    if len(words) != 3 or words[0] != "set":
        refuse(f"a lab's `{tool} configure` has only `set NAME VALUE`. Use variables such as AWS_DEFAULT_REGION.")
    name = words[1].removeprefix("default.")
    file = Path.home() / ".aws" / ("credentials" if name in SECRETS else "config")
    section = profile if name in SECRETS or profile == "default" else f"profile {profile}"
    settings = configparser.RawConfigParser()
    settings.read(file)
    settings.read_dict({section: {name: words[2]}})
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("w") as opened:
        settings.write(opened)
    return 0


def connect(tool: str, service: str, given: argparse.Namespace) -> Any:
    if tool == "awslocal":
        host = os.environ.get("LOCALSTACK_HOST", "localhost")
        defaults = {
            "AWS_ENDPOINT_URL": f"http://{host if ':' in host else f'{host}:4566'}",
            "AWS_DEFAULT_REGION": os.environ.get("DEFAULT_REGION", "us-east-1"),
            "AWS_ACCESS_KEY_ID": "test",
            "AWS_SECRET_ACCESS_KEY": "test",
        }
        os.environ.update(defaults | dict(os.environ))
    return Session(profile=given.profile).create_client(
        "s3" if service == "s3api" else service,
        region_name=given.region or os.environ.get("AWS_REGION"),
        endpoint_url=given.endpoint_url,
        config=Config(retries={"mode": "standard"}),
    )


def call(client: Any, command: str, options: list[str]) -> Any:
    if command == "wait" and options:
        waiter = client.get_waiter(options[0].replace("-", "_"))
        return waiter.wait(**read_parameters(client, waiter.config.operation, options[1:]))
    method = command.replace("-", "_")
    if method not in client.meta.method_to_api_mapping:
        raise ValueError(f"Invalid choice: {command}")
    response = getattr(client, method)(**read_parameters(client, client.meta.method_to_api_mapping[method], options))
    del response["ResponseMetadata"]
    return response or None


def read_parameters(client: Any, operation: str, words: list[str]) -> dict[str, Any]:
    shape = client.meta.service_model.operation_model(operation).input_shape
    members = shape.members if shape else {}
    names = {xform_name(name, "-"): name for name in members}
    parameters: dict[str, Any] = {}
    for option, values in group(words):
        name = names.get(option) or names.get(option.removeprefix("no-"))
        if option == "cli-input-json":
            parameters = json.loads("".join(values)) | parameters
        elif name is None:
            refuse(f"a lab's `aws` has no option --{option} for {operation}. Leave it out, or use boto3.")
        elif members[name].type_name == "boolean":
            parameters[name] = option in names
        else:
            parameters[name] = read_value(members[name], values)
    return parameters


def group(words: list[str]) -> list[tuple[str, list[str]]]:
    """Returns each option with its values. file://PATH stands for the text of that file."""
    options: list[tuple[str, list[str]]] = []
    for word in words:
        value: str | None = word
        if word.startswith("--"):
            name, equals, inline = word[2:].partition("=")
            options.append((name, []))
            value = inline if equals else None
        if not options:
            raise ValueError(f"Unknown options: {word}")
        if value is not None:
            options[-1][1].append(Path(value[7:]).read_text() if value.startswith("file://") else value)
    return options


def show(response: Any, given: argparse.Namespace) -> None:
    if response is not None:
        value = jmespath.search(given.query, response) if given.query else response
        print("\n".join(as_lines(value)) if given.output == "text" else json.dumps(value, indent=4, default=str))


def as_lines(value: Any, label: str = "") -> list[str]:
    """The text format: a line of the plain values of each structure, after its name."""
    if isinstance(value, dict):
        items = sorted(value.items())
        plain = [str(one) for _, one in items if not isinstance(one, dict | list)]
        inner = [line for key, one in items if isinstance(one, dict | list) for line in as_lines(one, key.upper())]
        return ["\t".join([label, *plain] if label else plain), *inner] if plain else inner
    if not isinstance(value, list):
        return [f"{label}\t{value}" if label else str(value)]
    if label or any(isinstance(one, dict | list) for one in value):
        return [line for one in value for line in as_lines(one, label)]
    return ["\t".join(map(str, value))]
