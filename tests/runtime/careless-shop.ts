/** Two services with a planted bug: orders does not expect its call to stock to fail. */
const service = (name: string, port: number): string => `  ${name}:
    build: ./${name}
    command: uvicorn main:app --host 0.0.0.0 --port ${port}
`

const orders = (call: string): string => `import httpx2
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel

app = FastAPI()


class Order(BaseModel):
    item: str


async def reserve(item: str) -> dict:
    async with httpx2.AsyncClient(timeout=1) as client:
        response = await client.put(f"http://stock:8002/reserved/{item}")
    return response.raise_for_status().json()


@app.post("/orders", status_code=201)
async def create(order: Order):
${call}
`

export const CARELESS_SHOP = {
  'compose.yaml': `services:\n${service('orders', 8001)}    ports: ["8001:8001"]\n${service('stock', 8002)}    expose: [8002]\n`,
  'orders/main.py': orders('    return await reserve(order.item)'),
  'stock/main.py': `from fastapi import FastAPI

app = FastAPI()


@app.put("/reserved/{item}")
async def reserve(item: str):
    return {"item": item}
`,
}

export const CAREFUL_ORDERS = orders(`    try:
        return await reserve(order.item)
    except httpx2.HTTPError:
        raise HTTPException(503, "stock is unavailable")`)
