"""`uuid_utils`, a faster `uuid` in Rust, with which LangChain numbers its runs. Its UUIDs are the standard ones here."""

from uuid import NAMESPACE_DNS, NAMESPACE_OID, NAMESPACE_URL, NAMESPACE_X500, UUID, getnode

from .compat import uuid1, uuid3, uuid4, uuid5, uuid6, uuid7, uuid8

__all__ = ["NAMESPACE_DNS", "NAMESPACE_OID", "NAMESPACE_URL", "NAMESPACE_X500", "UUID", "getnode"]
__all__ += ["uuid1", "uuid3", "uuid4", "uuid5", "uuid6", "uuid7", "uuid8"]
