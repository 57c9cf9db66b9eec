import { execFileSync } from 'node:child_process'
import { expect, it, onTestFinished } from 'vitest'
import { findPython } from '../../../src/node/bootstrap/python.mjs'
import { readKit } from '../../../src/node/python-sources.ts'
import { folder } from '../../cli/faultline.ts'

/** The service responds only when both requests have arrived. */
const CHECK = `
import json, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from faultline import wire
from faultline.lab import Lab
from faultline.lab_api import LabApi

both = threading.Barrier(2)

class Echo(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers.get("content-length", 0))) or "null")
        both.wait()
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps([self.command, self.path, self.headers["user"], body]).encode())
    do_GET = do_POST

server = ThreadingHTTPServer(("127.0.0.1", 0), Echo)
threading.Thread(target=server.serve_forever, daemon=True).start()
client = {"shop:8000": f"127.0.0.1:{server.server_port}"}
wire.connect(LabApi({"client": client, "processes": {}, "links": [], "toxiproxy": "", "tap": "", "control": ""}))
responses = Lab(1, 0).at_once(
    ("POST", "http://shop:8000/orders", {"cups": 2}, {"user": "own"}),
    ("GET", "http://shop:8000/stock"),
    headers={"user": "common"},
)
print(json.dumps([response.json() for response in responses]))
`

it('lab.at_once of an exported project sends its requests together, and returns the responses in order', async () => {
  const project = folder({
    ...Object.fromEntries(Object.entries((await readKit()).plugin).map(([name, text]) => [`faultline/${name}`, text])),
    'pytest.py': 'class fail:\n    Exception = Exception\n',
    'check.py': CHECK,
  })
  onTestFinished(() => project.remove())
  const [python = '', ...args] = findPython()
  expect(JSON.parse(execFileSync(python, [...args, 'check.py'], { cwd: project.dir, encoding: 'utf8' }))).toEqual([
    ['POST', '/orders', 'own', { cups: 2 }],
    ['GET', '/stock', 'common', null],
  ])
})
