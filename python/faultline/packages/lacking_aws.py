"""Says that a lab lacks a service of AWS. botocore would call it unknown, as if its name were misspelt."""

from functools import wraps
from typing import Any

from botocore.exceptions import BotoCoreError

# As in src/contract/aws.ts.
SERVICES = ("sqs", "sns", "lambda", "dynamodb", "dynamodbstreams")
IN_VARIABLES = "Pass the values in environment variables"
INSTEAD = {
    "s3": ("S3", "Keep the files on a volume"),
    "secretsmanager": ("Secrets Manager", IN_VARIABLES),
    "ssm": ("Systems Manager", IN_VARIABLES),
    "ses": ("SES", "Send email by SMTP to axllent/mailpit"),
    "kinesis": ("Kinesis", "Use SQS or Kafka"),
    "events": ("EventBridge", "Use SNS"),
}


class LackingServiceError(BotoCoreError):
    """Not an UnknownServiceError, which `boto3.resource` would replace with its own message."""

    fmt = "A lab has no {title}. Its AWS has only {services}. {instead}, or test this part with Docker."


def explain(loader: Any) -> None:
    load = loader.load_service_model

    @wraps(load)
    def load_service_model(self: Any, service_name: str, *args: Any, **named: Any) -> Any:
        if service_name not in SERVICES and service_name not in self.list_available_services("service-2"):
            title, instead = INSTEAD.get(service_name, (f"AWS service `{service_name}`", "Turn these calls off"))
            raise LackingServiceError(title=title, services=", ".join(SERVICES), instead=instead)
        return load(self, service_name, *args, **named)

    loader.load_service_model = load_service_model
