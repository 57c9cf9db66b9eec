"""Signing up and signing in."""

import time
from typing import Annotated

import jwt
from fastapi import APIRouter, Depends, HTTPException, Response
from fastapi.security import OAuth2PasswordRequestForm
from pwdlib import PasswordHash
from pwdlib.hashers.argon2 import Argon2Hasher
from pydantic import BaseModel, Field

import settings
from tokens import CHALLENGE

router = APIRouter()

CUSTOMER_SCOPES = ["orders:read", "orders:write"]

# Like the orders, new accounts are lost whenever the service restarts.
ACCOUNTS: dict[str, dict] = {
    "mia": {
        "password_hash": (
            "$argon2id$v=19$m=1024,t=3,p=1$jWBp47rSeoIuaDAkRYZYFA"
            "$hZuAn19RNrtsoeQg1eFUvLxKmZE3voFVMYfGIG9jeQE"
        ),
        "scopes": CUSTOMER_SCOPES,
    },
    "sam": {
        "password_hash": (
            "$argon2id$v=19$m=1024,t=3,p=1$I0e/OEehcdZj0jT7hKIkBA"
            "$CjyGVXSoviCGbq0dcr7fKMYkQMq5j3wZvsvC2O1+ylM"
        ),
        "scopes": [*CUSTOMER_SCOPES, "orders:read-all"],
    },
}

LIFETIME = 15 * 60

hasher = PasswordHash([Argon2Hasher(memory_cost=settings.HASH_MEMORY)])
DUMMY_HASH = hasher.hash("belongs to no account")


class NewAccount(BaseModel, extra="forbid"):
    username: str = Field(pattern="^[a-z0-9]{3,20}$")
    password: str = Field(min_length=15, max_length=128)


class Account(BaseModel):
    username: str


class Token(BaseModel):
    access_token: str
    token_type: str = "bearer"
    expires_in: int
    scope: str


# Hashing is slow, so both endpoints are plain functions, which run in threads.
@router.post("/accounts", status_code=201)
def sign_up(new: NewAccount) -> Account:
    account = {
        "password_hash": hasher.hash(new.password),
        "scopes": CUSTOMER_SCOPES,
    }
    # Two sign-ups can overlap, so claim the name in one step.
    if ACCOUNTS.setdefault(new.username, account) is not account:
        raise HTTPException(409, f"the name {new.username} is taken")
    return Account(username=new.username)


def authenticate(username: str, password: str) -> dict:
    """Return the account, or raise the same 401 whatever was wrong."""
    account = ACCOUNTS.get(username)
    # An unknown name must take as long as a wrong password.
    stored = account["password_hash"] if account else DUMMY_HASH
    matches = hasher.verify(password, stored)
    if account is None or not matches:
        raise HTTPException(401, "wrong username or password", CHALLENGE)
    return account


def grant(wanted: list[str], allowed: list[str]) -> list[str]:
    """Return the scopes for a token: never more than the account has."""
    if not wanted:
        return allowed
    return [scope for scope in allowed if scope in wanted]


@router.post("/token")
def sign_in(
    form: Annotated[OAuth2PasswordRequestForm, Depends()], response: Response
) -> Token:
    account = authenticate(form.username, form.password)
    scope = " ".join(grant(form.scopes, account["scopes"]))
    claims = {
        "sub": form.username,
        "exp": int(time.time()) + LIFETIME,
        "scope": scope,
    }
    response.headers["Cache-Control"] = "no-store"
    response.headers["Pragma"] = "no-cache"
    return Token(
        access_token=jwt.encode(claims, settings.TOKEN_KEY, algorithm="HS256"),
        expires_in=LIFETIME,
        scope=scope,
    )
