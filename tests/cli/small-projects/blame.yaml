title: '[P35] [P42] whose fault a problem is'
files:
  Dockerfile: "FROM python:3.14\nWORKDIR /app\nCOPY . .\nRUN pip install -r requirements.txt\nCMD python main.py"
  compose.yaml: 'services: {app: {build: .}}'
projects:
  a stand-in brings what the real package requires:
    files: {requirements.txt: grpcio-tools, main.py: import grpc}
    findings: []
  what every lab replaces is named, but is nobody's fault:
    files:
      compose.yaml: |
        services:
          app: {build: .}
          db: {image: "postgres:15", environment: {POSTGRES_PASSWORD: secret}}
          cache: {image: "redis:6"}
      requirements.txt: "aiohttp\npydantic\n"
      main.py: "import aiohttp\nprint(1)"
    command: [doctor, ., --no-start]
    prints:
      - 'PostgreSQL 19, regardless of the image tag: `db`\.\n  Simulated, regardless of the image tag: `cache`\.\n  Without compiled code.*: `aiohttp`\.'
      - 'without PYTHONUNBUFFERED: `app`'
      - No blockers or differences
  a job has none of the project's packages:
    files:
      compose.yaml: 'services: {seed: {image: redis, command: redis-cli ping}}'
      requirements.txt: pandas
    findings: []
  services of AWS that a lab lacks:
    files:
      compose.yaml: |
        services:
          app: {build: .}
          aws: {image: localstack/localstack, environment: {SERVICES: "sqs,kms"}, command: awslocal sqs list-queues}
          minio: {image: minio/minio}
      requirements.txt: boto3
      main.py: |
        import boto3
        boto3.client("sqs")  # boto3.client("ses")
        boto3.resource(
            service_name="s3")
    findings:
      - '^blocker compose.yaml:4: minio/minio is for object storage.* A lab has no S3'
      - '^difference compose.yaml:3: SERVICES names kms\. A lab has no AWS service `kms`'
      - '^difference compose.yaml:3: this image starts LocalStack whatever its `command` says'
      - '^blocker main.py:3: A lab has no S3\..* Keep the files on a volume'
  refusals of the lab, at the start and in a request:
    files:
      compose.yaml: |
        services:
          start: {build: ., command: python start.py}
          request: {build: ., command: uvicorn request:app --host 0.0.0.0, ports: ["80:8000"]}
          skipped: {build: ., command: python -c "import watchfiles"}
          own: {build: ., command: python -c "raise NotImplementedError"}
          server: {build: ., command: granian main:app}
          script: {build: ., command: ./lost.sh}
          typo: {build: ., command: python -c "import nothing_like_it"}
      requirements.txt: "boto3\nfastapi\nuvicorn\nwatchfiles\n"
      start.py: "from subprocess import run\nrun(['ls'])\n"
      request.py: |
        import boto3, fastapi
        app = fastapi.FastAPI()
        @app.get("/")
        def home(service="s3"):
            boto3.resource(service)
    command: [doctor, ., --for, 3s]
    code: 1
    prints:
      - '`start` ended with code 1.*\n +This is a limit of the lab'
      - '`request` responds to `GET /` with 500: .*A lab has no S3.*on a volume.*\n +This is a limit of the lab'
      - '`skipped` ended with code 1.*\n +A lab skips watchfiles\. This is a limit of the lab'
      - '`own` ended with code 1.*\n.*If it fails with Docker too'
      - '`server` ended with code 1.*\n +This is a limit of the lab'
      - '`script` ended with code 127.*\n +Unless a RUN line creates that file, the bug is in the project'
      - '`typo` ended with code 1.*\n.*If it fails with Docker too'
  a package that comes with one that the lab leaves out:
    files: {requirements.txt: pandas, main.py: import pytz}
    command: [doctor, ., --for, 3s]
    code: 1
    prints: ['The module may be installed by `pandas`, .* probably a limit of the lab\. Add its package']
