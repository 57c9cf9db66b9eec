harmless:
  - why: The block only validates a string, which raises nothing but ValidationError.
    mutants:
      - 'assistant/tools.py run_tool | except ValidationError as error: | catches every error'
  - why: No await lies between assigning the order and reading it, so no other request can replace it.
    mutants:
      - 'assistant/tools.py run_tool | order = await shop.find_order(call.order_id) | shared by all calls'
  - why: The limit appears only in an example. The text requires none, and a ticket has about ten tokens.
    mutants:
      - 'assistant/triage.py triage | max_completion_tokens=100, | 1000 instead of 100'
      - 'assistant/triage.py triage | max_completion_tokens=100, | without max_completion_tokens'
