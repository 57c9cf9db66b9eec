title: "[P35] doctor's advice works"
files:
  Dockerfile: |
    FROM python:3.14-slim
    WORKDIR /app
    RUN pip install fastapi uvicorn alembic
    COPY . .
    CMD ["uvicorn", "main:app", "--host", "0.0.0.0"]
  main.py: "from fastapi import FastAPI\napp = FastAPI()\n"
projects:
  for the migrations of each service:
    files:
      compose.yaml: |
        services:
          teas: {build: {context: ., dockerfile: teas/Dockerfile}}
          bills: {build: {context: ., dockerfile: bills/Dockerfile}}
          db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: tea}}
      teas/Dockerfile: "FROM python:3.14\nWORKDIR /srv\nRUN pip install alembic\nCOPY teas .\nCMD python -c pass"
      teas/db/alembic.ini: "[alembic]\nscript_location = %(here)s/scripts"
      teas/db/scripts/env.py: print("teas migrated")
      bills/Dockerfile: "FROM python:3.14\nWORKDIR /srv\nRUN pip install alembic\nCOPY bills .\nCMD python -c pass"
      bills/src/alembic.ini: "[alembic]\nscript_location = scripts"
      bills/src/scripts/env.py: print("bills migrated")
    command: [doctor, ., --no-start]
    prints:
      - 'teas/db/alembic.ini: .* faultline run DIR --before "(teas [^"]*)"'
      - 'bills/src/alembic.ini: .* --before "(bills [^"]*)", or in its command: sh -c "(.*) && \.\.\."'
    next:
      command: [run, ., --for, 3s, --before, $1, --before, $2]
      prints: ['^(?![^]*no service runs)', teas migrated, bills migrated]
      next:
        files:
          compose.yaml: |
            services:
              teas: {build: {context: ., dockerfile: teas/Dockerfile}}
              bills: {build: {context: ., dockerfile: bills/Dockerfile}, command: 'sh -c "$3 && python -c pass"'}
              db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: tea}}
        command: [run, ., --for, 3s]
        prints: ['^(?![^]*bills/src/alembic.ini)', 'teas/db/alembic.ini: no service runs', bills migrated]
  for a missing table:
    files:
      compose.yaml: 'services: {web: {build: ., ports: ["80:8000"]}}'
      main.py: |
        import sqlite3
        from fastapi import FastAPI
        app = FastAPI()
        @app.get("/")
        async def cups():
            return sqlite3.connect("shop.db").execute("select * from cups").fetchall()
      site/manage.py: "import sqlite3\nsqlite3.connect('shop.db').execute('create table cups (id)')\n"
    command: [doctor, ., --for, 3s]
    code: 1
    prints: ['--before "(.*)"']
    next: {command: [doctor, ., --for, 3s, --before, $1], prints: [got 200]}
  for several workers:
    files:
      compose.yaml: 'services: {web: {build: ., command: uvicorn main:app --host 0.0.0.0 --workers 2, ports: ["80:8000"]}}'
    command: [doctor, ., --no-start]
    prints: ['write `(deploy: .*?)`, and remove `ports`']
    next:
      files: {compose.yaml: 'services: {web: {build: ., $1}}'}
      command: [run, ., --for, 1s]
      prints: ['web-2 .*Uvicorn running']
  for an image without packages, and a server on 127.0.0.1:
    files:
      compose.yaml: 'services: {web: {build: ., environment: {SELF: "http://web:8000"}}}'
      requirements.txt: "fastapi\nuvicorn\n"
      Dockerfile: "FROM python:3.14\nWORKDIR /app\nCOPY . .\nCMD uvicorn main:app"
    command: [doctor, ., --for, 3s]
    code: 1
    prints: ['Install them: (.*)', '\(uvicorn: (.*)\)']
    next:
      files: {Dockerfile: "FROM python:3.14\nWORKDIR /app\nCOPY . .\n$1\nCMD uvicorn main:app $2"}
      command: [doctor, ., --for, 3s]
      prints: [No blockers or differences]
  for a step of the build:
    files:
      compose.yaml: 'services: {web: {build: .}}'
      Dockerfile: "FROM python:3.14\nWORKDIR /app\nCOPY . .\nRUN python make.py\nCMD python read.py"
      make.py: open("made", "w").write("it is made")
      read.py: print(open("made").read())
    command: [doctor, ., --for, 3s]
    code: 1
    prints: ['(command: sh -c ".*) \.\.\."', '`faultline (run) DIR` shows its output']
    next:
      files: {compose.yaml: "services:\n  web:\n    build: .\n    $1 python read.py\"\n"}
      command: [$2, ., --for, 1s]
      prints: [it is made]
  for manifests that are not applied:
    files:
      compose.yaml: 'services: {web: {build: .}}'
      k8s/job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: seed}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{name: seed, image: "apache/kafka", command: [sh, -c, echo seeded]}]
    command: [doctor, ., --no-start]
    prints: ['add (--\w+),']
    next: {command: [run, ., $1, --for, 10s], prints: [seeded]}
  for manifests that are applied later:
    files:
      faultline.cluster: first.yaml
      first.yaml: "apiVersion: v1\nkind: Pod\nmetadata: {name: cache}\nspec: {containers: [{name: cache, image: redis}]}"
      later.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: seed}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: seed, image: redis, args: [echo, seeded]}]}}}
    command: [doctor, ., --no-start]
    prints: ['The manifests in `(.*)` are not applied', '`kubectl (apply -f)`']
    next: {command: [run, ., --for, 10s, --kubectl, $2 $1 @1s], prints: [seeded]}
  for a setting that is missing:
    files:
      compose.yaml: 'services: {web: {build: ., command: python needs.py, environment: {KEY: "${KEY:-}"}}}'
      needs.py: "import os\nassert os.environ['KEY'], 'set the environment variable KEY'"
      .env.example: KEY=tea
    command: [doctor, ., --for, 1s]
    code: 1
    prints: [Copy .env.example to .env]
    next: {files: {.env: KEY=tea}, command: [doctor, ., --for, 1s], prints: ['`web` worked']}
