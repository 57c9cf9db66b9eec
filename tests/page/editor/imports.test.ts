import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { importEdit, formatImportStatement } from '../../../src/page/editor/python/import-edit.ts'
import { libraryNames, projectNames, type Importable } from '../../../src/page/editor/python/importable.ts'
import { Libraries } from '../../../src/page/editor/python/libraries.ts'
import { ROOT } from './pyright.ts'

const KNOWN = libraryNames(new Libraries(fs.readFileSync(path.join(ROOT, 'public/editor/sources.zip')), []))
const named = (name: string): Importable | undefined => KNOWN.find((one) => one.name === name)

function imported(text: string, name: string): string {
  const { range, newText } = importEdit(text, named(name)!, KNOWN)
  const lines = text.split('\n')
  const { line, character } = range.start
  return lines.with(line, lines[line]!.slice(0, character) + newText + lines[line]!.slice(character)).join('\n')
}

it.each([
  'from fastapi import HTTPException',
  'from fastapi import status',
  'from fastapi.responses import JSONResponse',
  'from fastapi.testclient import TestClient',
  'from pydantic import BaseModel',
  'from pydantic import Field',
  'from pydantic_settings import BaseSettings',
  'from sqlmodel import Session',
  'from sqlalchemy.exc import IntegrityError',
  'from aiokafka import AIOKafkaProducer',
  'from prometheus_client import Histogram',
  'from collections.abc import AsyncIterator',
  'from contextlib import asynccontextmanager',
  'from typing import Annotated',
  'from uuid import uuid4',
  'from datetime import timedelta',
  'import asyncio',
  'import httpx2',
])('[U54] the first offer for its name is `%s`', (statement) => {
  expect(formatImportStatement(named(statement.split(' ').at(-1)!)!)).toBe(statement)
})

it('[U54] a file is offered what its own service defines, and nothing private or of another service', () => {
  const texts = {
    'orders/main.py': 'app = 1\n',
    'orders/db/tables.py': '"""\nword = 1\n"""\nLIMIT: int = 3\n_hidden = 1\nclass Order:\n    item = 1\n',
    'payments/cards.py': 'def charge(): ...\n',
  }
  expect(
    projectNames('orders/main.py', texts, [{ root: 'orders', extraPaths: [] }]).map(formatImportStatement),
  ).toEqual(['from db import tables', 'from db.tables import Order', 'from db.tables import LIMIT'])
})

it.each([
  ['Depends', 'from fastapi import FastAPI  # web\n', 'from fastapi import Depends, FastAPI  # web\n'],
  ['status', 'from fastapi import FastAPI as App\n', 'from fastapi import FastAPI as App, status\n'],
  [
    'Header',
    'from fastapi import (\n    Body,\n    Path,\n)\n',
    'from fastapi import (\n    Body,\n    Header,\n    Path,\n)\n',
  ],
  ['Header', 'from fastapi import (\n    Body\n)\n', 'from fastapi import (\n    Header,\n    Body\n)\n'],
  ['json', 'x = json', 'import json\n\nx = json'],
  ['json', '"""Orders.\n\nimport a\n"""\n\nx = 1\n', '"""Orders.\n\nimport a\n"""\n\nimport json\n\nx = 1\n'],
  ['json', 'import asyncio\nimport os\n', 'import asyncio\nimport json\nimport os\n'],
  ['json', 'from fastapi import FastAPI\n', 'import json\n\nfrom fastapi import FastAPI\n'],
  ['json', 'from __future__ import annotations\n', 'from __future__ import annotations\n\nimport json\n'],
  ['httpx2', 'import os\n\nimport db\n', 'import os\n\nimport httpx2\n\nimport db\n'],
  ['os', 'import json\ndef f():\n    import zlib\n', 'import json\nimport os\ndef f():\n    import zlib\n'],
])('[U54] %s is imported into %j', (name, before, after) => {
  expect(imported(before, name)).toBe(after)
})
