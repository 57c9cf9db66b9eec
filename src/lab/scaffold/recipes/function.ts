import { addCheck, connectClient, renderCreateItemLines, identifier, type Client, type Recipe } from '../connect.ts'
import { postItem } from '../items.ts'
import { PACKAGES } from '../packages.ts'

/** The only path that AWS's image answers in Docker. */
const INVOKE = '/2015-03-31/functions/function/invocations'

const HANDLER = `"""A function on AWS Lambda. Its event is an item."""

# This runs once in each new environment: a cold start.
calls = 0


def handler(event: dict, context: object) -> dict:
    global calls
    calls += 1
    print(f"call {calls} in this environment: {event['name']}")
    return {"label": event["name"].title(), "cold_start": calls == 1}
`

const DOCKERFILE = `FROM public.ecr.aws/lambda/python:3.14
COPY . \${LAMBDA_TASK_ROOT}
CMD ["app.handler"]
`

const clientOf = (name: string): Client => ({
  module: `${identifier(name)}_function`,
  about: `Invokes the function ${name} through Lambda's API.`,
  action: 'invoke',
  packages: [PACKAGES.httpx2],
  standard: [],
  imports: ['import httpx2'],
  definitions: `PATH = "${INVOKE}"`,
  variable: 'client',
  type: 'httpx2.AsyncClient',
  open: 'httpx2.AsyncClient(base_url=ADDRESS, timeout=10)',
  send: `response = await client.post(PATH, json=item)
response.raise_for_status()
# Lambda returns 200 even if the function has raised an exception.
if "errorMessage" in response.json():
    raise RuntimeError(f"${name} failed: {response.text}")
print(f"${name} returned {response.text}")`,
})

export const addFunction: Recipe = (draft, { name, connect }) => {
  const show = draft.beside(`${name}/app.py`)
  draft.files[show] = HANDLER
  draft.files[draft.beside(`${name}/Dockerfile`)] = DOCKERFILE
  const yaml = `build: ./${name}\nports:\n  - "${draft.freePort(9000)}:8080"`
  draft.addService(name, yaml, connect, 'A function on AWS Lambda.')
  const address = `http://${name}:8080`
  const [caller] = connect
  const to = { name, address, until: 'service_started' } as const
  const source = caller === undefined ? null : (connectClient(draft, caller, to, clientOf(name))?.source ?? null)
  if (source === null) {
    const body = `"""${name} returns a label for an item"""
response = lab.post("${address}${INVOKE}", json={"name": "teapot"})
assert response.json()["label"] == "Teapot"`
    addCheck(draft, name, `${name}_returns_a_label`, body)
    const request = { ...postItem(address + INVOKE), name: `Invoke ${name}` }
    return { show, next: { text: 'Invoke it twice: only the first call is a cold start.', request, view: 'logs' } }
  }
  const body = `"""${caller} invokes ${name} for each item"""
${renderCreateItemLines(source)}
invoked = lab.wait(lambda: "Teapot" in lab.logs("${caller}"))
assert invoked, "${caller} has not logged the result of ${name}"`
  addCheck(draft, name, `${name}_is_invoked`, body)
  const text = `Create two items: \`${caller}\` invokes \`${name}\` for each, and only the first call is a cold start.`
  return { show, next: { text, request: postItem(source), view: 'logs' } }
}
