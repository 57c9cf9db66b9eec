title: '[P35] doctor knows what an image contains'
files:
  compose.yaml: 'services: {web: {build: ., ports: ["80:80"]}}'
  Dockerfile: |
    FROM python:3.14-slim
    WORKDIR /app
    COPY . .
    RUN pip install -r requirements.txt
    CMD uvicorn main:app --host 0.0.0.0 --port 80
  requirements.txt: "fastapi\nuvicorn\n"
  main.py: import fastapi
projects:
  an import that nothing installs, behind two of the project's own:
    files:
      main.py: from shop import (basket)
      shop/__init__.py: ''
      shop/basket.py: from .prices import total
      shop/prices.py: "import os\nimport yaml"
    findings: ['^blocker shop/prices.py:2: This line needs pyyaml']
  a package that is only in a group for development:
    files:
      Dockerfile: &poetry |
        FROM python:3.14 AS build
        RUN pip install poetry
        WORKDIR /app
        COPY pyproject.toml .
        RUN poetry install --only main
        FROM python:3.14
        COPY --from=build /app/.venv /app/.venv
        COPY main.py .
        CMD ["python", "main.py"]
      pyproject.toml: &groups |
        [tool.poetry.dependencies]
        fastapi = "*"
        [tool.poetry.group.dev.dependencies]
        requests = "*"
      main.py: "if __name__ == '__main__':\n    import requests"
    findings: ['^blocker main.py:2: This line needs requests.*pyproject.toml lists it']
  the same if the group is installed:
    files:
      Dockerfile: "FROM python:3.14\nCOPY . .\nRUN poetry install\nCMD python main.py"
      pyproject.toml: *groups
      main.py: import requests
    findings: []
  the same if the code does without it:
    files: { Dockerfile: *poetry, pyproject.toml: *groups }
    findings: []
  optional imports, imports for type checkers, and files that are never imported:
    files:
      requirements.txt: "fastapi\nuvicorn\n"
      main.py: |
        """
        import redis
        """
        from typing import TYPE_CHECKING
        try:
            import yaml
        except ImportError:
            yaml = None
        if TYPE_CHECKING:
            import requests
        if __name__ == "__main__":
            import boto3
      seed.py: import requests
    findings: []
  dependencies of dependencies, extras, and modules with other names:
    files:
      requirements.txt: "fastapi\nuvicorn[standard]\nPyJWT\npydantic[email]"
      main.py: "import starlette, anyio, yaml, dotenv, jwt\nfrom pydantic import EmailStr\nx: EmailStr"
    findings: []
  a module of the project with the name of a package:
    files: { main.py: import redis, redis.py: '' }
    findings: []
  a package that a library needs for a feature:
    files: { main.py: "from fastapi import Form\ndef login(name=Form()): ..." }
    findings: ['^blocker main.py:1: This line needs python-multipart']
  a server that is not installed:
    files: { requirements.txt: fastapi }
    findings: ['^blocker Dockerfile:1: The command needs uvicorn']
  a last stage without the packages:
    files:
      Dockerfile: |
        FROM python:3.14 AS build
        COPY . /app
        RUN pip install -r /app/requirements.txt
        FROM python:3.14
        COPY --from=build /app .
        CMD ["uvicorn", "main:app"]
    findings: ['^blocker Dockerfile:4: The image has no packages, so uvicorn .* Line 3 installs them']
  a last stage with a virtual environment:
    files:
      Dockerfile: |
        FROM python:3.14 AS build
        COPY . /app
        RUN python -m venv /app/env
        ENV PATH=/app/env/bin:$PATH
        RUN pip install -r /app/requirements.txt
        FROM python:3.14
        COPY --from=build /app .
        CMD ["env/bin/uvicorn", "main:app"]
    findings: []
  a base image with packages of its own:
    files: { Dockerfile: "FROM example/base\nCOPY . .\nCMD uvicorn main:app" }
    findings: []
  a script that may install packages:
    files: { Dockerfile: "FROM python:3.14\nCOPY . .\nRUN sh install.sh\nCMD uvicorn main:app" }
    findings: []
  code that the Dockerfile does not copy:
    files:
      compose.yaml: 'services: {web: {build: ., command: python main.py}}'
      Dockerfile: "FROM python:3.14\nWORKDIR /app\nCOPY main.py ."
      main.py: import prices
      prices.py: ''
    findings: ['^blocker Dockerfile:1: The service needs prices.py']
  a source of COPY that is missing:
    files: { Dockerfile: "FROM python:3.14\nCOPY main.py .env ./\nCMD python main.py", main.py: '' }
    findings: ['^blocker Dockerfile:2: Docker cannot build this image, because there is no .env']
  a compiled package that the service imports as it starts:
    files: { requirements.txt: "uvicorn\npyzmq", main.py: import zmq }
    findings: ['^blocker requirements.txt:2: pyzmq .* main.py:1 imports it']
  a compiled package that is optional:
    files: { requirements.txt: "uvicorn\npyzmq", main.py: "try:\n    import zmq\nexcept ImportError:\n    pass" }
    findings: ['^difference requirements.txt:2: pyzmq .* main.py:2 fails if it runs']
  the same finding in several services:
    files:
      compose.yaml: |
        services:
          a: {build: a, command: uvicorn main:app --workers 4}
          b: {build: b, command: uvicorn main:app --workers=4}
      a/requirements.txt: pyzmq
      b/requirements.txt: pyzmq
    findings:
      - '^difference a/requirements.txt:1: pyzmq .* The same applies to b/requirements.txt:1\.'
      - '`a` runs one worker in a lab, not 4.* The same applies to `b`\.'
  migrations that only a comment mentions:
    files:
      compose.yaml: 'services: {web: {build: .}, db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: x}}}'
      alembic.ini: ''
      main.py: "# No create_all here.\n'''Run alembic upgrade head.'''"
    findings: ['no service runs these migrations']
  a service in Rust whose last stage is a bare system:
    files:
      compose.yaml: 'services: {web: {build: .}, tax: {build: tax}}'
      tax/Dockerfile: "FROM rust AS build\nRUN cargo build\nFROM debian:13\nCOPY --from=build /tax /\nCMD [\"/tax\"]"
    findings: ['^difference compose.yaml.*`tax` is left out']
  a project whose only published port is that of a proxy that is left out:
    files:
      compose.yaml: 'services: {web: {build: .}, proxy: {image: traefik, ports: ["8080:80"]}}'
    findings: ['^blocker : Nothing responds at localhost:8080, because the lab runs without `proxy`', 'is left out']
  a README whose address is that of a proxy that is left out:
    files:
      compose.yaml: 'services: {web: {build: ., ports: ["5001:8000"]}, proxy: {image: caddy, ports: ["5002:5002", "80:80"]}}'
      README.md: "# Tea\nOpen http://localhost:5002/docs."
    findings: ['^blocker README.md:2: Nothing responds at localhost:5002, because .*`proxy`. Send your requests to localhost:5001', 'is left out']
  a README that also gives the service's own address:
    files:
      compose.yaml: 'services: {web: {build: ., ports: ["5001:8000"]}, proxy: {image: caddy, ports: ["80:80"]}}'
      README.md: 'Open http://localhost, or http://localhost:5001.'
    findings: ['^difference .*is left out']
  a directive that nginx does not know:
    files:
      compose.yaml: 'services: {web: {build: .}, proxy: {image: nginx, volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]}}'
      site.conf: "server {\n  gzip_typs text/css;\n}"
    findings: ['^blocker site.conf:2: nginx does not start: unknown directive "gzip_typs". Did you mean `gzip_types`']
  a directive that a loaded module may have:
    files:
      compose.yaml: 'services: {web: {build: .}, proxy: {image: nginx, volumes: ["./nginx.conf:/etc/nginx/nginx.conf"]}}'
      nginx.conf: 'load_module brotli.so; events {} http { brotli on; }'
    findings: ['^difference .*`load_module` has no effect', '^difference .*`brotli` has no effect']
  a Helm chart, which --cluster could not run:
    files:
      chart/Chart.yaml: 'name: web'
      chart/templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: {{ .Release.Name }}}"
    findings: []
  a list that is mounted under another name:
    files:
      Dockerfile: "FROM python:3.14\nRUN --mount=source=requirements.txt,target=/r pip install -r /r\nCOPY . .\nCMD uvicorn main:app"
    findings: []
  requirements that setup.py computes:
    files:
      Dockerfile: "FROM python:3.14\nCOPY . .\nRUN pip install . uvicorn\nCMD uvicorn main:app"
      setup.py: setup(name="shop", install_requires=open("requirements.txt").readlines())
    findings: []
  a group that Poetry installs without being asked:
    files:
      Dockerfile: "FROM python:3.14\nCOPY . .\nRUN poetry install --without dev\nCMD uvicorn main:app"
      pyproject.toml: "[tool.poetry.dependencies]\nfastapi = '*'\n[tool.poetry.group.web.dependencies]\nuvicorn = '*'"
    findings: []
  a virtual environment that an earlier stage has made:
    files:
      Dockerfile: |
        FROM python:3.14 AS empty
        RUN python -m venv /env
        FROM python:3.14 AS build
        COPY --from=empty /env /env
        ENV PATH=/env/bin:$PATH
        RUN pip install uvicorn
        FROM python:3.14
        COPY --from=build /env /env
        CMD ["/env/bin/uvicorn", "main:app"]
    findings: []
