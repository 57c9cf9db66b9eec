harmless:
  - why: The handler is synchronous, and nothing in it raises an exception outside `Exception`.
    mutants:
      - 'packer/main.py handler | except Exception as error: | also catches a cancellation'
  - why: It only prints a further line, and the text asks nothing of the log.
    mutants:
      - 'packer/main.py pack | else: | treats a failure as a success'
