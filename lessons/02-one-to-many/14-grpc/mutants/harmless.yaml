harmless:
  - why: No code becomes a 500, so the same errors are logged.
    mutants:
      - 'orders/main.py translate | if status >= 500: | > in the condition'
      - 'orders/main.py translate | if status >= 500: | 501 instead of 500'
  - why: The method only ever waits in order to abort, so no other call runs between setting the variable and using it.
    mutants:
      - 'stock/main.py GetItem | warehouse = warehouse_of(request) | shared by all calls'
      - 'stock/main.py Reserve | warehouse = warehouse_of(request) | shared by all calls'
      - 'stock/main.py Reserve | entry = await find(warehouse, request.item, context) | shared by all calls'
      - 'stock/main.py Reserve | wanted = (warehouse, request.item, request.quantity) | shared by all calls'
