title: '[P35] the trial of doctor'
files:
  main.py: "from fastapi import FastAPI\napp = FastAPI()\n"
  tables.py: |
    import sqlite3
    from main import app
    @app.get("/")
    async def cups():
        return sqlite3.connect("shop.db").execute("select * from cups").fetchall()
  manage.py: "import sqlite3\nsqlite3.connect('shop.db').execute('create table cups (id)')\n"
projects:
  calls the published ports, and names the likely step:
    files:
      compose.yaml: |
        services:
          loopback: {build: ., command: uvicorn main:app, ports: ["8001:8000"]}
          elsewhere: {build: ., command: uvicorn main:app --host 0.0.0.0, ports: ["8002:80"]}
          tables: {build: ., command: uvicorn tables:app --host 0.0.0.0, ports: ["8003:8000"]}
          settings: {build: ., command: python settings.py}
          proxy: {image: nginx, ports: ["80:80"], volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"], depends_on: [elsewhere]}
      site.conf: 'server { listen 80; location / { proxy_pass http://elsewhere:80; } }'
      settings.py: "import os\nos.environ['SECRET']\n"
      .env.example: SECRET=
    command: [doctor, ., --for, 6s]
    code: 1
    prints:
      - '`loopback` cannot be reached at its published port'
      - '`elsewhere` listens on port 8000, which is not published'
      - '--before "tables python manage.py migrate"'
      - '`proxy` responds to `GET /` with 502'
      - 'Copy .env.example to .env'
  notices 127.0.0.1 in a service that declares no port:
    files:
      compose.yaml: |
        services:
          prices: {build: ., command: uvicorn main:app}
          worker: {build: ., command: uvicorn main:app, environment: {PRICES: "http://prices:8000"}}
    command: [doctor, ., --for, 3s]
    code: 1
    prints: ['`prices` listens only on 127.0.0.1, so calls to prices:8000 are refused', '`worker` worked']
  notices a wrong port in a URL, and localhost in place of a service:
    files:
      compose.yaml: |
        services:
          prices: {build: ., command: uvicorn main:app --host 0.0.0.0, ports: ["8001:8000"]}
          shop:
            build: .
            command: python shop.py
            environment: {PRICES_URL: "http://prices:8001", RIGHT_URL: "http://prices:8000", UNREAD_URL: "http://prices:1"}
          local: {build: ., command: python local.py}
      shop.py: "import os\nos.environ['PRICES_URL'], os.environ['RIGHT_URL']\n"
      local.py: "import socket\nsocket.create_connection(('localhost', 8000))\n"
    command: [doctor, ., --for, 3s]
    code: 1
    prints:
      - '`PRICES_URL` sends `shop` to prices:8001, but `prices` listens on port 8000'
      - 'To reach `prices`, connect to prices:8000'
      - '2 blockers'
  takes set-up steps, and a worker that has recovered:
    files:
      compose.yaml: |
        services:
          web: {build: ., command: uvicorn tables:app --host 0.0.0.0, ports: ["80:8000"]}
          worker: {build: ., command: python worker.py, restart: always, volumes: ["state:/state"]}
        volumes: {state: {}}
      worker.py: |
        import os, time
        if not os.path.exists("/state/tried"):
            open("/state/tried", "w").close()
            raise SystemExit(1)
        time.sleep(1000)
    command: [doctor, ., --before, web python manage.py migrate]
    prints: ['`web` and `worker` worked', 'GET http://localhost:80/ got 200']
  names an exception that a service has survived:
    files:
      compose.yaml: |
        services:
          worker: {build: ., command: python worker.py}
      worker.py: |
        import logging, time
        try:
            {}["tea"]
        except KeyError:
            logging.exception("skipped a job")
        time.sleep(1000)
    command: [doctor, ., --for, 3s]
    prints: ['`worker` worked', "However, `worker` raised KeyError: 'tea'"]
  runs a script in a mounted folder, beside MailCatcher:
    files:
      compose.yaml: |
        services:
          worker: {build: ., entrypoint: /app/bin/start, command: python mail.py, volumes: [".:/app"], depends_on: [mail]}
          mail: {image: sj26/mailcatcher, ports: ["1080:1080"]}
      bin/start: "#!/bin/sh\nexec \"$@\"\n"
      mail.py: "import smtplib\nsmtplib.SMTP('mail', 1025).sendmail('a@example.com', 'b@example.com', 'tea')\n"
    command: [doctor, ., --for, 6s]
    prints: ['`worker` and `mail` worked']
  blames the lab for its own gaps:
    files:
      compose.yaml: |
        services:
          tool: {build: ., command: supervisord}
          online: {build: ., command: python online.py}
          broken: {build: ., command: python broken.py}
      online.py: "import socket\nsocket.create_connection(('rates.example.com', 443))\n"
      broken.py: "1 / 0\n"
    command: [doctor, ., --for, 3s]
    code: 1
    prints:
      - '`tool` ended with code 127.*\n +This is a limit of the lab'
      - '`online` ended with code 1.*\n +It tried to reach `rates.example.com`, but a lab has no internet'
      - '`broken` ended with code 1.*\n.*If it fails with Docker too'
  advises the project's own migrations in a search:
    files:
      compose.yaml: 'services: {web: {build: ., command: uvicorn tables:app --host 0.0.0.0, ports: ["80:8000"]}}'
    command: [swarm, ., --seeds, '1']
    code: 1
    prints: ['A table is missing. Run the migrations first: --before "web python manage.py migrate"']
