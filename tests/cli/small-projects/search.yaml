title: '[E20] [E23] a search in a project that declares no ports'
files:
  compose.yaml: 'services: {api: {build: ., command: uvicorn main:app --host 0.0.0.0, restart: always}}'
  main.py: |
    from fastapi import FastAPI
    from pydantic import BaseModel
    app = FastAPI()
    class Cup(BaseModel):
        name: str
    @app.get("/cups")
    async def cups():
        return []
    @app.post("/cups")
    async def add(cup: Cup):
        pass
  slow.py: "import time\ntime.sleep(1)\n"
projects:
  waits until a service listens:
    command: [swarm, ., --before, api python slow.py, --seeds, '1']
    prints: ['200 GET http://api:8000/cups']
  names a set-up command that fails:
    command: [swarm, ., --before, api python -m migrat]
    code: 2
    prints: ['api did not start: .*No module named .?migrat']
  notices a worker that ends while it starts:
    files:
      compose.yaml: |
        services:
          api: {build: ., command: uvicorn main:app --host 0.0.0.0}
          worker: {build: ., command: python worker.py}
      worker.py: "import slow\n1 / 0\n"
    command: [swarm, .]
    code: 2
    prints: ['worker did not start: .*ZeroDivisionError']
  goes beyond the checks, and names a service that it cannot reach:
    files:
      compose.yaml: |
        services:
          api: {build: ., command: uvicorn main:app --host 0.0.0.0}
          shy: {build: ., command: uvicorn main:app}
      checks/test_cups.py: |
        def test_cups(lab):
            lab.get("http://api:8000/cups?mine")
    command: [swarm, ., --time, 10m]
    prints: ['200 GET \S+/cups\?mine', '200 POST \S+/cups', 'shy gets no requests']
  repeats the set-up in the command that it suggests:
    command: [swarm, ., --setup, 'GET http://api:8000/cups', --request, 'GET http://api:8000/mugs', --seeds, '1']
    code: 1
    prints: ["run one again: faultline swarm . --setup 'GET http://api:8000/cups' --request"]
  '[CM6] replays a finding with the set-up steps that it was found with':
    files:
      prepare.py: print('the tables are made')
      found.json: '{"format": "faultline-schedule/1", "seed": 0, "until": 2000000000, "commands": [], "before": ["api python prepare.py"]}'
    command: [run, ., --schedule, found.json]
    prints: [the tables are made]
