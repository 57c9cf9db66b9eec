import { describe, expect, it } from 'vitest'
import { readLab } from '../../../src/lab/read-lab.ts'
import { findEntryFile } from '../../../src/page/panels/map/entry-file.ts'

const FILES = {
  'other/main.py': 'app = 1\n',
  'shop/Dockerfile': 'FROM python:3.14\nWORKDIR /srv\nCOPY . .\nCMD ["uvicorn", "store.api:app"]\n',
  'shop/main.py': 'import json\r\n\r\ndef handler(event, context):\r\n    pass\r\n',
  'shop/migrate.py': '',
  'shop/gunicorn.conf.py': '',
  'shop/store/api.py': 'from fastapi import FastAPI\n\napplication = 1\napp: FastAPI = FastAPI()\n',
  'shop/store/__main__.py': '',
  'shop/store/wsgi.py': '',
  'shop/src/web.py': 'import flask\ndef create_app():\n    pass\n',
}

function opened(settings: string): string | null {
  const files = { ...FILES, 'compose.yaml': `services:\n  shop: {${settings}}\n` }
  const { lab, problems } = readLab(files)
  expect(problems).toEqual([])
  const entry = findEntryFile(lab!.services[0]!, files)
  return entry && `${entry.path}:${entry.line}`
}

describe('[U33] the entry file of a service', () => {
  it('comes from its Dockerfile', () => expect(opened('build: ./shop')).toBe('shop/store/api.py:4'))

  it.each([
    ['python -u migrate.py', 'shop/migrate.py:1'],
    ['python -m store', 'shop/store/__main__.py:1'],
    ['python -m uvicorn --host 0.0.0.0 store.api:app', 'shop/store/api.py:4'],
    ['uvicorn --app-dir src --factory web:create_app', 'shop/src/web.py:2'],
    ['gunicorn -c gunicorn.conf.py -b 0.0.0.0:8000 store.wsgi', 'shop/store/wsgi.py:1'],
    ['sh -c "python migrate.py && uvicorn store.api:app"', 'shop/store/api.py:4'],
    ['fastapi run', 'shop/main.py:1'],
  ])('comes from the command %s', (command, place) =>
    expect(opened(`build: ./shop, command: '${command}'`)).toBe(place),
  )

  it('is the handler of a function, in a mounted folder', () => {
    const settings = 'image: "public.ecr.aws/lambda/python:3.14", command: main.handler, volumes: ["./shop:/var/task"]'
    expect(opened(settings)).toBe('shop/main.py:3')
  })

  it('does not exist for a simulated server', () => expect(opened('image: redis')).toBeNull())
})
