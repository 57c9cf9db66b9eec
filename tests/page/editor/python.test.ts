import { strToU8, zipSync } from 'fflate'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { PROJECT } from '../../../src/page/editor/python/settings.ts'
import type { CompletionList, Location, SignatureHelp } from '../../../src/page/editor/python/protocol.ts'
import { Editor } from './pyright.ts'

const COMPOSE = `services:
  orders: {build: ./orders, command: uvicorn main:app --host 0.0.0.0 --port 8001}
  payments: {build: ./payments, command: uvicorn main:app --host 0.0.0.0 --port 8002}
`
const MAIN = `import json
from typing import Annotated

import bcrypt
import httpx2
import slugs
from fastapi import Depends, FastAPI
from pydantic import BaseModel
from stock import reserve

app = FastAPI()


class Order(BaseModel):
    item: str
    quantity: int = 1


@app.post("/orders")
async def create(order: Order, client: Annotated[httpx2.AsyncClient, Depends()], note: str = None):
    reserve(order.item, "three")
    return {"total": TOTAL}
`
const STOCK = 'def reserve(item: str, count: int) -> bool:\n    """Takes some of an item."""\n    return True\n'

let editor: Editor
beforeAll(async () => {
  const added = zipSync({ 'slugs/__init__.py': strToU8('def slugify(text): return text\n') })
  editor = await Editor.open(
    { 'compose.yaml': COMPOSE, 'orders/main.py': MAIN, 'orders/stock.py': STOCK, 'payments/main.py': '' },
    { added: [added] },
  )
})
afterAll(() => editor.connection.close())

it('[Y2] [Y3] underlines what would fail, and no import that the lab has', async () => {
  expect(await editor.open('orders/main.py', MAIN)).toEqual([
    expect.stringMatching(/^21: .*cannot be assigned to parameter "count"/),
    '22: "TOTAL" is not defined',
  ])
  // Each service has its own folder on its path.
  expect(await editor.open('payments/main.py', 'import stock\n')).toEqual(['1: Import "stock" could not be resolved'])
})

it('[Y1] knows the packages, the learner’s own model and the other file', async () => {
  const labels = async (text: string, behind: string) => {
    editor.connection.tell('textDocument/didChange', {
      textDocument: { uri: `file://${PROJECT}/orders/main.py`, version: 2 },
      contentChanges: [{ text }],
    })
    return (await editor.ask<CompletionList>('textDocument/completion', 'orders/main.py', text, behind))!.items.map(
      ({ label }) => label,
    )
  }
  expect(await labels(MAIN.replace('order.item', 'order.'), 'reserve(order.')).toEqual(
    expect.arrayContaining(['item', 'quantity', 'model_dump']),
  )
  expect(await labels(MAIN.replace('Depends()', 'Depends(use)'), 'Depends(use')).toContain('use_cache=')
  expect(await labels(`${MAIN}\nhttpx2.AsyncClient(time)`, 'AsyncClient(time')).toContain('timeout=')
  expect(await labels(`${MAIN}\nres`, '\nres')).toContain('reserve')

  const signature = await editor.ask<SignatureHelp>(
    'textDocument/signatureHelp',
    'orders/main.py',
    MAIN,
    'reserve(order.item, ',
  )
  expect(signature).toMatchObject({ signatures: [{ label: '(item: str, count: int) -> bool' }], activeParameter: 1 })
  const [place] = (await editor.ask<Location[]>('textDocument/definition', 'orders/main.py', MAIN, 'httpx2.Async'))!
  expect(editor.pyright.read(place!.uri.replace('file://', ''))).toMatchObject({
    name: 'httpx2/_client.py',
    text: expect.stringContaining('class AsyncClient'),
  })
})

it('[Y1] sees files that come and go besides the open ones', async () => {
  const text = 'from later import soon\n'
  await editor.open('orders/other.py', text)
  await editor.says('orders/other.py', ['1: Import "later" could not be resolved'])
  editor.pyright.write({ [`${PROJECT}/orders/later.py`]: 'soon = 1\n' })
  await editor.says('orders/other.py', [])
})

it('[Y1] imports from a mounted folder before a folder of the same name at the top of the project', async () => {
  const main = 'import mailserver\n\nmailserver.send()\nmailserver.missing()\n'
  const mounted = await Editor.open({
    'compose.yaml':
      'services:\n  mails: {image: python:3.14, command: python main.py, working_dir: /app, volumes: [./mails:/app]}\n',
    'mails/main.py': main,
    'mails/mailserver.py': 'def send(): ...\n',
    'mailserver/main.py': '',
  })
  const found = await mounted.open('mails/main.py', main)
  mounted.connection.close()
  expect(found).toEqual([expect.stringMatching(/^4: "missing"/)])
  expect(await mounted.ask('textDocument/hover', 'mails/main.py', main, 'mailserver.se'), 'once closed').toBeNull()
})

it('[Y3] does not underline gRPC, or the modules that protoc generates', async () => {
  const client =
    'import grpc\nimport stock_pb2\nimport stock_pb2_grpc\nimport stock_pb3\n\ngrpc.insecure_channel("a:1")\n'
  expect(await editor.open('payments/client.py', client)).toEqual([expect.stringContaining('"stock_pb3"')])
})

it('[Y2] does not ask for the arguments that settings take from the environment', async () => {
  const config = `from pydantic import BaseModel
from pydantic_settings import BaseSettings

class Config(BaseSettings):
    database_url: str

class Order(BaseModel):
    item: str

config = Config()
order = Order()
`
  expect(await editor.open('payments/config.py', config)).toEqual([expect.stringMatching(/^11: .*"item"/)])
})
