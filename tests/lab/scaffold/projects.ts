import { selectTextFiles } from '../../../src/contract/files.ts'
import type { AddChoice, AddKind, AddPlan, TemplateId } from '../../../src/contract/scaffold.ts'
import { scaffold } from '../../../src/lab/scaffold/index.ts'

export type Project = Record<string, string>
export type Addition = AddKind | (Partial<AddChoice> & { kind: AddKind })

export const templateOf = (id: TemplateId): Project => selectTextFiles(scaffold.template(id))

/** Plans an addition with the dialog's defaults, except for the answers given. Throws if it is refused. */
export function planOf(files: Project, addition: Addition): AddPlan {
  const answers = typeof addition === 'string' ? { kind: addition } : addition
  const offer = scaffold.offer(files, answers.kind)
  const plan = 'problem' in offer ? offer : scaffold.plan(files, { ...offer.defaults, ...answers })
  if ('problem' in plan) throw new Error(plan.problem)
  return plan
}

export const added = (start: Project, ...additions: Addition[]): Project =>
  additions.reduce((files, addition) => ({ ...files, ...planOf(files, addition).edits }), start)

/** As many public projects are laid out: a package, an application factory, CRLF, and list forms in Compose. */
export const IMPORTED: Project = Object.fromEntries(
  Object.entries({
    'docker-compose.yml': `# Our shop
services:
    web:
        build: .
        environment:
        - DB_URL=sqlite://  # not used yet
        ports: ["8001:8000"]
        networks: [back]
networks:
    back:
`,
    Dockerfile: `FROM python:3.14-slim
WORKDIR /code
COPY requirements.txt .
RUN pip install -r requirements.txt
COPY ./app /code/app
CMD ["uvicorn", "app.main:api", "--host", "0.0.0.0"]
`,
    'requirements.txt': 'fastapi\nuvicorn',
    'app/__init__.py': '',
    'app/main.py': `from fastapi import FastAPI


def create_app() -> FastAPI:
    application = FastAPI(
        title="Shop :)",  # (for now
    )

    @application.get("/items")
    def items():
        return []

    return application


api = create_app()
`,
  }).map(([path, text]) => [path, text.replaceAll('\n', '\r\n')]),
)

export const FLASK: Project = {
  'compose.yaml': 'services:\n  web:\n    build: .\n    command: flask --app app run --host 0.0.0.0 --port 5000\n',
  'requirements.txt': 'flask\n',
  'app.py': 'from flask import Flask\n\napp = Flask(__name__)\n',
}
